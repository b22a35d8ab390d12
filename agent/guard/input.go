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

// decisionInput holds everything that decide needs to evaluate one Node.
type decisionInput struct {
	node *corev1.Node
	// daemonSet is the agent DaemonSet, or nil if it does not exist.
	daemonSet *appsv1.DaemonSet
	// pods are the Pods on the Node that may belong to the agent DaemonSet.
	pods  []corev1.Pod
	state nodeState
	// inReadyHistory is true if any guard replica has recorded that the Node once had a Ready agent.
	inReadyHistory bool
	// clusterOutage is true if the whole cluster has been without a Ready agent for outageDelay or longer.
	clusterOutage bool
	// counts holds the cluster-wide Node counts that the maxClosed limit is checked against.
	counts    nodeCounts
	maxClosed Share
	now       time.Time
}

// predatesDaemonSet reports whether the Node was created before the agent DaemonSet.
func (in decisionInput) predatesDaemonSet() bool {
	return in.daemonSet != nil && in.node.CreationTimestamp.Before(&in.daemonSet.CreationTimestamp)
}

// agentPods returns the Pods on the Node that the agent DaemonSet controls.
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

// nextState returns the Node's stored state, updated from the current Node, Pods and DaemonSet.
func (in decisionInput) nextState(agents []*corev1.Pod) nodeState {
	s := in.state
	s.heldOpenBy, s.eventEmitted = "", false
	s.eligible = in.daemonSet != nil && in.daemonSet.DeletionTimestamp.IsZero() && gate.ShouldRunAgent(in.daemonSet, gate.WithoutTemporaryTaints(in.node))
	if !s.startup.evaluated {
		s.startup.evaluated, s.startup.staleReadyAt = true, in.lastStaleReadyTime(agents)
	}
	s.agentReady = s.eligible && slices.ContainsFunc(agents, func(pod *corev1.Pod) bool { return s.startup.isReadySince(pod, in.now) })
	s.everReady = s.everReady || s.agentReady || in.inReadyHistory
	if s.eligible {
		s.ineligibleSince = time.Time{}
	} else if s.ineligibleSince.IsZero() {
		s.ineligibleSince = in.now
	}
	s.missingSince = time.Time{}
	if s.eligible && !slices.ContainsFunc(agents, gate.IsAgentReady) && !hasNotReadyTaint(in.node) {
		s.missingSince = in.missingSince(agents)
	}
	s.evaluated = true
	return s
}

// startup describes the most recent time that a Node joined the cluster or rebooted.
type startup struct {
	at     time.Time
	reason reason
	// tainted is true if the Node has had the startup taint since it joined or rebooted.
	tainted bool
	// staleReadyAt is the cutoff for outdated Pod status: a Ready condition set at or before this time is left
	// over from before the Node joined or rebooted. evaluated is true once staleReadyAt is computed.
	evaluated    bool
	staleReadyAt time.Time
}

// needsTaint reports whether a new or rebooted Node still has to get the startup taint. It returns false
// once the grace period has passed. From then on, the Node is tainted only if it has no Ready agent.
func (s startup) needsTaint(now time.Time) bool {
	return !s.tainted && now.Before(s.at.Add(gracePeriod))
}

// isReadySince reports whether the agent Pod is Ready and became Ready after the Node joined or rebooted.
// After the grace period, any Ready Pod counts.
//
// The kubelet marks a Pod unready before restarting its containers, so a restarted agent gets a newer
// Ready timestamp. Both compared timestamps come from the kubelet, so clock skew does not matter.
func (s startup) isReadySince(pod *corev1.Pod, now time.Time) bool {
	return gate.IsAgentReady(pod) &&
		(gate.Readiness(pod).LastTransitionTime.After(s.staleReadyAt) || !now.Before(s.at.Add(gracePeriod)))
}

// lastStaleReadyTime returns the latest Ready transition among the agent Pods whose Ready status is left
// over from before the Node joined or rebooted. It returns the zero time if there is no such Pod.
func (in decisionInput) lastStaleReadyTime(agents []*corev1.Pod) time.Time {
	var latest time.Time
	for _, pod := range agents {
		// A Pod created after the Node joined was started by the current kubelet, so its status is fresh.
		if in.state.startup.reason == reasonNewNode && !pod.CreationTimestamp.Before(&in.node.CreationTimestamp) {
			continue
		}
		if gate.IsAgentReady(pod) {
			latest = maxTime(latest, gate.Readiness(pod).LastTransitionTime.Time)
		}
	}
	return latest
}

// missingSince returns the time since which the Node has had no Ready agent. The caller has checked
// that no agent is Ready now.
func (in decisionInput) missingSince(agents []*corev1.Pod) time.Time {
	switch {
	case !in.state.missingSince.IsZero():
		return in.state.missingSince
	case in.state.evaluated:
		return in.now
	}
	since := in.node.CreationTimestamp.Time
	if len(agents) == 0 && in.now.Sub(since) > gracePeriod {
		// A Ready agent Pod may have been deleted a moment ago, so allow a full grace period.
		return in.now
	}
	for _, pod := range agents {
		since = maxTime(since, lastPossibleReadyTime(pod))
	}
	if since.After(in.now) {
		return in.now // Clock skew can put the timestamp in the future.
	}
	return since
}

// lastPossibleReadyTime returns the latest time at which an unready or terminating Pod could still
// have counted as Ready.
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
