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
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// DefaultDeadline is how long a Node waits for a NodeGate without a timeout.
const DefaultDeadline = 10 * time.Minute

// Policy holds the settings of one gate.
type Policy struct {
	Key         Key
	GracePeriod time.Duration
	// MaxGated is the number or percentage of gated Nodes at which failing agents cause no more taints.
	MaxGated intstr.IntOrString
	// IsAetherGuard is false for a NodeGate. The guard leaves the removal of the taint to Aether's agent, while a
	// NodeGate removes the taint itself, regardless of who added it.
	IsAetherGuard bool

	// The remaining fields are set only for a NodeGate.

	Name string
	// Since is when a NodeGate first applied to the cluster.
	Since time.Time
	// NodeSelector is nil if the DaemonSets determine the gate's Nodes.
	NodeSelector labels.Selector
	Conditions   []v1alpha1.NodeGateCondition
	// ConditionsOnly is true if the gate lists no DaemonSet.
	ConditionsOnly bool
	// Timeout is zero unless the user has set it.
	Timeout time.Duration
}

// AetherPolicy returns the Policy of Aether's guard.
func AetherPolicy(maxGated intstr.IntOrString) Policy {
	return Policy{Key: Aether, GracePeriod: DefaultGracePeriod, MaxGated: maxGated, IsAetherGuard: true}
}

// Limit converts MaxGated to a number of Nodes, given the total number. A percentage is rounded up.
func (p Policy) Limit(nodes int) int {
	n, _ := intstr.GetScaledValueFromIntOrPercent(&p.MaxGated, nodes, true) // The flag parser or the CRD has validated the value.
	return n
}

// NodeGatePolicy returns the Policy of a NodeGate, without Since. The CRD sets the defaults. If spec.nodeSelector
// is invalid, it returns an error and a Policy without the selector.
func NodeGatePolicy(g *v1alpha1.NodeGate) (p Policy, err error) {
	p = Policy{
		Name:           g.Name,
		Key:            Key(g.Spec.Taint.Key),
		MaxGated:       ptr.Deref(g.Spec.MaxGated, intstr.IntOrString{}),
		GracePeriod:    ptr.Deref(g.Spec.GracePeriod, metav1.Duration{}).Duration,
		Timeout:        ptr.Deref(g.Spec.Timeout, metav1.Duration{}).Duration,
		Conditions:     g.Spec.NodeConditions,
		ConditionsOnly: len(g.Spec.DaemonSets) == 0 && len(g.Spec.NodeConditions) > 0,
	}

	// Without a selector, the gate applies to the Nodes of its DaemonSets, or to all Nodes if it has only conditions.
	if g.Spec.NodeSelector != nil {
		p.NodeSelector, err = metav1.LabelSelectorAsSelector(g.Spec.NodeSelector)
	}
	return p, err
}

// Deadline returns how long a Node waits before a NodeGate may release it without evidence.
func (p Policy) Deadline() time.Duration { return cmp.Or(p.Timeout, DefaultDeadline) }

// Exclusion explains why the user has excluded a Node from a NodeGate, or returns "".
func (p Policy) Exclusion(node *corev1.Node) string {
	if p.IsAetherGuard {
		return "" // Aether's guard has no exclusions.
	}

	skipped := node.Annotations[v1alpha1.SkipGatesAnnotation]
	isThisGate := func(name string) bool { return strings.TrimSpace(name) == p.Name }
	switch {
	case skipped != "" && slices.ContainsFunc(strings.Split(skipped, ","), isThisGate):
		return "the Node's annotation " + v1alpha1.SkipGatesAnnotation + " names the NodeGate"
	case p.NodeSelector != nil && !p.NodeSelector.Matches(labels.Set(node.Labels)):
		return "spec.nodeSelector does not match the Node"
	}
	return ""
}

// IsOpen reports whether the NodeGates and the guard must give way to a Pod that the Node needs to start.
func IsOpen(node *corev1.Node) bool { return node.Annotations[v1alpha1.OpenForAnnotation] != "" }

// Applies reports whether the gate applies to a Node on which the given agents should run.
func (p Policy) Applies(node *corev1.Node, agents []Agent) bool {
	appliesWithoutAgents := p.NodeSelector != nil || p.ConditionsOnly
	isCandidate := len(agents) > 0 || appliesWithoutAgents
	return isCandidate && p.Exclusion(node) == ""
}

// NodeChanged is like the function [NodeChanged], but also considers the fields that only a NodeGate reads.
func (p Policy) NodeChanged(before, after *corev1.Node) bool {
	if NodeChanged(before, after) {
		return true
	}

	availabilityChanged := IsUnreachable(before) != IsUnreachable(after) || before.Spec.Unschedulable != after.Spec.Unschedulable
	skippedGatesChanged := before.Annotations[v1alpha1.SkipGatesAnnotation] != after.Annotations[v1alpha1.SkipGatesAnnotation]
	if availabilityChanged || skippedGatesChanged || IsOpen(before) != IsOpen(after) {
		return true
	}

	return slices.ContainsFunc(p.Conditions, func(c v1alpha1.NodeGateCondition) bool {
		return conditionOf(before, c.Type) != conditionOf(after, c.Type)
	})
}

// ListedClusters returns the Clusters that may have a NodeGate's taint, and when the gate first applied to each.
// It accepts an entry without a valid time, because dropping the entry could leave a taint behind.
func ListedClusters(g *v1alpha1.NodeGate) map[string]time.Time {
	listed := map[string]time.Time{}
	for entry := range strings.SplitSeq(g.Annotations[v1alpha1.NodeGateClustersAnnotation], ",") {
		name, text, _ := strings.Cut(entry, "=")
		since, err := time.Parse(time.RFC3339, text)
		if err != nil {
			since = g.CreationTimestamp.Time
		}
		if name = strings.TrimSpace(name); name != "" {
			listed[name] = since
		}
	}
	return listed
}
