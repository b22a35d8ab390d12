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

package selection

import (
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/labels/format"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// ContainsNode reports whether the reference is to the Node's Cluster, its pool or one of its ScheduledPools.
func (ref Ref) ContainsNode(node situation.Situation) bool {
	switch ref.Kind {
	case kinds.ScheduledPool:
		return node.Pool != nil && slices.Contains(node.Pool.ScheduledBy, ref.Name)
	case kinds.Cluster:
		return node.Machine.Spec.ClusterName == ref.Name
	case kinds.MachineDeployment:
		return format.MustEqualValue(ref.Name, node.Machine.Labels[clusterv1.MachineDeploymentNameLabel])
	case kinds.MachinePool:
		return format.MustEqualValue(ref.Name, node.Machine.Labels[clusterv1.MachinePoolNameLabel])
	}
	return false
}

// MatchesNode reports whether the selection includes a Node, or an object to which the Node belongs.
func (s Selection) MatchesNode(node situation.Situation) bool {
	if slices.ContainsFunc(s.Refs, func(ref Ref) bool { return ref.ContainsNode(node) }) {
		return true
	}
	merged := nodeLabels(node)
	return s.Matches(kinds.Node, node.NodeName(), merged) || s.Matches(kinds.Machine, node.Machine.Name, merged) ||
		(node.ScheduledMachine != nil && s.Matches(kinds.ScheduledMachine, node.ScheduledMachine.Name, merged))
}

// nodeLabels merges the labels of a ScheduledMachine, its Machine and its Node. Later objects take precedence.
func nodeLabels(s situation.Situation) labels.Set {
	merged := labels.Set(s.Machine.Labels)
	if s.ScheduledMachine != nil {
		merged = labels.Merge(s.ScheduledMachine.Labels, merged)
	}
	if s.Node != nil {
		merged = labels.Merge(merged, s.Node.Labels)
	}
	return merged
}

// IncludesItem reports whether the arguments select a row of the report. Without arguments, they select all rows.
func (s Selection) IncludesItem(item overview.Item) bool {
	return len(s.Refs) == 0 || slices.ContainsFunc(s.Refs, func(ref Ref) bool { return ref.IncludesItem(item) })
}

// IncludesItem reports whether the reference is to the object of a row, its Cluster, or one of its ScheduledPools or
// Bookings.
func (ref Ref) IncludesItem(item overview.Item) bool {
	asPool := Ref{Kind: kinds.ScheduledPool, Name: ref.Name}
	switch {
	case ref.Kind == kinds.Cluster:
		return item.Cluster == ref.Name
	case ref.MatchesKind(kinds.ScheduledPool) && slices.Contains(item.Schedules, asPool.Argument()):
		return true
	case ref.Kind == kinds.Booking && slices.ContainsFunc(item.Bookings, func(b overview.Booking) bool { return b.Name == ref.Name }):
		return true
	default:
		return item.Name == ref.Name && (ref.Kind.Empty() || ref.Kind.Kind == item.Kind)
	}
}
