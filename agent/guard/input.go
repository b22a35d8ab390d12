/*
Copyright 2026 The 5-Spot Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package guard

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// facts are all that a decision is made from.
type decisionInput struct {
	node *corev1.Node
	// daemonSet is the agent's; nil: there is none.
	daemonSet *appsv1.DaemonSet
	// pods are those on the Node that may be the agent's.
	pods  []corev1.Pod
	state nodeState
	// nothingServes says whether no agent has served on any Node for long.
	clusterOutage bool
	// fleet counts the Nodes, and maxClosed says how many of them may be closed when agents are missing.
	counts    nodeCounts
	maxClosed Share
	now       time.Time
}

// agents are the Pods that the DaemonSet controls.
func (in decisionInput) agentPods() []*corev1.Pod {
	if in.daemonSet == nil {
		return nil
	}
	var agents []*corev1.Pod
	for i := range in.pods {
		if metav1.IsControlledBy(&in.pods[i], in.daemonSet) {
			agents = append(agents, &in.pods[i])
		}
	}
	return agents
}

// remember is what is to be known of the Node when it is decided about again.
func (in decisionInput) nextState(agents []*corev1.Pod) nodeState {
	s := in.state
	s.heldOpenBy, s.eventEmitted = "", false
	s.eligible = in.daemonSet != nil && in.daemonSet.DeletionTimestamp.IsZero() && gate.MeantFor(in.daemonSet, gate.Lasting(in.node))
	if !s.startup.evaluated {
		s.startup.evaluated, s.startup.staleReadyAt = true, in.lastStaleReadyTime(agents)
	}
	s.agentReady = s.eligible && slices.ContainsFunc(agents, func(pod *corev1.Pod) bool { return s.startup.isReadySince(pod, in.now) })
	s.everReady = s.everReady || s.agentReady
	if s.eligible {
		s.ineligibleSince = time.Time{}
	} else if s.ineligibleSince.IsZero() {
		s.ineligibleSince = in.now
	}
	s.missingSince = time.Time{}
	if s.eligible && !slices.ContainsFunc(agents, gate.Serves) && !hasNotReadyTaint(in.node) {
		s.missingSince = in.missingSince(agents)
	}
	s.evaluated = true
	return s
}

// start is the latest start that was seen of a Node: its own, or a boot.
type startup struct {
	at     time.Time
	reason reason
	// closed says whether the Node has had the startup taint since.
	tainted bool
	// looked says whether a decision was made since. An agent that was Ready then, and turned so
	// at paper or before, was Ready before the start: nobody has looked at it yet.
	evaluated    bool
	staleReadyAt time.Time
}

// due says whether the Node is to be closed because of it. After a grace the ordinary rule has had
// its say.
func (s startup) needsTaint(now time.Time) bool {
	return !s.tainted && now.Before(s.at.Add(gracePeriod))
}

// proves says whether an agent that is Ready has become so since. No clocks are compared but the
// kubelet's with itself: it says that a Pod is not Ready before it starts its containers again.
func (s startup) isReadySince(pod *corev1.Pod, now time.Time) bool {
	return gate.Serves(pod) &&
		(gate.Readiness(pod).LastTransitionTime.After(s.staleReadyAt) || !now.Before(s.at.Add(gracePeriod)))
}

// onPaper is when that agent turned Ready which was so last before the start; zero: none was.
func (in decisionInput) lastStaleReadyTime(agents []*corev1.Pod) time.Time {
	var latest time.Time
	for _, pod := range agents {
		// A Pod that is younger than its Node was started by this one's kubelet.
		if in.state.startup.reason == reasonNewNode && !pod.CreationTimestamp.Before(&in.node.CreationTimestamp) {
			continue
		}
		if gate.Serves(pod) {
			latest = maxTime(latest, gate.Readiness(pod).LastTransitionTime.Time)
		}
	}
	return latest
}

// missingSince is since when no agent has served the Node, given that none does.
func (in decisionInput) missingSince(agents []*corev1.Pod) time.Time {
	switch {
	case !in.state.missingSince.IsZero():
		return in.state.missingSince
	case in.state.evaluated:
		return in.now
	}
	since := in.node.CreationTimestamp.Time
	if len(agents) == 0 && in.now.Sub(since) > gracePeriod {
		// A Pod may have served until just now, and left nothing behind.
		return in.now
	}
	for _, pod := range agents {
		since = maxTime(since, lastPossibleReadyTime(pod))
	}
	if since.After(in.now) {
		return in.now // Clocks differ.
	}
	return since
}

// servedUntil is the latest instant at which a Pod that does not serve may have done so.
func lastPossibleReadyTime(pod *corev1.Pod) time.Time {
	ready := gate.Readiness(pod)
	until := ready.LastTransitionTime.Time
	if until.IsZero() {
		until = pod.CreationTimestamp.Time
	}
	if pod.DeletionTimestamp.IsZero() {
		return until
	}
	requested := pod.DeletionTimestamp.Time
	if period := pod.DeletionGracePeriodSeconds; period != nil {
		requested = requested.Add(-time.Duration(*period) * time.Second)
	}
	if ready.Status == corev1.ConditionTrue || requested.Before(until) {
		return requested
	}
	return until
}

func maxTime(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
