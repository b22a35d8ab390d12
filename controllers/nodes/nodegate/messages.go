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

package nodegate

import (
	"cmp"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// maxCauseBytes limits the explanation of unready Pods, which can quote a container's output.
const maxCauseBytes = 800

// waitingFor explains what a Node waits for, and returns the first Pod that the explanation names.
func waitingFor(in gate.Input, d gate.Decision) (pod, message string) {
	var causes []string
	for _, a := range d.WaitingFor {
		name, cause := a.Explain()
		pod, causes = cmp.Or(pod, name), append(causes, cause)
	}

	if d.Untargeted {
		causes = append(causes, gate.UntargetedMessage)
	}

	for _, c := range d.UnmetConditions {
		causes = append(causes, gate.ExplainCondition(in.Node, c))
	}

	if len(causes) == 0 {
		return "", ""
	}

	message = status.Shorten(strings.Join(causes, "; "), maxCauseBytes)
	message += explainUntolerated(in.Key.FindUntolerated(in.Agents, in.Node))
	if blocked := blockedDaemonSets(in); blocked != "" {
		message += ". " + blocked
	}
	return pod, message
}

// blockedDaemonSets names the DaemonSets that the taint keeps off a Node. A Node that has been open has their Pods.
func blockedDaemonSets(in gate.Input) string {
	if in.State.EverReady {
		return ""
	}
	return in.Key.ExplainBlocked(in.ClusterDaemonSets, in.Node)
}

// explainUntolerated returns sentences to append to a message, or "".
func explainUntolerated(all []gate.Untolerated) string {
	var text strings.Builder
	for _, u := range all {
		text.WriteString(". " + u.String())
	}
	return status.Shorten(text.String(), maxCauseBytes)
}

// skippedAgents returns the taints because of which a change releases a Node without one of the gate's agents.
func (c taintChange) skippedAgents() []gate.Untolerated {
	if !c.decision.Remove || c.in.Exclusion(c.in.Node) != "" {
		return nil
	}
	return c.in.Key.FindUntolerated(c.in.Agents, c.in.Node)
}

func addedMessage(in gate.Input, d gate.Decision) string {
	why := fmt.Sprintf("the grace period of %s has passed", in.GracePeriod)
	switch d.AddReason {
	case gate.ReasonNewNode:
		why = "the Node is new"
	case gate.ReasonReboot:
		why = "the Node has rebooted"
	}
	_, cause := waitingFor(in, d)
	return fmt.Sprintf("Added the taint %s because %s. %s", in.Key, why, cause)
}

// message describes the addition or removal of the taint.
func (c taintChange) message() string {
	switch {
	case c.undo:
		return fmt.Sprintf("Removed the taint %s because spec.dryRun was turned on", c.in.Key)
	case c.isUnconfirmed:
		return fmt.Sprintf("Removed the taint %s because the deadline of %s has passed. The state of the agents could not be confirmed", c.in.Key, c.in.Deadline())
	case c.decision.Remove:
		return fmt.Sprintf("Removed the taint %s because %s", c.in.Key, whyNoTaint(c.in, c.decision)) + explainUntolerated(c.skippedAgents())
	default:
		return addedMessage(c.in, c.decision)
	}
}

func unprotectedMessage(in gate.Input, d gate.Decision) string {
	_, cause := waitingFor(in, d)
	if d.Phase != gate.PhaseExpired {
		return fmt.Sprintf("The taint was not added because %s. %s", whyNoTaint(in, d), cause)
	}

	message := fmt.Sprintf("The Node is not gated because %s. %s", whyNoTaint(in, d), cause)
	switch pods := d.State.Startup.BlockedPods; {
	case in.PeerReady && in.State.EverReady:
		return message + ". Other Nodes are ready, so repair or replace this Node"
	case pods != "":
		return fmt.Sprintf("%s. The taint kept these Pods from being scheduled: %s. %s", message, status.Shorten(pods, maxCauseBytes), in.Key.TolerationAdvice())
	case blockedDaemonSets(in) != "":
		return message // The cause includes the remedy.
	default:
		return message + ". Check the agent, and that everything that it depends on tolerates the taint"
	}
}

// whyNoTaint explains why a Node should not have the taint.
func whyNoTaint(in gate.Input, d gate.Decision) string {
	switch d.Phase {
	case gate.PhaseNotTolerated:
		return "a Pod that is needed to remove it does not tolerate it"
	case gate.PhaseNotEligible:
		return cmp.Or(in.Exclusion(in.Node), "none of the DaemonSets runs on the Node")
	case gate.PhaseExpired:
		if in.Timeout > 0 {
			return fmt.Sprintf("spec.timeout of %s has passed", in.Timeout)
		}
		return fmt.Sprintf("no comparable Node was ready for %.0f minutes", in.Deadline().Minutes())
	case gate.PhaseGivingWay:
		return "the Node needs " + in.Node.Annotations[v1alpha1.OpenForAnnotation] + " to start"
	case gate.PhaseNeverReady:
		return "the Node was running before the NodeGate or one of its requirements was added, and has not been ready since"
	case gate.PhaseLimitReached:
		return fmt.Sprintf("%d of %d Nodes already have it, and spec.maxGated is %s", in.Counts.GatedNodes, in.Counts.Nodes, in.MaxGated.String())
	default:
		if len(in.Conditions) > 0 {
			return "the Node meets all requirements"
		}
		return "the DaemonSets are ready"
	}
}

func conflictMessage(node *corev1.Node) string {
	managers := strings.Join(sets.List(fields.Managers(node, "spec", "taints").Delete(fieldManager)), ", ")
	return fmt.Sprintf("Another controller (field manager %q) keeps adding the taint, so its removal is backing off. "+
		"Stop that controller from adding it, or use another key. "+
		"If the taint is in a Machine's spec.taints, change its propagation to OnInitialization", cmp.Or(managers, "unknown"))
}

// notFoundMessage reports that entry i of spec.daemonSets matches nothing, and lists the DaemonSets that the user
// may have meant.
func notFoundMessage(i int, entry v1alpha1.NodeGateDaemonSet, all []*appsv1.DaemonSet) string {
	message := fmt.Sprintf("DaemonSet %s/%s does not exist", entry.Namespace, entry.Name)
	if entry.Selector != nil {
		message = fmt.Sprintf("No DaemonSet in namespace %s matches the selector %s", entry.Namespace, metav1.FormatLabelSelector(entry.Selector))
	}

	message += fmt.Sprintf(". Install the DaemonSet, or correct spec.daemonSets[%d]", i)
	var candidates []string
	for _, ds := range all {
		if ds.Name == entry.Name || ds.Namespace == entry.Namespace {
			candidates = append(candidates, ds.Namespace+"/"+ds.Name)
		}
	}

	if len(candidates) > 0 {
		message += ". The Cluster has " + status.JoinTruncated(candidates)
	}
	return message
}
