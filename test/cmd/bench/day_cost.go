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
	"io"
	"net/http"
	"os"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

const (
	// clockStep is how far the manager's clock jumps at a time. That is about the shortest interval of its polls.
	clockStep = 5 * time.Minute
	// retryStep replaces clockStep while the manager is busy. It lets short requeues become due without skipping a poll.
	retryStep = 3 * time.Second
	// idleTime is how long the manager must be idle before the next step.
	idleTime = 50 * time.Millisecond
)

// These options of the command line apply to machine-cost.
var (
	hostStarts []time.Duration
	skipRest   bool
)

// day runs a manager through the 24 hours around one window.
type day struct {
	env             *environment.Environment
	manager         *process.Process
	clock, profiler *ports.Port
	hosts           costWorkload
}

// measureHosts measures one day for each value of --host-start. If the value is zero, it also measures a tenth of n.
func measureHosts(ctx context.Context, n int) ([]row, error) {
	var all []row
	for _, start := range hostStarts {
		hosts := asScheduledMachines
		hosts.start = start
		measure := hosts.measureDay
		if start == 0 {
			measure = atTwoSizes(measure)
		}
		rows, err := measure(ctx, n)
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	return all, nil
}

// measuresRest reports whether the hours between the transitions are measured. Their cost does not depend on how long
// hosts take to start, so one run covers them.
func (d *day) measuresRest() bool { return d.hosts.start == 0 && !skipRest }

// measureDay measures 12 hours in which the window of n ScheduledMachines is closed, and 12 in which it is open. With
// --manager-commit or --manager-binary, it measures only the two transitions.
func (w costWorkload) measureDay(ctx context.Context, n int) (_ []row, err error) {
	if managerCommit != "" || managerBinary != "" { // Only the clockedmanager binary has a clock that can be moved.
		return w.measureWindow(ctx, n)
	}
	reserved, err := ports.ReserveN(2)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, ports.Release(reserved...)) }()
	d := day{clock: reserved[0], profiler: reserved[1], hosts: w}
	if d.env, err = startManagement(ctx, environment.Options{ControllerManager: true}); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, d.env.Stop()) }()
	if err := d.startManager(ctx); err != nil {
		return nil, err
	}
	opens := time.Now().Truncate(time.Minute).Add(12 * time.Hour)
	closes := opens.Add(12*time.Hour - time.Minute)
	workload, _, err := w.setUp(ctx, d.env, n, environment.Window(opens, closes))
	if err != nil {
		return nil, err
	}

	var closed, opening, open, closing cost
	var rows []row
	sample := w.describe(n)
	for _, p := range []struct {
		name string
		cost *cost
		do   func() error
	}{
		{"closed", &closed, func() error { return d.restUntil(ctx, opens) }},
		{"opening", &opening, func() error { return d.transitionAt(ctx, opens, n) }},
		{"open", &open, func() error { return d.restUntil(ctx, closes) }},
		{"closing", &closing, func() error { return d.transitionAt(ctx, closes, 0) }},
	} {
		isRest := p.cost == &closed || p.cost == &open
		if isRest && !d.measuresRest() {
			if err := p.do(); err != nil {
				return nil, err
			}
			continue
		}
		saveProfiles := startProfiles(ctx, d.profiler.Address(), w.profileName(n, p.name))
		*p.cost, err = measureCost(d.env, workload, d.manager, p.do)
		if err := errors.Join(err, saveProfiles()); err != nil {
			return nil, err
		}
		rows = append(rows, phaseRows(p.name, *p.cost, n, sample)...)
	}
	rows = append(rows, windowRows(opening, closing, n, sample)...)
	if !d.measuresRest() {
		return rows, nil
	}
	return append(rows, row{"Requests per Machine for a day at rest: this provider and Cluster API", closed.plus(open).describeRequests(n), sample}), nil
}

func (w costWorkload) profileName(n int, phase string) string {
	if w.start == 0 {
		return fmt.Sprintf("%d-%s-%s", n, w.name, phase)
	}
	return fmt.Sprintf("%d-%s-of-%s-%s", n, w.name, w.start, phase)
}

func phaseRows(name string, c cost, machines int, sample string) []row {
	usage := func(u process.Usage) string {
		return fmt.Sprintf("%s with %d MiB", formatDuration(u.CPU), u.Resident>>20)
	}
	return []row{
		{"While " + name + ", CPU time and memory: this provider and Cluster API", usage(c.ours) + ", and " + usage(c.theirs), sample},
		{"While " + name + ", requests per Machine: this provider and Cluster API", c.describeRequests(machines), sample},
	}
}

func (d *day) startManager(ctx context.Context) error {
	setActivity("compiling and starting the manager")
	dir, err := binaries.Ensure(ctx, os.Stderr, binaries.ClockedManager)
	if err != nil {
		return err
	}
	d.env.ManagerEnv = managerEnv
	flags := append([]string{"--diagnostics-address=" + d.clock.Address(), "--profiler-address=" + d.profiler.Address()}, managerFlags...)
	d.manager, err = d.env.StartManagerBinary(ctx, dir.Path(binaries.ClockedManager), nil, flags...)
	return err
}

// advance moves the manager's clock forward, and returns its new time.
func (d *day) advance(ctx context.Context, by time.Duration) (time.Time, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, fmt.Sprintf("http://%s/clock?advance=%dms", d.clock.Address(), by.Milliseconds()), nil)
	if err != nil {
		return time.Time{}, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return time.Time{}, err
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return time.Time{}, err
	}
	return time.Parse(time.RFC3339Nano, string(body))
}

// transitionAt moves the clock to a transition, and waits until the given number of Machines is running.
func (d *day) transitionAt(ctx context.Context, at time.Time, machines int) error {
	if err := d.jumpTo(ctx, at); err != nil {
		return err
	}
	return d.hosts.untilTransitionEnds(ctx, d.env, machines)
}

func (d *day) jumpTo(ctx context.Context, at time.Time) error {
	now, err := d.advance(ctx, 0)
	if err != nil {
		return err
	}
	_, err = d.advance(ctx, at.Sub(now))
	return err
}

// restUntil moves the clock in steps to shortly before a transition. After each step, it lets the manager finish its work.
func (d *day) restUntil(ctx context.Context, transition time.Time) error {
	if !d.measuresRest() {
		// Still step through the last hour. Otherwise, the manager's checks before a window would count as part of the
		// transition.
		if err := d.jumpTo(ctx, transition.Add(-time.Hour)); err != nil {
			return err
		}
	}
	var last progressOfManager
	return until(ctx, idleTime, "the hours of rest have passed", func(ctx context.Context) (bool, error) {
		current, err := d.readProgress()
		if err != nil {
			return false, err
		}
		step := clockStep
		if current != last {
			step = retryStep
		}
		last = current
		now, err := d.advance(ctx, step)
		setActivity("resting until the transition in %s", transition.Sub(now).Round(time.Minute))
		return transition.Sub(now) < 2*clockStep, err
	})
}

// progressOfManager holds the manager's CPU time and request count. If two readings are equal, the manager is idle.
type progressOfManager struct {
	cpu      time.Duration
	requests int
}

func (d *day) readProgress() (progressOfManager, error) {
	usage, err := process.UsageOf(d.manager.Pid())
	requests, auditErr := d.env.Management.Audit(isFromManager)
	return progressOfManager{cpu: usage.CPU, requests: len(requests)}, errors.Join(err, auditErr)
}
