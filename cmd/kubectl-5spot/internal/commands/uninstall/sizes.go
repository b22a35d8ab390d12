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

package uninstall

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// finalSizeAnnotation holds the [finalSize] of a pool as JSON, from before its first schedule is deleted until the pool is
// released. A second run could not compute that size from the remaining schedules.
const finalSizeAnnotation = keyPrefix + "final-size"

// finalSize is the size at which the uninstall leaves a pool. A pool that has more replicas keeps them.
type finalSize struct {
	Replicas int32         `json:"replicas"`
	Bounds   sizing.Bounds `json:"bounds,omitzero"`
}

func (s finalSize) String() string {
	return sizing.State{Replicas: s.Replicas, Bounds: s.Bounds}.Describe()
}

// poolPlan is the plan for a pool that has or had a schedule.
type poolPlan struct {
	pool  pool.Pool
	final finalSize
	// note explains a result that the user may not expect. problem explains why the pool blocks the uninstall.
	note, problem string
}

// planPools returns the plans for all pools that have a schedule or its stored state.
func planPools(ctx context.Context, c client.Client, f *fleet) (plans []poolPlan, err error) {
	evaluator := &schedules.Evaluator{Reader: pool.Indexed(listing.NewClient(c, metav1.NamespaceAll)), Now: time.Now()}
	for _, p := range f.pools {
		var sources []sizing.Source
		if len(f.scheduledPools) > 0 {
			sources, err = evaluator.Sources(ctx, p)
			if err != nil {
				return nil, fmt.Errorf("reading the schedules of %s: %w", describe(p.Object), err)
			}
		}
		cluster := f.clusterOfPool(p)
		if p.WasScheduled() && hasScheduleVariable(cluster) { // Without stored state, the manager ignores the variable.
			sources = evaluator.WithVariable(sources, cluster, p)
		}
		_, isRecorded := recordedSize(p)
		if len(sources) > 0 || p.WasScheduled() || isRecorded {
			plans = append(plans, planPool(cluster, p, sources))
		}
	}
	return plans, nil
}

func isPausedByOthers(p pool.Pool) bool { return annotations.HasPaused(p) && pause.Of(p) == nil }

// clusterOfPool returns an empty Cluster if the pool has none.
func (f *fleet) clusterOfPool(p pool.Pool) *clusterv1.Cluster {
	return cmp.Or(f.clusters[p.ClusterKey()], &clusterv1.Cluster{})
}

// planPool computes the final size of a pool. The size that an earlier run has recorded holds, unless a schedule has
// been running since.
func planPool(cluster *clusterv1.Cluster, p pool.Pool, sources []sizing.Source) poolPlan {
	recorded, isRecorded := recordedSize(p)
	isRunning := slices.ContainsFunc(sources, func(s sizing.Source) bool { return !s.Paused })
	if isRecorded && !isRunning {
		recorded.Replicas = max(recorded.Replicas, p.Replicas())
		return poolPlan{pool: p, final: recorded, note: "An earlier run has recorded this size"}
	}

	in := p.Input(sources, time.Now())
	decision := sizing.Decide(in)
	claims := ownership.ClaimsOf(p, cluster, decision)
	claims.TakenOver = in.State.TakenOver

	replicasArePinned := isLasting(claims.ReplicasPin())
	boundsArePinned := isLasting(claims.BoundsPin())
	isPinned := replicasArePinned || (boundsArePinned && decision.Target.HasScheduledPool())
	if isPinned { // The manager does not apply these schedules either.
		in.Sources = nil
	}

	day := in.Daytime()
	if replicasArePinned {
		day.Replicas = p.Replicas()
	}
	if boundsArePinned {
		day.Bounds = in.State.Bounds
	}

	planned := poolPlan{pool: p, final: finalSize{Replicas: day.Replicas, Bounds: day.Bounds}}
	unknown := whyUnknown(in)
	switch {
	case unknown != "":
		planned.problem = "The daytime size of " + describe(p.Object) + " is unknown: " + unknown
	case claims.TakenOver && claims.Topology.SetsFewerThan(p.Replicas()): // Unlike a tool, a topology cannot be stopped.
		planned.problem = fmt.Sprintf("%s would lose Machines when its topology sets its size again: set %s.replicas of %s to %d, or wait until the pool is smaller",
			describe(p.Object), claims.Topology.Path(), describe(cluster), p.Replicas())
	case isPinned:
		planned.note = "Another controller sets its size"
	case isPausedByOthers(p):
		planned.note = "It stays paused, so Cluster API does not scale it yet"
	default:
		planned.note = noteOnSize(in, decision, day)
	}
	return planned
}

func isLasting(pin *ownership.Pin) bool { return pin != nil && !pin.Temporary }

// whyUnknown explains why the daytime size of a pool cannot be computed, or returns "".
func whyUnknown(in sizing.Input) string {
	for _, s := range in.Sources {
		if s.Name == "" && s.Problem != "" {
			return s.Problem + ": fix it"
		}
	}
	return in.State.InvalidSavedSize()
}

// noteOnSize returns advice for a pool that ends without Machines or with more than it usually has, or "".
func noteOnSize(in sizing.Input, d sizing.Decision, day sizing.State) string {
	hasInvalidSchedule := slices.ContainsFunc(in.Sources, func(s sizing.Source) bool { return s.Problem != "" })
	usual := d.Baseline().Hosts
	if day.Bounds.Exist() { // Below the maximum, the autoscaler removes a surplus.
		usual = day.Size().Max
	}

	keepsSurplus := day.Replicas == in.State.Replicas && day.Replicas > usual
	switch {
	case day.Replicas == 0 && day.Size().Max == 0:
		return "No enabled schedule or saved size gives it Machines: scale it up if it needs any"
	case d.LostSizeWarning() != "":
		return "Its own size was lost earlier: scale it to the size that it needs"
	case in.State.TakenOver && !day.Bounds.Exist() && day.Replicas > d.Own.Replicas:
		return fmt.Sprintf("Its manifest can scale it down to %d again: change the size there to keep the Machines", d.Own.Replicas)
	case keepsSurplus && !hasInvalidSchedule: // The baseline leaves out invalid schedules.
		return fmt.Sprintf("No Machine is removed: scale it down to %d if you do not need the others", usual)
	default:
		return ""
	}
}

func recordedSize(p pool.Pool) (size finalSize, found bool) {
	err := json.Unmarshal([]byte(p.GetAnnotations()[finalSizeAnnotation]), &size)
	return size, err == nil
}

func setReplicas(p pool.Pool, replicas int32) {
	switch o := p.Object.(type) {
	case *clusterv1.MachineDeployment:
		o.Spec.Replicas = &replicas
	case *clusterv1.MachinePool:
		o.Spec.Replicas = &replicas
	}
}

// resize gives a pool its final bounds, and adds missing replicas.
func resize(p pool.Pool, size finalSize) {
	setReplicas(p, max(p.Replicas(), size.Replicas))
	if sizing.BoundsOf(p.GetAnnotations()) == size.Bounds {
		return
	}
	for _, key := range sizing.BoundKeys {
		delete(p.GetAnnotations(), key)
	}
	annotations.AddAnnotations(p, sizing.State{Bounds: size.Bounds}.Annotations())
}

// resizeAndRecord makes the final size the pool's own. It replaces the saved size, because the manager would apply that
// when the last schedule is deleted.
func (planned poolPlan) resizeAndRecord() {
	p := planned.pool
	resize(p, planned.final)
	annotations.AddAnnotations(p, map[string]string{finalSizeAnnotation: codec.Encode(planned.final)})
	delete(p.GetAnnotations(), sizing.SavedReplicasAnnotation)
	delete(p.GetAnnotations(), sizing.SavedBoundsAnnotation)

	if p.State().Applied.Mode == sizing.Sized { // The manager would substitute a size for a missing one.
		annotations.AddAnnotations(p, map[string]string{sizing.SavedReplicasAnnotation: fmt.Sprint(planned.final.Replicas)})
	}
}

// fieldManagerFor returns the field manager for a write of a pool. The policy for takeOver lets only its own change a held
// size without taking the fields from the tool that applies them.
func fieldManagerFor(p pool.Pool) string {
	if p.State().TakenOver {
		return ownership.TakeOverManager
	}
	return fieldManager
}
