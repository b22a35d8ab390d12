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

package live

import (
	"context"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
)

// Drain is a running or future drain.
type Drain struct {
	Machine *clusterv1.Machine
	// IsCandidate is true if the pool may remove another Machine instead.
	IsCandidate bool
	// IsOfOthers is true if no schedule has removed the Machine, so that no timeout of a schedule applies to it.
	IsOfOthers bool
	// Pods holds the sorted names of the Pods for which the drain waits, as NAMESPACE/NAME, unless Err is set.
	Pods []string
	Err  error
}

// Drains returns the drains of a stopped ScheduledMachine or ScheduledPool. pending holds its override.
func (r Reader) Drains(ctx context.Context, target client.Object, pending Pending, now time.Time) (drains []Drain, err error) {
	switch target := target.(type) {
	case *v1alpha1.ScheduledMachine:
		var machine *clusterv1.Machine
		machine, err = object.Find[clusterv1.Machine](ctx, r.management, client.ObjectKeyFromObject(target))
		// A foreground deletion removes the Machine's owner reference, but not its label.
		if machine != nil && (metav1.IsControlledBy(machine, target) || machine.Labels[v1alpha1.ScheduledMachineLabel] == target.Name) {
			drains = []Drain{{Machine: machine}}
		}
	case *v1alpha1.ScheduledPool:
		drains, err = drainsOfPools(ctx, pool.Indexed(afterApply{r.management, pending}), target, now)
	}

	parallel.Each(slices.All(drains), maxConcurrentClusters, func(i int, d Drain) {
		drains[i].Pods, drains[i].Err = r.podsToDrain(ctx, d.Machine)
	})
	return drains, wrapReadError("Machines", err)
}

func drainsOfPools(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool, now time.Time) (drains []Drain, _ error) {
	pools, _, err := schedules.Selected(ctx, c, sp)
	if err != nil {
		return nil, err
	}

	evaluator := schedules.Evaluator{Reader: c, Now: now}
	for _, p := range pools {
		d, err := evaluator.Decide(ctx, p)
		if err != nil {
			return nil, err
		}
		machines, err := p.Machines(ctx, c)
		if err != nil {
			return nil, err
		}
		drains = append(drains, drainsToReach(d.Result().Replicas, machines, p.State().ScaledAway(machines))...)
	}
	return drains, nil
}

// drainsToReach returns the Machines that a pool has chosen for removal. If too many remain, it also returns the others.
func drainsToReach(replicas int32, machines []clusterv1.Machine, scaledAway []*clusterv1.Machine) []Drain {
	var chosen, others []Drain
	for i := range machines {
		m := &machines[i]
		if shutdown.StageOf(m).HasBegunToDrain() {
			isOfOthers := !m.DeletionTimestamp.IsZero() && replicas > 0 && !slices.Contains(scaledAway, m)
			chosen = append(chosen, Drain{Machine: m, IsOfOthers: isOfOthers})
		} else {
			others = append(others, Drain{Machine: m, IsCandidate: replicas > 0})
		}
	}

	if len(others) <= int(replicas) {
		return chosen
	}
	return append(chosen, others...)
}

// podsToDrain returns the work on the Machine's Node. It has no cache of Nodes, so it tries each name that the Node can have.
func (r Reader) podsToDrain(ctx context.Context, machine *clusterv1.Machine) (names []string, _ error) {
	cluster := &clusterv1.Cluster{}
	if err := r.management.Get(ctx, capi.ClusterKey(machine), cluster); err != nil {
		return nil, err
	}
	workload, err := r.workloadClient(ctx, capi.ClusterKey(machine))
	if err != nil {
		return nil, err
	}

	nodes := []string{machine.Status.NodeRef.Name}
	if !machine.Status.NodeRef.IsDefined() {
		nodes = capi.LikelyNodeNames(machine)
	}

	var reads closing.SharedReads
	for _, node := range nodes {
		pods, err := reads.ListWork(ctx, r.management, workload, cluster, machine, node, time.Now())
		if err != nil {
			return nil, err
		}
		names = append(names, pods...)
	}

	slices.Sort(names)
	return slices.Compact(names), nil
}
