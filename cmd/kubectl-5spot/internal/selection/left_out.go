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
	"context"
	"fmt"
	"io"
	"path"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// This file warns if a selector means something else to a command than to `kubectl 5spot status`. The selection itself
// stays, because scripts depend on it.

const variableNotCovered = "This command does not cover the ClusterClass variable schedule"

// leftOutByType returns the ScheduledPools that a selector omits because it has no type, and at most one warning.
func (s Selection) leftOutByType(ctx context.Context, management live.Reader, namespace string) (refs []Ref, warnings []string) {
	if s.Selector == nil || len(s.Kinds) > 0 {
		return nil, nil
	}

	const rule = "without a type, only ScheduledMachines are selected"
	s.Kinds = []schema.GroupVersionKind{kinds.ScheduledPool}
	s.ReadOnly = true
	refs, err := s.targets(ctx, management, namespace, io.Discard)
	switch {
	case apierrors.IsForbidden(err) || meta.IsNoMatchError(err): // The user could not select ScheduledPools either.
		return nil, nil
	case err != nil:
		return nil, []string{fmt.Sprintf("%s, and ScheduledPools may be left out: %v", rule, err)}
	case len(refs) == 0:
		return nil, nil
	}
	return refs, []string{fmt.Sprintf("%s, which leaves out %s. To select both kinds, add the argument sm,sp", rule, describeAll(refs, namespace))}
}

// isComparedWithStatus reports whether the command changes objects, and its selector can differ from that of status.
func (s Selection) isComparedWithStatus() bool {
	if s.Selector == nil || s.ReadOnly {
		return false
	}
	coversAllRows := s.Selector.Empty() && (s.Pauses || s.Books)
	return !coversAllRows
}

// compareWithStatus returns warnings about the rows of status that a command leaves out, and about the schedules that only
// the command selects. Another warning has named the objects in reported.
func (s Selection) compareWithStatus(ctx context.Context, management live.Reader, namespace string, selected, reported []Ref) []string {
	if !s.isComparedWithStatus() {
		return nil
	}

	scope, _ := s.Scope(namespace)
	report, err := management.Overview(ctx, overview.Options{Namespace: scope, Cluster: s.Cluster, Selector: s.Selector, Now: time.Now()})
	if err != nil {
		return []string{"the selection cannot be compared with that of `kubectl 5spot status`: " + err.Error()}
	}

	covered := sets.New(slices.Concat(selected, reported)...)
	hidesSchedules := slices.Contains(report.Forbidden, kinds.ScheduledPool.Kind)
	shown := sets.New[Ref]()
	var leftOut, withVariable []Ref
	for _, item := range report.Items {
		row, schedules := refsOfRow(item)
		shown.Insert(schedules...)
		hasOnlyVariable := kinds.IsGroup(row.Kind) && len(item.Schedules) == 0
		cluster := Ref{Kind: kinds.Cluster, Namespace: item.Namespace, Name: item.Cluster}
		switch {
		case len(schedules) == 0 || !s.asksFor(row.Kind) || covered.HasAny(schedules...) || covered.Has(cluster):
		case s.Books && item.Cluster == "": // Its pools have their own rows.
		case hasOnlyVariable && hidesSchedules: // The pool may have a ScheduledPool, which the user cannot select.
		case hasOnlyVariable && !s.Pauses && !s.Books:
			withVariable = append(withVariable, row)
		default:
			leftOut = append(leftOut, row)
		}
	}

	hidden := slices.DeleteFunc(slices.Clone(selected), func(ref Ref) bool {
		isSchedule := ref.Kind == kinds.ScheduledMachine || ref.Kind == kinds.ScheduledPool
		return s.Selector.Empty() || !isSchedule || shown.Has(ref)
	})

	var warnings []string
	if len(leftOut) > 0 {
		warnings = append(warnings, fmt.Sprintf("the command leaves out %s, which `kubectl 5spot status` shows for the same flags. %s",
			describeAll(leftOut, namespace), s.remedyForLeftOut()))
	}
	if len(withVariable) > 0 {
		warnings = append(warnings, fmt.Sprintf("the pools without a ScheduledPool are left out: %s. %s", describeAll(withVariable, namespace), variableNotCovered))
	}
	if len(hidden) > 0 {
		warnings = append(warnings, fmt.Sprintf("the command also selects %s, which `kubectl 5spot status` does not show for the same flags. "+
			"Only status combines the labels of a schedule, its Cluster and its pool", describeAll(hidden, namespace)))
	}
	return warnings
}

// refsOfRow returns the object of a row, and the objects whose override or pause applies to it. For a row that has no
// Machines, such as that of a NodeGate, the results are empty.
func refsOfRow(item overview.Item) (row Ref, schedules []Ref) {
	row = Ref{Namespace: item.Namespace, Name: item.Name}
	switch item.Kind {
	case kinds.ScheduledMachine.Kind, kinds.ScheduledPool.Kind:
		row.Kind = v1alpha1.GroupVersion.WithKind(item.Kind)
		return row, []Ref{row}
	case kinds.MachineDeployment.Kind, kinds.MachinePool.Kind:
		row.Kind = clusterv1.GroupVersion.WithKind(item.Kind)
	default:
		return Ref{}, nil
	}

	if len(item.Schedules) == 0 {
		return row, []Ref{row}
	}

	for _, argument := range item.Schedules {
		schedules = append(schedules, Ref{Kind: kinds.ScheduledPool, Namespace: item.Namespace, Name: path.Base(argument)})
	}
	return row, schedules
}

// asksFor reports whether the types in the arguments include the rows of a kind.
func (s Selection) asksFor(kind schema.GroupVersionKind) bool {
	asksForPools := slices.Contains(s.Kinds, kinds.ScheduledPool) && kinds.IsGroup(kind)
	return len(s.Kinds) == 0 || asksForPools || slices.Contains(s.Kinds, kind) || slices.Contains(s.Kinds, kinds.Cluster)
}

func (s Selection) remedyForLeftOut() string {
	switch {
	case s.Books:
		return "Here, -l matches only the labels of Clusters, so book the other Clusters by name"
	case s.selectsClusters():
		return "Here, -l matches only the labels of Clusters, so specify the others by name"
	default:
		return fmt.Sprintf("To match the labels of Clusters, specify `cluster -l '%s'`. For those of pools, use the type md or mp", s.Selector)
	}
}

func describeAll(refs []Ref, namespace string) string {
	return status.JoinTruncated(lists.Map(refs, func(ref Ref) string { return ref.Describe(namespace) }))
}
