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

package gate

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

// maxBlockedDaemonSets limits the names in one message. It is high, because any of them can be the cause of a wait.
const maxBlockedDaemonSets = 20

// ExplainBlocked names the DaemonSets that only the gate's taint keeps off one of the Nodes, or returns "". The
// Nodes need not have the taint. Such a DaemonSet gets no Pod, so a search for pending Pods would miss it.
// The text appears in the NodeGate's status, and in messages about a Node that has never had Ready agents.
func (k Key) ExplainBlocked(all []*appsv1.DaemonSet, nodes ...*corev1.Node) string {
	var blocked []string
	for _, ds := range all {
		wouldRunOn := func(node *corev1.Node) bool { return WouldRunWithTaints(ds, node, lastingTaints(node)) }
		if !k.ToleratedBy(&ds.Spec.Template.Spec) && slices.ContainsFunc(nodes, wouldRunOn) {
			blocked = append(blocked, ds.Namespace+"/"+ds.Name)
		}
	}

	if len(blocked) == 0 {
		return ""
	}

	slices.Sort(blocked)
	more := len(blocked) - maxBlockedDaemonSets
	if more > 0 {
		blocked = append(blocked[:maxBlockedDaemonSets], fmt.Sprintf("and %d more", more))
	}
	return fmt.Sprintf("These DaemonSets get no Pod on a gated Node: %s. %s", strings.Join(blocked, ", "), k.TolerationAdvice())
}

// TolerationAdvice returns the remedy that follows a list of blocked workloads.
func (k Key) TolerationAdvice() string {
	return fmt.Sprintf("If the agent depends on one of them, add the toleration {key: %s, operator: Exists} to its Pod template", k)
}

// Untolerated is a lasting taint that keeps one of a gate's DaemonSets off a Node that the DaemonSet selects.
type Untolerated struct {
	daemonSet *appsv1.DaemonSet
	taint     corev1.Taint
	// Declared is true if the taint comes from nodeTaints.
	Declared bool
}

// String names the DaemonSet and the taint.
func (u Untolerated) String() string {
	return fmt.Sprintf("DaemonSet %s/%s does not tolerate the Node's taint %s. If it should run there, add a toleration to its Pod template",
		u.daemonSet.Namespace, u.daemonSet.Name, u.taint.ToString())
}

// FindUntolerated returns each lasting taint that keeps one of the agents off the Node. The gate does not wait for
// such an agent, so its messages and `kubectl 5spot explain` name the taint.
func (k Key) FindUntolerated(agents []Agent, node *corev1.Node) []Untolerated {
	var found []Untolerated
	for _, a := range agents {
		// No taint is to blame if the DaemonSet would skip the Node even without taints.
		if k.WaitsFor(a, node) || !WouldRunWithTaints(a.DaemonSet, node, nil) {
			continue
		}
		for _, taint := range lastingTaints(node) {
			if !WouldRunWithTaints(a.DaemonSet, node, []corev1.Taint{taint}) {
				found = append(found, Untolerated{daemonSet: a.DaemonSet, taint: taint, Declared: isDeclared(node, taint.Key)})
			}
		}
	}
	return found
}
