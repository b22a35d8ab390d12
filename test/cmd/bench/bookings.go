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
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	dto "github.com/prometheus/client_model/go"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/parent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// unbookedPools is the number of pools in a second Cluster, which shares the ScheduledPool but has no Bookings.
const unbookedPools = 20

// bookCluster compares the manager's CPU time for n Bookings of one Cluster with that for a tenth of them. The
// Bookings raise the autoscaler bounds of an empty pool, so that the result includes no work for Machines.
func bookCluster(ctx context.Context, n int) (_ []row, err error) {
	port, err := ports.Reserve()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, ports.Release(port)) }()
	env, manager, err := startFleetWith(ctx, environment.Options{}, "--pool-settling-time=0s", "--insecure-diagnostics", "--diagnostics-address="+port.Address())
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	if err := createSleepingClusters(ctx, env); err != nil {
		return nil, err
	}

	var rows []row
	var cpu []time.Duration
	for _, count := range []int{1, max(n/10, 1), n} {
		before, err := readBookingCost(manager, port.Address())
		if err != nil {
			return nil, err
		}
		if err := bookAndCancel(ctx, env, count); err != nil {
			return nil, err
		}
		after, err := readBookingCost(manager, port.Address())
		if err != nil {
			return nil, err
		}
		used := after.cpu - before.cpu
		cpu = append(cpu, used)
		rows = append(rows, row{
			"CPU time and reconciles of pools, from creation to cancellation",
			fmt.Sprintf("%s and %.0f", formatDuration(used), after.poolReconciles-before.poolReconciles),
			fmt.Sprintf("Bookings of one pool: %d; pools of another Cluster: %d", count, unbookedPools),
		})
	}
	ratio := fmt.Sprintf("%.1f", cpu[2].Seconds()/cpu[1].Seconds())
	return append(rows, row{"Ratio of CPU time for ten times as many Bookings", ratio, "The target is at most 12"}), nil
}

// createSleepingClusters creates the Clusters "booked" and "other", whose pools share an inactive ScheduledPool.
func createSleepingClusters(ctx context.Context, env *environment.Environment) error {
	workload, err := env.AddWorkload(ctx, "booked", controlplane.Options{})
	if err != nil {
		return err
	}
	if _, err := env.Register(ctx, "other", workload.Config()); err != nil {
		return err
	}
	if err := createPools(ctx, env, unbookedPools, "other"); err != nil {
		return err
	}
	sp := environment.ScheduledPool("", "nightly", func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.MachineDeployment = ""
		sp.Spec.ClusterSelector = allClusters()
		sp.Spec.Schedule = v1alpha1.Schedule{OnDemand: true}
		sp.Spec.Inside = &v1alpha1.PoolSize{Min: new(int32(0)), Max: new(int32(10))}
	})
	return errors.Join(
		env.Client.Create(ctx, environment.MachineDeployment("booked", "booked", "other", 0)),
		env.Client.Create(ctx, sp),
		untilWritesStop(ctx, env),
	)
}

// bookAndCancel creates n overlapping Bookings, waits until all are Ready, and deletes them.
func bookAndCancel(ctx context.Context, env *environment.Environment, n int) error {
	booking := func(i int) *v1alpha1.Booking {
		return environment.Booking("booked", fmt.Sprint("ci-", i), time.Time{}, time.Now().Add(time.Hour))
	}
	if err := each(n, "creating Bookings", func(i int) error { return env.Client.Create(ctx, booking(i)) }); err != nil {
		return err
	}
	isWaiting := func(b v1alpha1.Booking) bool {
		return !conditions.IsTrue(&b, v1alpha1.ReadyCondition) || b.Annotations[parent.Annotation] == ""
	}
	if err := until(ctx, time.Second, "all Bookings are Ready", func(ctx context.Context) (bool, error) {
		list := &v1alpha1.BookingList{}
		err := env.Client.List(ctx, list)
		return !slices.ContainsFunc(list.Items, isWaiting), err
	}); err != nil {
		return err
	}
	if err := each(n, "deleting Bookings", func(i int) error { return env.Client.Delete(ctx, booking(i)) }); err != nil {
		return err
	}
	return untilWritesStop(ctx, env)
}

// bookingCost is the work of the manager since its start.
type bookingCost struct {
	cpu            time.Duration
	poolReconciles float64
}

func readBookingCost(manager *process.Process, metricsAddress string) (bookingCost, error) {
	usage, err := process.UsageOf(manager.Pid())
	if err != nil {
		return bookingCost{}, err
	}
	families, err := scrapeManager(metricsAddress)
	return bookingCost{cpu: usage.CPU, poolReconciles: reconcilesOf(families, "pools")}, err
}

// reconcilesOf returns how often a controller has reconciled.
func reconcilesOf(families map[string]*dto.MetricFamily, controller string) (count float64) {
	for _, series := range families["controller_runtime_reconcile_total"].GetMetric() {
		for _, label := range series.GetLabel() {
			if label.GetName() == "controller" && label.GetValue() == controller {
				count += series.GetCounter().GetValue()
			}
		}
	}
	return count
}
