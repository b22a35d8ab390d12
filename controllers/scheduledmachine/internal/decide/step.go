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

package decide

import (
	"fmt"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/throttle"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Action identifies the write that a step performs.
type Action int

const (
	// None writes nothing. A watch event or a timed requeue triggers the next reconcile.
	None Action = iota
	// Create creates the next missing object: the bootstrap object, the infrastructure object or the Machine.
	Create
	// UpdateMachine patches the Machine in place.
	UpdateMachine
	// RecordShutdown stores the start or the cancellation of the grace period on the Machine. Without a grace period, it also
	// starts the drain.
	RecordShutdown
	// StartDrain stores the start of the manager's own drain on the Machine.
	StartDrain
	// Drain evicts the Pods of the cordoned Node and checks its volumes, once.
	Drain
	// StoreDrain stores the progress of that drain on the Machine.
	StoreDrain
	// DeleteMachine deletes the Machine. Cluster API then deletes the related objects.
	DeleteMachine
	// DeleteChildren deletes bootstrap and infrastructure objects that no Machine will use.
	DeleteChildren
	// RemoveFinalizer removes the ScheduledMachine's finalizer after all its objects have been deleted, or
	// to orphan them.
	RemoveFinalizer
	actionCount
)

// Attempts is what a reconcile has done so far. The zero value means that it has done nothing.
type Attempts struct {
	// Tried holds the actions that the reconcile has tried, and Failed those that it could not complete.
	Tried, Failed [actionCount]bool
	// Drain is the result of the attempt to drain the Node.
	Drain *closing.DrainReport
	// BusyHost explains why an attempt to create an object found that the fixed host is not free.
	BusyHost string
}

// Step describes what a reconcile does next: either the write to perform, or the reason for waiting.
type Step struct {
	Action Action
	// Reason and Message explain a wait in the MachineReady condition. They are empty if there is nothing to wait for.
	Reason, Message string
	// KeepsCondition is true if the reconcile has learned nothing new about a wait that MachineReady already reports.
	KeepsCondition bool
	// RequeueAt is the time at which to reconcile again. It is zero if watch events are sufficient.
	RequeueAt time.Time
	// DeletionCause explains in the Event and the log why the Machine is being deleted.
	DeletionCause string
	// Progress is the state of the drain that RecordShutdown, StartDrain and StoreDrain write.
	Progress shutdown.Drain
	// Postponed is set if the write was not sent because similar requests are hanging.
	Postponed *throttle.Postponement
	// Problem is a failure that the user must fix, and Err is a failure that is retried with backoff. Both are
	// reported in status.
	Problem *status.Problem
	Err     error
}

// IsWaiting reports whether the step waits for something, such as a grace period or a deletion.
func (s Step) IsWaiting() bool { return s.Reason != "" }

// FailureReason returns the reason of MachineReady if the step fails.
func (s Step) FailureReason(want schedule.Wants) string {
	isDeletion := s.DeletionCause != "" || s.Action == DeleteChildren
	if want != schedule.On || isDeletion {
		return v1alpha1.DeleteFailedReason
	}
	return v1alpha1.CreateFailedReason
}

// WaitFor returns a step that writes nothing, and reports a wait.
func WaitFor(reason, format string, args ...any) Step {
	return Step{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// Until returns the step with the time at which to reconcile again.
func (s Step) Until(requeueAt time.Time) Step {
	s.RequeueAt = requeueAt
	return s
}

// Result is how the steps of a reconcile have ended.
type Result struct {
	Attempts
	// Step is the first step that could not be completed, or else the last one.
	Step Step
	// Err joins the errors of all steps.
	Err error
}
