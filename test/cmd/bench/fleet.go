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
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// fleetRest is the length of a phase at rest. It covers three health probes, and three samples of the metrics.
const fleetRest = 30 * time.Second

// singleSize is set by --single-size. It skips the runs at a tenth of the size.
var singleSize bool

// compareFleets measures this provider and Cluster API with a tenth of n Clusters, and then with n Clusters.
func compareFleets(ctx context.Context, n int) ([]row, error) {
	large := &fleet{size: n, withMachines: true}
	if singleSize {
		result, err := large.measure(ctx)
		return result.rows(large), err
	}
	small := &fleet{size: max(n/10, 1), withMachines: true}
	few, err := small.measure(ctx)
	if err != nil {
		return nil, err
	}
	many, err := large.measure(ctx)
	rows := append(few.rows(small), many.rows(large)...)
	return append(rows, describeGrowth(few, many)), err
}

// measureEmptyFleet measures n Clusters without Machines. Cluster API only serves its webhooks, so the fleet can be
// larger than Cluster API could reconcile on a small host.
func measureEmptyFleet(ctx context.Context, n int) ([]row, error) {
	f := &fleet{size: n}
	result, err := f.measure(ctx)
	return result.rows(f), err
}

// measure starts the fleet and measures each phase of fleetResult.
func (f *fleet) measure(ctx context.Context) (r fleetResult, err error) {
	defer func() { err = errors.Join(err, f.stops.Stop()) }()
	if err := f.start(ctx); err != nil {
		return r, err
	}
	if r.unselected, err = f.measurePhase(ctx, "unselected", idle); err != nil {
		return r, err
	}
	if err := f.schedule(ctx); err != nil {
		return r, err
	}
	if r.sleep, err = f.measureTransition(ctx, "sleep", false); err != nil {
		return r, err
	}
	if r.night, err = f.measurePhase(ctx, "night", idle); err != nil {
		return r, err
	}
	if r.wake, err = f.measureTransition(ctx, "wake", true); err != nil {
		return r, err
	}
	r.restart, err = f.measureRestart(ctx)
	return r, err
}

// phase is the cost of one part of the benchmark.
type phase struct {
	took time.Duration
	// ours and theirs hold the CPU time and final memory of this provider and of Cluster API.
	ours, theirs process.Usage
	// traffic has the requests and probes of the phase, and the connections and watches at its end.
	traffic          traffic
	statusReconciles float64
}

// measurePhase measures the cost of do. It scrapes the metrics and fetches the heap and goroutine profiles outside the
// measured time, so that they add no CPU time.
func (f *fleet) measurePhase(ctx context.Context, name string, do func(context.Context) error) (p phase, err error) {
	metricsBefore, err := scrapeManager(f.metrics.Address())
	if err != nil {
		return p, err
	}
	saveProfiles := startProfiles(ctx, f.profiler.Address(), fmt.Sprintf("%d-%s", f.size, name))
	began := time.Now()
	before, beforeErr := f.readCounters()
	doErr := do(ctx)
	p, afterErr := f.readCounters()
	p.took = time.Since(began)
	p.ours.CPU -= before.ours.CPU
	p.theirs.CPU -= before.theirs.CPU
	p.traffic.requests -= before.traffic.requests
	p.traffic.probes -= before.traffic.probes
	// Print each phase at once, so that interrupting a long run does not lose its results.
	fmt.Fprintf(os.Stderr, "%s, phase %s: took %s; the manager used %s of CPU time and has %d MiB; Cluster API used %s\n",
		f, name, formatDuration(p.took), formatDuration(p.ours.CPU), p.ours.Resident>>20, formatDuration(p.theirs.CPU))
	profileErr := saveProfiles()
	metricsAfter, err := scrapeManager(f.metrics.Address())
	p.statusReconciles = reconcilesOf(metricsAfter, "scheduledpool") - reconcilesOf(metricsBefore, "scheduledpool")
	return p, errors.Join(doErr, beforeErr, afterErr, profileErr, err)
}

// readCounters returns the current usage and traffic. CPU time, requests and probes are cumulative. Memory,
// connections and watches are current values.
func (f *fleet) readCounters() (phase, error) {
	ours, theirs, err := usageOfManagers(f.env, f.manager)
	return phase{ours: ours, theirs: theirs, traffic: f.workloads.traffic()}, err
}

func idle(ctx context.Context) error { return idleFor(ctx, fleetRest) }

func idleFor(ctx context.Context, d time.Duration) error {
	setActivity("resting")
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}

// transition is a phase in which the pools change.
type transition struct {
	phase
	// reported is the time until the ScheduledPool reported the result. The phase lasts until all writes have ended.
	reported       time.Duration
	poolsWithEvent int
}

func (f *fleet) measureTransition(ctx context.Context, name string, awake bool) (t transition, err error) {
	hours := environment.NeverOpen()
	if awake {
		hours = environment.AlwaysOpen()
	}
	var began time.Time
	t.phase, err = f.measurePhase(ctx, name, func(ctx context.Context) error {
		began = time.Now()
		if err := environment.Edit(ctx, f.env.Client, f.hours, func(s *v1alpha1.SharedSchedule) { s.Spec = hours }); err != nil {
			return err
		}
		if err := f.untilStatusIsCurrent(ctx, awake); err != nil {
			return err
		}
		t.reported = time.Since(began)
		return untilWritesStop(ctx, f.env)
	})
	if err != nil {
		return t, err
	}
	t.poolsWithEvent, err = f.countPoolsWithEvent(ctx, began)
	return t, err
}

// countPoolsWithEvent returns the number of pools for which a scaling Event was emitted since the given time.
func (f *fleet) countPoolsWithEvent(ctx context.Context, since time.Time) (int, error) {
	events := &corev1.EventList{}
	err := f.env.Client.List(ctx, events, client.MatchingFields{"reason": pool.ScaledEvent})
	pools := sets.New[string]()
	for _, e := range events.Items {
		if !e.LastTimestamp.Time.Before(since.Truncate(time.Second)) {
			pools.Insert(e.InvolvedObject.Name)
		}
	}
	return pools.Len(), err
}

// restart holds the time that a new manager process needs to write its first status and to open all watches, and its
// resource usage at that point.
type restart struct {
	firstStatus, allWatches time.Duration
	usage                   process.Usage
}

// measureRestart restarts the manager and measures how long it takes to catch up. It marks the status of the
// ScheduledPool as outdated in between, because the new manager would otherwise have nothing to write.
func (f *fleet) measureRestart(ctx context.Context) (r restart, err error) {
	watches := f.workloads.traffic().watches
	outdate := client.RawPatch(types.MergePatchType, []byte(`{"status":{"observedGeneration":-1}}`))
	if err := errors.Join(f.manager.Stop(), f.env.Client.Status().Patch(ctx, f.scheduledPool, outdate)); err != nil {
		return r, err
	}
	began := time.Now()
	if err := f.startManager(ctx); err != nil {
		return r, err
	}
	saveProfiles := startProfiles(ctx, f.profiler.Address(), fmt.Sprintf("%d-restart", f.size))
	defer func() { err = errors.Join(err, saveProfiles()) }()
	if err := until(ctx, 250*time.Millisecond, "the new manager has caught up", func(ctx context.Context) (bool, error) {
		current, err := f.isStatusCurrent(ctx, true)
		if current && r.firstStatus == 0 {
			r.firstStatus = time.Since(began)
		}
		open := f.workloads.traffic().watches
		if open >= watches && r.allWatches == 0 {
			r.allWatches = time.Since(began)
		}
		if current {
			setActivity("%d of %d watches are open", open, watches)
		}
		return r.firstStatus > 0 && r.allWatches > 0, err
	}); err != nil {
		return r, err
	}
	r.usage, err = process.UsageOf(f.manager.Pid())
	return r, err
}

// untilStatusIsCurrent waits for the ScheduledPool, and then until the NodeGate is Ready in all Clusters.
func (f *fleet) untilStatusIsCurrent(ctx context.Context, awake bool) error {
	return until(ctx, time.Second, "the ScheduledPool and the NodeGate are Ready", func(ctx context.Context) (bool, error) {
		current, err := f.isStatusCurrent(ctx, awake)
		if !current || err != nil {
			return false, err
		}
		gate := &v1alpha1.NodeGate{}
		err = f.env.Client.Get(ctx, client.ObjectKeyFromObject(f.gate), gate)
		setActivity("the NodeGate reports: %.150s", conditions.GetMessage(gate, v1alpha1.ReadyCondition))
		return int(ptr.Deref(gate.Status.Clusters, 0)) == f.size && conditions.IsTrue(gate, v1alpha1.ReadyCondition), err
	})
}

// isStatusCurrent reports whether the status of the ScheduledPool is up to date, and shows all pools awake or asleep as
// requested.
func (f *fleet) isStatusCurrent(ctx context.Context, awake bool) (bool, error) {
	sp := &v1alpha1.ScheduledPool{}
	err := f.env.Client.Get(ctx, client.ObjectKeyFromObject(f.scheduledPool), sp)
	reason := conditions.GetReason(sp, v1alpha1.ReadyCondition)
	setActivity("the ScheduledPool reports %s: %.150s", reason, conditions.GetMessage(sp, v1alpha1.ReadyCondition))
	seesSchedule := sp.Status.ObservedGeneration == sp.Generation && ptr.Equal(sp.Status.InSchedule, &awake)
	hasPools := int(ptr.Deref(sp.Status.Pools, 0)) == poolsPerCluster*f.size
	hasNodes := reason == v1alpha1.PoolAtSizeReason && int(ptr.Deref(sp.Status.ReadyNodes, 0)) == f.nodes(awake)
	return seesSchedule && hasPools && hasNodes, errors.Join(err, f.manager.Err())
}

// untilIdle waits until the manager runs its controllers, and neither it nor Cluster API has work left.
func (f *fleet) untilIdle(ctx context.Context) error {
	if err := until(ctx, time.Second, "the manager runs its controllers", func(context.Context) (bool, error) {
		families, _ := scrapeManager(f.metrics.Address()) // This fails until the manager listens.
		return families["controller_runtime_reconcile_total"] != nil, f.manager.Err()
	}); err != nil {
		return err
	}
	if err := f.workloads.untilManagerIsConnected(ctx); err != nil {
		return err
	}
	return untilWritesStop(ctx, f.env)
}

func (f *fleet) String() string {
	if f.withMachines {
		return fmt.Sprintf("%d Clusters", f.size)
	}
	return fmt.Sprintf("%d Clusters with empty pools", f.size)
}
