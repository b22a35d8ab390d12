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

package scheduledmachine

import (
	"cmp"
	"context"
	"errors"
	"time"

	"k8s.io/utils/ptr"
)

// act performs the steps that decide returns, until it has to wait. It returns the updated state and the step to
// report: the first one that could not be completed, or else the last one.
func (r *Reconciler) act(ctx context.Context, o observed) (observed, step, error) {
	var incomplete *step
	var errs error
	for {
		next := decide(o)
		// Stop if an action is chosen a second time, so that a write without effect cannot cause an endless loop.
		if next.action == actionNone || o.attempted.has(next.action) {
			return o, ptr.Deref(incomplete, next), errors.Join(errs, next.err)
		}
		after, instead, err := r.attempt(ctx, o, next)
		switch {
		case err == nil && after.awaitingCache:
			return after, next, errs
		case instead == nil && err == nil:
			o = after
		case instead != nil && instead.postponed.IsBrief() && errs == nil:
			return o, *instead, nil
		default:
			incomplete, errs = cmp.Or(incomplete, instead, &next), errors.Join(errs, err)
			o.attempted.add(next.action)
			o.failed.add(next.action)
		}
	}
}

// attempt performs one step, or first repeats the reads that it depends on. If the step is throttled, attempt
// returns a step that explains the wait.
func (r *Reconciler) attempt(ctx context.Context, o observed, next step) (_ observed, instead *step, err error) {
	if next.action == actionDeleteMachine {
		if slot := r.deletionSlot(ctx, o); time.Until(slot) > 0 {
			return o, ptr.To(waitForDeletionSlot(o, slot)), nil
		}
	}
	if next.action.needsConfirmation() && !o.live {
		o, err = r.confirm(ctx, o)
		return o, nil, err
	}
	if next.action != actionCreate { // actionCreate may repeat, because it creates a different object each time.
		o.attempted.add(next.action)
	}
	after, postponed, err := r.runLimitedStep(ctx, o, next)
	if postponed != nil {
		return o, ptr.To(postpone(o, next, postponed)), nil
	}
	return after, nil, err
}

// runStep performs the action of one step and returns the updated observed state.
func (r *Reconciler) runStep(ctx context.Context, o observed, next step) (observed, error) {
	switch next.action {
	case actionCreate:
		isFirstMachine := o.machine == nil && o.sm.Status.LastScheduledTime == nil && !o.adoptsRestoredHost()
		if r.DeletePredecessorNodes != nil && isFirstMachine && o.children.Bootstrap == nil {
			if err := r.DeletePredecessorNodes(ctx, o.sm); err != nil {
				return o, err
			}
		}
		return r.createIfHostIsFree(ctx, o)
	case actionUpdateMachine:
		return r.updateMachine(ctx, o)
	case actionRecordShutdown:
		return r.recordShutdown(ctx, o, next)
	case actionStartDrain:
		return r.startDrain(ctx, o, next.deletionCause)
	case actionDrain:
		return r.attemptDrain(ctx, o), nil
	case actionStoreDrain:
		return r.storeDrain(ctx, o, o.drainAfterAttempt())
	case actionUncordon:
		return r.uncordon(ctx, o), nil
	case actionDeleteMachine:
		return r.deleteMachine(ctx, o, next.deletionCause)
	case actionDeleteChildren:
		return r.deleteChildren(ctx, o)
	default:
		return r.removeFinalizer(ctx, o)
	}
}
