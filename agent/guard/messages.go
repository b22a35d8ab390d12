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
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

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
