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
	"fmt"
	"time"
)

// fleetResult has the measurements of one fleet, in the order in which they are taken.
type fleetResult struct {
	unselected phase
	sleep      transition
	night      phase
	wake       transition
	restart    restart
}

func (r fleetResult) rows(f *fleet) []row {
	var rows []row
	add := func(measurement, format string, values ...any) {
		rows = append(rows, row{measurement, fmt.Sprintf(format, values...), f.String()})
	}
	// compare adds a row, which includes Cluster API's figure if Cluster API reconciles the fleet.
	compare := func(measurement, ours, theirs string, ratio float64) {
		if f.withMachines {
			add(measurement+": this provider and Cluster API", "%s and %s (ratio %.2f)", ours, theirs, ratio)
		} else {
			add(measurement, "%s", ours)
		}
	}
	addCPU := func(measurement string, p phase) {
		compare(measurement, formatDuration(p.ours.CPU), formatDuration(p.theirs.CPU), p.ours.CPU.Seconds()/p.theirs.CPU.Seconds())
	}
	addMemory := func(measurement string, ours, theirs int64) {
		compare(measurement, fmt.Sprintf("%d MiB", ours>>20), fmt.Sprintf("%d MiB", theirs>>20), float64(ours)/float64(theirs))
	}
	addRest := func(when string, p phase) {
		addCPU("CPU time in "+formatDuration(fleetRest)+" "+when, p)
		addMemory("Memory "+when, p.ours.Resident, p.theirs.Resident)
		add("Connections, watches and requests to workload clusters "+when, "%d, %d and %d", p.traffic.connections, p.traffic.watches, p.traffic.requests+p.traffic.probes)
	}
	addRest("with nothing selected", r.unselected)
	addRest("at night", r.night)
	addCPU("CPU time to put the fleet to sleep", r.sleep.phase)
	addCPU("CPU time to wake it", r.wake.phase)
	add("Time until the status reports sleep, and waking", "%s and %s", formatDuration(r.sleep.reported), formatDuration(r.wake.reported))
	add("Reconciles of the ScheduledPool for sleep, and for waking", "%.0f and %.0f", r.sleep.statusReconciles, r.wake.statusReconciles)
	add("Changed pools with an Event for sleep, and for waking", "%d and %d of %d", r.sleep.poolsWithEvent, r.wake.poolsWithEvent, poolsPerCluster*(f.size-f.booked()))
	addMemory("Peak memory", max(r.wake.ours.Peak, r.restart.usage.Peak), r.wake.theirs.Peak)
	add("Time after a restart until the status is current, and until all watches run", "%s and %s", formatDuration(r.restart.firstStatus), formatDuration(r.restart.allWatches))
	return rows
}

// describeGrowth compares the manager's CPU time for a fleet with that for a tenth of it.
func describeGrowth(few, many fleetResult) row {
	ratio := func(small, large time.Duration) float64 { return large.Seconds() / small.Seconds() }
	result := fmt.Sprintf("%.1f, %.1f and %.1f",
		ratio(few.night.ours.CPU, many.night.ours.CPU), ratio(few.sleep.ours.CPU, many.sleep.ours.CPU), ratio(few.wake.ours.CPU, many.wake.ours.CPU))
	return row{"Ratio of CPU time for ten times the Clusters: at night, for sleep and for waking", result, "The target is at most 12"}
}
