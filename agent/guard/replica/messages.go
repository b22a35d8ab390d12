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

package replica

import (
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// Reasons of the guard's Events on a Node.
const (
	// AgentNotReadyEvent: the guard added the startup taint because the Node is new, has rebooted or has no Ready agent.
	AgentNotReadyEvent = "AgentNotReady"
	// HeldOpenEvent: the Node has no Ready agent, but the guard leaves it without the startup taint. The message gives the reason.
	HeldOpenEvent = "HeldOpen"
	// AgentNotMeantEvent: the guard removed the startup taint because the agent DaemonSet no longer targets the Node.
	AgentNotMeantEvent = "AgentNotMeant"
)

// Report describes a change of a Node's taint, or a Node that stays untainted although its agent is missing.
type Report struct {
	Node *corev1.Node
	// Type, Reason and Message are those of an Event.
	Type, Reason, Message string
	// AddReason is empty unless the taint was added.
	AddReason gate.Reason
}

func newReport(in gate.Input, d gate.Decision) Report {
	report := Report{Node: in.Node, Type: corev1.EventTypeWarning, Reason: HeldOpenEvent, Message: explain(in, d), AddReason: d.AddReason}
	switch {
	case d.AddReason != "":
		report.Reason = AgentNotReadyEvent
	case d.Remove && d.Phase != gate.PhaseGivingWay:
		report.Type = corev1.EventTypeNormal
		report.Reason = AgentNotMeantEvent
	}
	return report
}

// explain returns the message for the Event and the log entry about a decision, or "" if there is nothing to report.
func explain(in gate.Input, d gate.Decision) string {
	switch {
	case d.Remove && d.Phase == gate.PhaseGivingWay:
		return "Removed the startup taint because the Node needs " + in.Node.Annotations[v1alpha1.OpenForAnnotation] + " to start"
	case d.Remove:
		return "Removed the startup taint because the aether-agent DaemonSet has not targeted this Node since " + formatTime(d.State.IneligibleSince)
	case d.State.HeldOpenBy != "":
		// The maxClosed limit is reached, or the Node predates Aether and never had a Ready agent.
		return fmt.Sprintf("%s. The startup taint was not added because %s. %s", missingAgentMessage(d), heldOpenCause(in, d.Phase), heldOpenRemedy)
	case d.AddReason == gate.ReasonNewNode:
		return "The Node is new and is tainted until its Aether agent is Ready. It was first seen at " + formatTime(d.State.Startup.At)
	case d.AddReason == gate.ReasonReboot:
		return "The Node has rebooted and is tainted until its Aether agent is Ready. The reboot was detected at " + formatTime(d.State.Startup.At)
	case d.AddReason == gate.ReasonAgentMissing:
		return missingAgentMessage(d)
	default:
		return ""
	}
}

// heldOpenCause explains why the guard leaves a Node untainted although its agent is missing.
func heldOpenCause(in gate.Input, p gate.Phase) string {
	if p == gate.PhaseNeverReady {
		return "the Node is older than the agent DaemonSet and has never had a Ready agent"
	}
	return fmt.Sprintf("%d of %d Nodes already have the taint, and the maxClosed limit is %s", in.Counts.GatedNodes, in.Counts.Nodes, in.MaxGated.String())
}

// heldOpenRemedy is the troubleshooting advice in the Event for a Node that has no Ready agent but was not
// tainted.
const heldOpenRemedy = "To find the cause, run `kubectl -n " + agent.Namespace + " describe pods` and check the agent logs. " +
	"If many agents are failing, check their image, their settings and the CNI configuration"

// missingAgentMessage reports since when a Node has had no Ready agent, and the state of its agent Pods.
func missingAgentMessage(d gate.Decision) string {
	return fmt.Sprintf("No agent has been Ready since %s: %s", formatTime(d.State.MissingSince), describeUnreadyPods(d.WaitingFor[0].Pods))
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// describeUnreadyPods reports for each agent Pod whether it is unready or terminating.
func describeUnreadyPods(agents []gate.Pod) string {
	if len(agents) == 0 {
		return "no Pod of the aether-agent DaemonSet is on the Node"
	}

	var texts []string
	for _, pod := range agents {
		if !pod.Terminating {
			texts = append(texts, fmt.Sprintf("Pod %s is not Ready", pod.Name))
		} else {
			texts = append(texts, fmt.Sprintf("Pod %s is being deleted", pod.Name))
		}
	}
	return strings.Join(texts, ", ")
}
