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

// Package closing has the steps with which a scheduled Machine goes, for ScheduledMachines and for pools. This file shows them in
// order, and each has its own file. No call waits: an owner repeats them in each reconcile, and stores the progress on the Machine.
//
// The Node is drained before its Machine is deleted, so a window that opens can cancel every step but the last. A deletion hook
// would be no alternative: it also follows the deletion, and blocks it if no manager runs.
//
// The package writes no Node. controllers/nodes sets the taints and the cordon that the stored progress asks for.
package closing

import (
	"context"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// Facts is what an owner knows about one of its Machines.
type Facts struct {
	// Notices holds the keys of the shutdownNotice taints that are due.
	Notices []string
	// IsSurplus is true if the window of a host has closed, or if a pool that shrinks has chosen this Machine.
	IsSurplus bool
	// GracePeriodIsOver is true once gracefulShutdownTimeout has passed since then.
	GracePeriodIsOver bool
	// WaitsForIdle is shutdownWhenIdle, and IsIdle is true if no Pod on the Node counts as work.
	WaitsForIdle, IsIdle bool
}

// Next returns the stage that a Machine should be in. For [shutdown.Draining], the owner stores the start of the drain on the
// Machine, and then has [Drainer.Drain] called until the drain is over.
//
// Its callers are forClosedWindow in controllers/scheduledmachine/internal/decide/grace_period.go, and planSurplus in
// controllers/scheduledpool/scaling/decide/surplus.go.
func Next(f Facts) shutdown.Stage {
	switch {
	case !f.IsSurplus:
		return f.notice() // notice.go
	case f.isWaiting():
		return f.gracePeriod() // grace_period.go
	default:
		return shutdown.Draining
	}
}

// Drain makes one attempt to drain the Node of a Machine. If the report is over, a ScheduledMachine deletes its Machine. A pool
// marks it for deletion, and lowers its replicas.
//
// Its callers are drain in controllers/scheduledmachine/internal/act/shutdown.go, and in controllers/drains/drain.go.
func (d *Drainer) Drain(ctx context.Context, r DrainRequest) DrainReport {
	a := d.newAttempt(ctx, r)
	if report, isException := a.handOverAtOnce(ctx); isException { // handover.go
		return report
	}
	if a.awaitsCordon() { // The cache shows that a request would be too early.
		return a.postpone()
	}

	result := a.runOnNode(ctx,
		a.requireCordon,     // cordon.go
		a.evictPods,         // evictions.go
		a.checkVolumes,      // volumes.go. It precedes the timeout, which spares some Pods while a volume keeps the host.
		a.deleteOverduePods, // timeout.go
	)

	report := a.permitDeletion(ctx, result) // deletion.go
	return a.handOverIfCutOff(ctx, report, result)
}
