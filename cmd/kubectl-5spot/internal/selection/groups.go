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
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/distinct"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// groupResolver finds the schedules of groups: Clusters, MachineDeployments and MachinePools.
type groupResolver struct {
	management live.Reader
	warnings   io.Writer
	// pauses is true if the result includes the pools for which [HasOwnPause] is true.
	pauses bool
	// coversStatus is true if the result includes [groupResolver.otherRowsOf], and the pools that have only the taints of
	// the ClusterClass variable. reports has the rows of each namespace.
	coversStatus bool
	reports      memo.Cache[string, *overview.Report]
	// pools holds the pools of all groups so far, and schedules holds their ScheduledPools.
	pools     sets.Set[Ref]
	schedules map[Ref]*v1alpha1.ScheduledPool
}

func newGroupResolver(management live.Reader, warnings io.Writer) *groupResolver {
	return &groupResolver{management: management, warnings: warnings, pools: sets.New[Ref](), schedules: map[Ref]*v1alpha1.ScheduledPool{}}
}

// PoolRef returns the reference to a MachineDeployment or MachinePool.
func PoolRef(p pool.Pool) Ref { return RefTo(clusterv1.GroupVersion.WithKind(p.Kind()), p) }

// expand replaces each group in refs with its schedules, and applies the Cluster filter of the selection.
func (r *groupResolver) expand(ctx context.Context, s Selection, refs []Ref) ([]Ref, error) {
	if s.Cluster != "" && !s.selectsClusters() {
		return r.keepCluster(ctx, s.Cluster, refs)
	}

	var expanded []Ref
	for _, ref := range refs {
		if !s.expands(ref.Kind) {
			expanded = append(expanded, ref)
			continue
		}
		schedules, err := r.schedulesOf(ctx, ref)
		if err != nil {
			return nil, err
		}
		if len(schedules) == 0 && s.Selector == nil {
			return nil, r.noSchedules(ctx, ref)
		}
		expanded = append(expanded, schedules...)
	}
	return withoutRepetitions(expanded), nil
}

// withoutRepetitions keeps one reference to each object. A name without a type is that of a ScheduledMachine if one exists.
func withoutRepetitions(refs []Ref) []Ref {
	all := sets.New(refs...)
	return slices.DeleteFunc(distinct.Values(refs), func(ref Ref) bool {
		return ref.Kind.Empty() && all.Has(Ref{Kind: kinds.ScheduledMachine, Namespace: ref.Namespace, Name: ref.Name})
	})
}

// noSchedules returns the error for a group that has no schedules.
func (r *groupResolver) noSchedules(ctx context.Context, group Ref) error {
	remedy := "list the schedules with `kubectl 5spot status -A -o wide`"
	if r.coversStatus && declaresTaints(ctx, r.management, group) {
		remedy = fmt.Sprintf("show the taints from its topology with `kubectl 5spot nodes %s -n %s`, or %s", group.Argument(), group.Namespace, remedy)
	}
	return fmt.Errorf("no ScheduledMachine or ScheduledPool applies to %s %s in namespace %s: %s", group.Kind.Kind, group.Name, group.Namespace, remedy)
}

// keepCluster returns those of the schedules that apply to a Cluster of the given name.
func (r *groupResolver) keepCluster(ctx context.Context, cluster string, refs []Ref) ([]Ref, error) {
	namespaces := sets.New[string]()
	for _, ref := range refs {
		namespaces.Insert(ref.Namespace)
	}

	ofCluster := sets.New[Ref]()
	for _, namespace := range sets.List(namespaces) {
		schedules, err := r.schedulesOf(ctx, Ref{Kind: kinds.Cluster, Namespace: namespace, Name: cluster})
		if err != nil {
			return nil, err
		}
		ofCluster.Insert(schedules...)
	}
	return slices.DeleteFunc(refs, func(ref Ref) bool { return !ofCluster.Has(ref) }), nil
}

// schedulesOf returns the ScheduledMachines and ScheduledPools of a group. The result can have duplicates.
func (r *groupResolver) schedulesOf(ctx context.Context, group Ref) ([]Ref, error) {
	refs, pools, err := r.membersOf(ctx, group)
	if err != nil {
		return nil, err
	}

	for _, p := range pools {
		schedules, err := r.management.SchedulesOf(ctx, p)
		if err != nil && !meta.IsNoMatchError(err) { // A missing CRD stops only its own feature.
			return nil, err
		}
		hasOnlyTaints := r.coversStatus && len(schedules) == 0 && len(r.management.TaintsOfPool(ctx, p).OfVariable) > 0
		if hasOnlyTaints || (r.pauses && HasOwnPause(p, schedules)) {
			refs = append(refs, PoolRef(p))
		} else if len(schedules) == 0 && p.WasScheduled() && !r.coversStatus {
			fmt.Fprintf(r.warnings, "Warning: %s is left out, because it has no ScheduledPool. %s\n", p, variableNotCovered)
		}
		r.pools.Insert(PoolRef(p))
		for _, sp := range schedules {
			ref := RefTo(kinds.ScheduledPool, sp)
			r.schedules[ref] = sp
			refs = append(refs, ref)
		}
	}

	if !r.coversStatus {
		return refs, nil
	}

	others, err := r.otherRowsOf(ctx, group)
	return append(refs, others...), err
}

// otherRowsOf returns the objects that `kubectl 5spot status` lists for a Cluster, except those that follow a schedule
// in another object.
func (r *groupResolver) otherRowsOf(ctx context.Context, cluster Ref) (refs []Ref, err error) {
	report, err := r.reports.Get(cluster.Namespace, func() (*overview.Report, error) {
		return r.management.Overview(ctx, overview.Options{Namespace: cluster.Namespace, Now: time.Now()})
	})
	if err != nil {
		return nil, err
	}

	for _, item := range report.Items {
		if !cluster.IncludesItem(item) || len(item.Schedules) > 0 {
			continue
		}
		kind := clusterv1.GroupVersion.WithKind(item.Kind)
		if !kinds.IsGroup(kind) {
			kind = v1alpha1.GroupVersion.WithKind(item.Kind)
		}
		refs = append(refs, Ref{Kind: kind, Namespace: item.Namespace, Name: item.Name})
	}
	return refs, nil
}

// membersOf returns the ScheduledMachines and the pools of a group.
func (r *groupResolver) membersOf(ctx context.Context, group Ref) (machines []Ref, pools []pool.Pool, err error) {
	if group.Kind != kinds.Cluster {
		o, err := r.management.Get(ctx, group.Kind, group.Key())
		if err != nil {
			return nil, nil, orSuggestPools(ctx, r.management, group, err)
		}
		return nil, []pool.Pool{pool.Of(o)}, nil
	}

	for _, kind := range []schema.GroupVersionKind{kinds.ScheduledMachine, kinds.MachineDeployment, kinds.MachinePool} {
		objects, err := r.management.List(ctx, kind, group.Namespace, labels.Everything())
		if kind == kinds.MachinePool && meta.IsNoMatchError(err) { // Some Cluster API installations omit MachinePools.
			continue
		}
		if err != nil {
			return nil, nil, err
		}
		for _, o := range objects {
			sm, isMachine := o.(*v1alpha1.ScheduledMachine)
			switch {
			case isMachine && sm.Spec.ClusterName == group.Name:
				machines = append(machines, RefTo(kind, sm))
			case !isMachine && pool.Of(o).ClusterName() == group.Name:
				pools = append(pools, pool.Of(o))
			}
		}
	}
	return machines, pools, nil
}

// checkNoOtherPools returns an error for each ScheduledPool in refs that was found through a group, but also scales
// pools outside all groups. Its override would change pools that the user did not select.
func (r *groupResolver) checkNoOtherPools(ctx context.Context, s Selection, refs []Ref) error {
	var errs []error
	for _, ref := range refs {
		sp := r.schedules[ref]
		if sp == nil || slices.Contains(s.Refs, Ref{Kind: ref.Kind, Name: ref.Name}) {
			continue
		}
		pools, err := r.management.PoolsOf(ctx, sp)
		if err != nil {
			return err
		}
		var others []string
		var selectedCluster string
		for _, p := range pools {
			if r.pools.Has(PoolRef(p)) {
				selectedCluster = p.ClusterName()
			} else {
				others = append(others, fmt.Sprintf("%s of Cluster %s", p, p.ClusterName()))
			}
		}
		if len(others) == 0 {
			continue
		}
		remedy := "to include those pools, specify sp/" + sp.Name
		if s.Starts {
			remedy += fmt.Sprintf(". To wake only Cluster %s, run `kubectl 5spot book %[1]s -n %s --for DURATION`", selectedCluster, sp.Namespace)
		}
		errs = append(errs, fmt.Errorf("nothing was changed, because ScheduledPool %s also scales %s: %s", sp.Name, status.JoinTruncated(others), remedy))
	}
	return errors.Join(errs...)
}

// HasOwnPause reports whether pause and unpause act on a pool itself. The ClusterClass variable has no other object that
// could be paused. A paused pool stays selectable if its schedules change.
func HasOwnPause(p pool.Pool, schedules []*v1alpha1.ScheduledPool) bool {
	hasOnlyVariable := len(schedules) == 0 && p.WasScheduled() && !p.IsControlPlane()
	isStaying := p.GetDeletionTimestamp().IsZero() // A pause would block the deletion.
	return (hasOnlyVariable && isStaying) || pause.Of(p) != nil
}
