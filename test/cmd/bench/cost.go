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
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// cost is the resource usage of this provider and of Cluster API during one measurement.
type cost struct {
	// ours and theirs hold the CPU time and final memory of this provider and of Cluster API.
	ours, theirs process.Usage
	// requests counts this provider's requests to the management cluster by verb, except those that match isFixedCost.
	requests     map[string]int
	coreRequests int
	// workloadRequests counts this provider's requests to the workload cluster by verb and resource, except watches.
	workloadRequests map[string]int
	// hostStatusWrites counts the requests that write the status of a ScheduledMachine.
	hostStatusWrites int
}

// measureCost calls do, and returns the cost of both managers while it runs.
func measureCost(env *environment.Environment, workload *environment.Workload, manager *process.Process, do func() error) (c cost, err error) {
	began := time.Now()
	ours, theirs, err := usageOfManagers(env, manager)
	if err != nil {
		return c, err
	}
	if err := do(); err != nil {
		return c, err
	}
	if c.ours, c.theirs, err = usageOfManagers(env, manager); err != nil {
		return c, err
	}
	c.ours.CPU -= ours.CPU
	c.theirs.CPU -= theirs.CPU

	requests, err := env.Management.Audit(func(e controlplane.AuditEvent) bool { return e.Received.After(began) })
	c.requests = map[string]int{}
	for _, e := range requests {
		switch {
		case e.User == capi.User:
			c.coreRequests++
		case isFromManager(e) && !isFixedCost(e):
			c.requests[verbOf(e)]++
			if e.Resource == "scheduledmachines" && e.Subresource == "status" {
				c.hostStatusWrites++
			}
		}
	}

	requests, workloadErr := workload.Audit(func(e controlplane.AuditEvent) bool {
		return e.Received.After(began) && e.Verb != "watch" && strings.Contains(e.UserAgent, "cluster-api-addon-provider-5spot")
	})
	c.workloadRequests = map[string]int{}
	for _, e := range requests {
		c.workloadRequests[e.Verb+" "+e.Resource]++
	}
	return c, errors.Join(err, workloadErr)
}

func usageOfManagers(env *environment.Environment, manager *process.Process) (ours, theirs process.Usage, err error) {
	ours, err = process.UsageOf(manager.Pid())
	theirs, coreErr := process.UsageOf(env.Core.Process().Pid())
	return ours, theirs, errors.Join(err, coreErr)
}

func isFromManager(e controlplane.AuditEvent) bool { return strings.Contains(e.User, config.Namespace) }

// isFixedCost reports whether a request is a cluster-wide list or watch. The manager sends these to fill its cache and
// to check that a kind is available, so their number depends on the elapsed time and not on the number of Machines.
func isFixedCost(e controlplane.AuditEvent) bool {
	return e.Namespace == "" && (e.Verb == "list" || e.Verb == "watch")
}

// verbOf returns the verb of a request. Status writes, dry runs and Events have their own names.
func verbOf(e controlplane.AuditEvent) string {
	switch {
	case e.Resource == "events":
		return "Event"
	case e.DryRun:
		return "dry run"
	default:
		return cmp.Or(e.Subresource, e.Verb)
	}
}

// plus adds the CPU time and requests of two measurements. The memory figures are those of the later one.
func (c cost) plus(later cost) cost {
	sum := later
	sum.ours.CPU += c.ours.CPU
	sum.theirs.CPU += c.theirs.CPU
	sum.coreRequests += c.coreRequests
	sum.hostStatusWrites += c.hostStatusWrites
	sum.requests = addCounts(c.requests, later.requests)
	sum.workloadRequests = addCounts(c.workloadRequests, later.workloadRequests)
	return sum
}

func addCounts(a, b map[string]int) map[string]int {
	sum := map[string]int{}
	maps.Copy(sum, a)
	for key, count := range b {
		sum[key] += count
	}
	return sum
}

func (c cost) describeCPU() string {
	return fmt.Sprintf("%s and %s (ratio %.2f)", formatDuration(c.ours.CPU), formatDuration(c.theirs.CPU), c.ours.CPU.Seconds()/c.theirs.CPU.Seconds())
}

func (c cost) describePeakMemory() string {
	return fmt.Sprintf("%d MiB and %d MiB", c.ours.Peak>>20, c.theirs.Peak>>20)
}

// describeRequests returns the requests for each Machine: those of this provider by verb, and those of Cluster API.
func (c cost) describeRequests(machines int) string {
	return fmt.Sprintf("%s and %.1f", describeCounts(c.requests, machines), float64(c.coreRequests)/float64(machines))
}

// describeCounts returns the total for each Machine, and its parts.
func describeCounts(counts map[string]int, machines int) string {
	perMachine := func(count int) float64 { return float64(count) / float64(machines) }
	var parts []string
	total := 0
	for _, verb := range slices.Sorted(maps.Keys(counts)) {
		parts = append(parts, fmt.Sprintf("%s %.2f", verb, perMachine(counts[verb])))
		total += counts[verb]
	}
	return fmt.Sprintf("%.1f (%s)", perMachine(total), cmp.Or(strings.Join(parts, ", "), "none"))
}

// windowRows describes the cost of opening and closing a window.
func windowRows(opening, closing cost, machines int, sample string) []row {
	window := opening.plus(closing)
	rows := []row{
		{"CPU time for a window: this provider and Cluster API", window.describeCPU(), sample},
		{"CPU time to close it: this provider and Cluster API", closing.describeCPU(), sample},
		{"Peak memory: this provider and Cluster API", window.describePeakMemory(), sample},
		{"Requests per Machine for a window: this provider and Cluster API", window.describeRequests(machines), sample},
		{"Requests per Machine for a window: this provider to the workload cluster", describeCounts(window.workloadRequests, machines), sample},
	}
	if window.hostStatusWrites == 0 {
		return rows
	}
	perHost := func(c cost) float64 { return float64(c.hostStatusWrites) / float64(machines) }
	writes := fmt.Sprintf("%.2f (opening %.2f, closing %.2f)", perHost(window), perHost(opening), perHost(closing))
	return append(rows, row{"Status writes per ScheduledMachine for a window", writes, sample})
}

// atTwoSizes runs a benchmark with a tenth of its size and with its full size, or only the latter for --single-size.
func atTwoSizes(measure func(context.Context, int) ([]row, error)) func(context.Context, int) ([]row, error) {
	return func(ctx context.Context, n int) ([]row, error) {
		if singleSize {
			return measure(ctx, n)
		}
		small, err := measure(ctx, max(n/10, 1))
		if err != nil {
			return nil, err
		}
		large, err := measure(ctx, n)
		return append(small, large...), err
	}
}
