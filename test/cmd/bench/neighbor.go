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

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

const (
	neighborCluster = "neighbor"
	// slowAnswer is the default delay of each request to the Cluster whose hosts close.
	slowAnswer = time.Second
	// neighborRounds is the number of starts and closings in each half of the comparison.
	neighborRounds = 3
)

// neighbor is a second Cluster, in which each round starts one host and closes the host of the round before.
type neighbor struct {
	trial
	// opened holds the Nodes that accept their Pods, and deleted the Machines whose deletion has begun.
	opened, deleted timeline
	rounds          int
	running         *v1alpha1.ScheduledMachine
}

// timeNeighbor measures how much the closing of n busy hosts delays another Cluster.
func timeNeighbor(ctx context.Context, n int) (rows []row, err error) {
	bed := &testbed{}
	defer func() { err = errors.Join(err, bed.stops.Stop()) }()
	if err := bed.start(ctx); err != nil {
		return nil, err
	}

	err = bed.runTrial(ctx, true, func(ctx context.Context, t trial) (err error) {
		rows, err = t.closeBesideNeighbor(ctx, n)
		return err
	})
	return rows, err
}

func (t trial) closeBesideNeighbor(ctx context.Context, n int) ([]row, error) {
	second := &neighbor{trial: t}
	if err := errors.Join(second.start(ctx), t.startBusyHosts(ctx, n, 0)); err != nil {
		return nil, err
	}
	deleted, err := t.watchHostDeletions(ctx)
	if err != nil {
		return nil, err
	}

	quietStarts, quietClosings, err := second.measure(ctx)
	if err != nil {
		return nil, err
	}

	delay := cmp.Or(workloadDelay, slowAnswer)
	t.proxy.delay.Store(int64(delay))
	if err := t.beginClosing(ctx, n); err != nil {
		return nil, err
	}
	starts, closings, err := second.measure(ctx)
	if err != nil {
		return nil, err
	}
	if len(deleted.all()) == n {
		return nil, errors.New("the hosts have closed before the last round: raise --workload-delay")
	}

	t.proxy.delay.Store(0)
	sample := fmt.Sprintf("%d hosts close, API server %s away, %d rounds", n, formatDuration(delay), neighborRounds)
	describe := func(busy, quiet durations) string {
		return fmt.Sprintf("median %s, at most %s (without the closing: %s)",
			formatDuration(busy.median()-quiet.median()), formatDuration(slices.Max(busy)-quiet.median()), formatDuration(quiet.median()))
	}
	return []row{
		{"Added time until a Node of the second Cluster accepts Pods", describe(starts, quietStarts), sample},
		{"Added time until a Machine of the second Cluster is deleted", describe(closings, quietClosings), sample},
	}, deleted.untilReachedBy(ctx, n, "hosts are deleted")
}

// start creates the Cluster and its first host.
func (b *neighbor) start(ctx context.Context) error {
	workload, err := b.env.AddWorkload(ctx, neighborCluster, controlplane.Options{})
	if err != nil {
		return err
	}

	nodesErr := b.watch(ctx, workload.Client, &corev1.NodeList{}, func(_ watch.EventType, o client.Object) {
		node := o.(*corev1.Node)
		if !taints.IsHeld(node) && slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == poolTaint.Key }) {
			b.opened.note(node.Name)
		}
	})
	machinesErr := b.watch(ctx, b.env.Client, &clusterv1.MachineList{}, func(_ watch.EventType, machine client.Object) {
		if machine.GetDeletionTimestamp() != nil {
			b.deleted.note(machine.GetName())
		}
	}, client.MatchingLabels{clusterv1.ClusterNameLabel: neighborCluster})

	b.running = b.newHost()
	if err := errors.Join(nodesErr, machinesErr, b.env.Client.Create(ctx, b.running)); err != nil {
		return err
	}
	return b.opened.untilReachedBy(ctx, 1, "Nodes of the second Cluster are open")
}

func (b *neighbor) newHost() *v1alpha1.ScheduledMachine {
	sm := environment.ScheduledMachine(neighborCluster, fmt.Sprintf("%s-%d", neighborCluster, b.rounds))
	sm.Spec.NodeTaints = []v1alpha1.NodeTaint{poolTaint}
	return sm
}

func (b *neighbor) measure(ctx context.Context) (starts, closings durations, err error) {
	for range neighborRounds {
		b.rounds++
		leaving, coming := b.running, b.newHost()
		began := time.Now()
		err := errors.Join(
			b.env.Client.Create(ctx, coming),
			environment.Edit(ctx, b.env.Client, leaving, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() }),
		)
		if err == nil {
			err = errors.Join(
				b.opened.untilReachedBy(ctx, b.rounds+1, "Nodes of the second Cluster are open"),
				b.deleted.untilReachedBy(ctx, b.rounds, "Machines of the second Cluster are deleted"),
			)
		}
		if err != nil {
			return nil, nil, err
		}

		starts = append(starts, b.opened.all()[coming.Name].Sub(began))
		closings = append(closings, b.deleted.all()[leaving.Name].Sub(began))
		b.running = coming
	}
	return starts, closings, nil
}
