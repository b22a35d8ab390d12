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

// Package act has every write of a reconcile except the status. It performs the steps that package decide chooses.
package act

import (
	"cmp"
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/throttle"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/observe"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Actor performs the steps for ScheduledMachines. It is safe for concurrent use.
type Actor struct {
	// Observer repeats the reads that a write depends on.
	Observer *observe.Observer
	Client   client.Client
	Recorder record.EventRecorder
	Clock    clock.PassiveClock
	// StoreFailure writes a failed window, which may be nil, to the status, and returns the snapshot with that status.
	StoreFailure func(context.Context, state.Snapshot, *v1alpha1.FailedWindow) state.Snapshot
	// Answers, DeletePredecessorNodes, RecordInitialTaints and Nodes are the fields of the same names in the Reconciler.
	Answers                func(ctx context.Context, cluster client.ObjectKey) (now bool, last time.Time)
	DeletePredecessorNodes func(context.Context, *v1alpha1.ScheduledMachine) error
	RecordInitialTaints    func(context.Context, *v1alpha1.ScheduledMachine, *clusterv1.Cluster, *clusterv1.Machine)
	Nodes                  *workload.Nodes
	// Writes counts the writes in progress, so that a hanging webhook cannot occupy all workers.
	Writes throttle.Writes

	deletions throttle.Deletions
	// upToDateWrites holds the last write of each Machine's UpToDate condition, by the UID of the Machine.
	upToDateWrites memo.Expiring[types.UID, writtenCondition]
}

// Run performs steps until it has to wait. It returns the snapshot that includes their writes.
func (a *Actor) Run(ctx context.Context, s state.Snapshot) (state.Snapshot, decide.Result) {
	var done decide.Attempts
	var incomplete *decide.Step
	var errs error
	for {
		next := decide.Next(s, done)
		// Stop if an action is chosen a second time, so that a write without effect cannot cause an endless loop.
		if next.Action == decide.None || done.Tried[next.Action] {
			return s, decide.Result{Attempts: done, Step: ptr.Deref(incomplete, next), Err: errors.Join(errs, next.Err)}
		}

		after, instead, err := a.attempt(ctx, s, next, &done)
		waitsWithoutErrors := instead != nil && errs == nil
		switch {
		case err == nil && after.Freshness == state.Outdated:
			return after, decide.Result{Attempts: done, Step: next, Err: errs}
		case instead == nil && err == nil:
			s = after
		case waitsWithoutErrors && instead.Postponed.IsBrief():
			return s, decide.Result{Attempts: done, Step: *instead}
		default: // Other steps may still be possible. The result reports the first incomplete one.
			incomplete = cmp.Or(incomplete, instead, &next)
			errs = errors.Join(errs, err)
			done.Tried[next.Action] = true
			done.Failed[next.Action] = true
		}
	}
}

// unsafeActions holds the actions that are unsafe to take based on a stale cache. For example, the timers of a
// manager that was frozen fire before its cache shows that a user has extended the window. The start of a drain only
// causes a cordon, which can be undone, so its evictions are confirmed instead.
var unsafeActions = sets.New(decide.DeleteMachine, decide.DeleteChildren, decide.RemoveFinalizer)

// needsConfirmation reports whether the reads must be repeated without the cache before an action. That includes a
// creation after an edit, because the cache can show that killSwitch was unset before it shows an earlier stop.
func needsConfirmation(s state.Snapshot, action decide.Action) bool {
	observed := s.ScheduledMachine.Status.ObservedGeneration
	isEdited := observed != 0 && observed != s.ScheduledMachine.Generation
	createsAfterEdit := action == decide.Create && isEdited
	return unsafeActions.Has(action) || createsAfterEdit
}

// attempt performs one step and records it in done, or first repeats the reads that it depends on. If the step is
// throttled, attempt returns a step that explains the wait.
func (a *Actor) attempt(ctx context.Context, s state.Snapshot, next decide.Step, done *decide.Attempts) (after state.Snapshot, instead *decide.Step, err error) {
	if next.Action == decide.DeleteMachine {
		slot := a.deletionSlot(ctx, s)
		if time.Until(slot) > 0 {
			return s, ptr.To(waitForDeletionSlot(s, slot)), nil
		}
	}
	if needsConfirmation(s, next.Action) && s.Freshness != state.Live {
		// The write of the skips fails if the Machine has changed, so it confirms the Machine.
		if next.Action == decide.DeleteMachine && changesSkips(s, ptr.Deref(done.Drain, closing.DrainReport{})) {
			after, err = a.Observer.ConfirmSchedule(ctx, s)
		} else {
			after, err = a.Observer.Confirm(ctx, s)
		}
		if err == nil && !drainsSameMachine(s, after) {
			done.Drain = nil
		}
		return after, nil, err
	}

	done.Tried[next.Action] = next.Action != decide.Create // Create may repeat, because it creates a different object each time.
	if next.Action == decide.Drain {                       // The limit of the workload cluster applies instead.
		after, err = a.perform(ctx, s, next, done)
		return after, nil, err
	}

	postponed, err := a.Writes.Run(client.ObjectKeyFromObject(s.ScheduledMachine), writeClassOf(s, next.Action), func() (err error) {
		after, err = a.perform(ctx, s, next, done)
		return err
	})
	if postponed != nil {
		return s, ptr.To(postpone(s, next, postponed)), nil
	}
	return after, nil, err
}

// drainsSameMachine reports whether an attempt to drain the Node also counts for a second snapshot. A newer Machine
// could have a Node that the attempt did not find.
func drainsSameMachine(before, after state.Snapshot) bool {
	bothNeedDrain := before.Node.NeedsDrain && after.Node.NeedsDrain
	return bothNeedDrain && before.Machine.ResourceVersion == after.Machine.ResourceVersion
}

// perform sends the requests of one step. It adds what they have found to done.
func (a *Actor) perform(ctx context.Context, s state.Snapshot, next decide.Step, done *decide.Attempts) (state.Snapshot, error) {
	switch next.Action {
	case decide.Create:
		return a.create(ctx, s, done)
	case decide.UpdateMachine:
		return a.updateMachine(ctx, s, done)
	case decide.RecordShutdown:
		return a.recordShutdown(ctx, s, next)
	case decide.StartDrain, decide.StoreDrain:
		return a.storeDrain(ctx, s, next)
	case decide.Drain:
		done.Drain = a.drain(ctx, s)
		return s, nil
	case decide.DeleteMachine:
		return a.deleteMachine(ctx, s, next.DeletionCause, ptr.Deref(done.Drain, closing.DrainReport{}))
	case decide.DeleteChildren:
		return a.deleteChildren(ctx, s)
	default:
		return a.removeFinalizer(ctx, s)
	}
}
