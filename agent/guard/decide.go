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
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

const (
	// gracePeriod is how long a Node may have no Ready agent before it is tainted. It gives a rolling update
	// time to pull an image and replace the agent. It is kept short, because Pods that are scheduled to a Node
	// without an agent cannot start.
	gracePeriod = 30 * time.Second
	// recheckInterval is the requeue delay for a Node whose taint depends on the state of other Nodes.
	recheckInterval = 10 * time.Second
	// standbyDelay is how long a non-leader replica waits for the leader to taint a new or rebooted Node
	// before adding the taint itself. The leader may have gone down with the rebooted Node, and waiting for
	// its lease to expire would take too long.
	standbyDelay = 900 * time.Millisecond // The goal is to taint within 1s; this leaves 100ms for the API call.
)

// reason is the cause for tainting a Node. It is a label of aether_guard_taints_added_total.
type reason string

const (
	reasonNewNode      reason = "NewNode"
	reasonReboot       reason = "Reboot"
	reasonAgentMissing reason = "AgentMissing"
)

// phase classifies a Node by the state of its agent, as computed by decide. If a Node stays untainted
// although its agent is missing, its phase is the reason label of the metric aether_guard_held_open_nodes.
type phase string

const (
	phaseNotEligible   phase = "NotMeant"
	phaseAgentReady    phase = "Serving"
	phaseNothingServes phase = "NothingServes"
	phaseNeverServed   phase = "NeverServed"
	phaseStarting      phase = "Starting"
	phaseNodeNotReady  phase = "NodeNotReady"
	phaseMissing       phase = "Missing"
	phaseMaxClosed     phase = "MaxClosed"
)

// decision is the result of evaluating one Node.
type decision struct {
	phase phase
	// addReason is the reason to add the startup taint now. It is empty if no taint should be added.
	addReason reason
	// remove is true if the guard should now remove the startup taint that it added.
	remove bool
	// message explains the decision in Events and logs.
	message string
	// requeueAfter is the delay before the Node is evaluated again. Zero means no requeue.
	requeueAfter time.Duration
	// state is the Node's state to store for the next evaluation.
	state nodeState
}

// decide determines whether to add or remove a Node's startup taint. The first matching case wins.
// It never removes the taint from a Node that should run an agent; the agent does that.
func decide(in decisionInput) decision {
	agents := in.agentPods()
	d := decision{state: in.nextState(agents)}
	remaining := d.state.missingSince.Add(gracePeriod).Sub(in.now)
	switch {
	case !d.state.eligible:
		d.phase = phaseNotEligible
	case d.state.agentReady:
		d.phase = phaseAgentReady
	case in.clusterOutage:
		d.phase, d.requeueAfter = phaseNothingServes, recheckInterval
	case !d.state.everReady && in.predatesDaemonSet():
		// The Node was in use before Aether was installed. Do not taint it until it has had a Ready agent, so that
		// installing Aether cannot take a working Node out of service.
		d.phase, d.requeueAfter = phaseNeverServed, max(remaining, 0)
	case d.state.startup.needsTaint(in.now):
		d.phase, d.addReason = phaseStarting, d.state.startup.reason
	case slices.ContainsFunc(agents, gate.IsAgentReady): // The agent Pod's Ready status predates the Node's last boot.
		d.phase, d.requeueAfter = phaseStarting, d.state.startup.at.Add(gracePeriod).Sub(in.now)
	case hasNotReadyTaint(in.node):
		d.phase = phaseNodeNotReady
	case remaining > 0:
		d.phase, d.requeueAfter = phaseMissing, remaining
	case in.limitMessage() != "":
		d.phase, d.requeueAfter = phaseMaxClosed, recheckInterval
	default:
		d.phase, d.addReason = phaseMissing, reasonAgentMissing
	}
	if gate.Tainted(in.node) {
		d.addReason, d.requeueAfter = "", 0
		// Remove the startup taint only if the guard added it. If another controller added the taint, that
		// controller would probably add it back.
		if d.phase == phaseNotEligible && gate.TaintedByGuard(in.node) {
			d.requeueAfter = max(d.state.ineligibleSince.Add(gracePeriod).Sub(in.now), 0)
			d.remove = d.requeueAfter == 0
			d.message = "Removed the startup taint because the aether-agent DaemonSet has not targeted this Node since " + formatTime(d.state.ineligibleSince)
		}
		return d
	}
	if cause := in.heldOpenCause(d.phase); cause != "" && !d.state.missingSince.IsZero() && remaining <= 0 {
		d.state.heldOpenBy, d.state.eventEmitted = d.phase, in.state.eventEmitted
		d.message = fmt.Sprintf("%s. The startup taint was not added because %s. %s", missingAgentMessage(d.state.missingSince, agents), cause, heldOpenRemedy)
	}
	switch d.addReason {
	case reasonNewNode:
		d.message = "The Node is new and is tainted until its Aether agent is Ready. It was first seen at " + formatTime(d.state.startup.at)
	case reasonReboot:
		d.message = "The Node has rebooted and is tainted until its Aether agent is Ready. The reboot was detected at " + formatTime(d.state.startup.at)
	case reasonAgentMissing:
		d.message = missingAgentMessage(d.state.missingSince, agents)
	}
	return d
}

// heldOpenCause explains why the guard leaves a Node untainted although its agent is missing. It returns
// "" if phase p is not one of these exemptions.
func (in decisionInput) heldOpenCause(p phase) string {
	switch p {
	case phaseNothingServes:
		return "no Node in the cluster has a Ready agent"
	case phaseNeverServed:
		return "the Node is older than the agent DaemonSet and has never had a Ready agent"
	case phaseMaxClosed:
		return in.limitMessage()
	default:
		return ""
	}
}

// standbyWait returns how long a non-leader replica should wait for the leader to change the Node's taint.
// The wait ends only for new and rebooted Nodes. Removing a taint is left to the leader. So is tainting a
// Node for a missing agent, because replicas that count tainted Nodes separately could exceed maxClosed.
func (d decision) standbyWait(now time.Time) time.Duration {
	if d.addReason == reasonAgentMissing || d.remove {
		return recheckInterval
	}
	return d.state.startup.at.Add(standbyDelay).Sub(now)
}

// heldOpenRemedy is the troubleshooting advice in the Event for a Node that has no Ready agent but was not
// tainted.
const heldOpenRemedy = "To find the cause, run `kubectl -n " + agent.Namespace + " describe pods` and check the agent logs. " +
	"If many agents are failing, check their image, their settings and the CNI configuration"

// missingAgentMessage reports since when a Node has had no Ready agent, and the state of its agent Pods.
func missingAgentMessage(since time.Time, agents []*corev1.Pod) string {
	return fmt.Sprintf("No agent has been Ready since %s: %s", formatTime(since), describeUnreadyPods(agents))
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// describeUnreadyPods reports for each agent Pod whether it is unready or terminating.
func describeUnreadyPods(agents []*corev1.Pod) string {
	if len(agents) == 0 {
		return "no Pod of the aether-agent DaemonSet is on the Node"
	}
	var texts []string
	for _, pod := range agents {
		if pod.DeletionTimestamp.IsZero() {
			texts = append(texts, fmt.Sprintf("Pod %s is not Ready", pod.Name))
		} else {
			texts = append(texts, fmt.Sprintf("Pod %s is being deleted", pod.Name))
		}
	}
	return strings.Join(texts, ", ")
}
