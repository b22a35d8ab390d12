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

package check

import "context"

// Step is one step of a run. Each step continues from the state in which the previous one ends.
type Step struct {
	Title string
	Run   func(context.Context) error
}

// Steps returns the steps in order. Call CleanUp after them, even if one fails.
func (r *Run) Steps() []Step {
	return []Step{
		{"Open a ScheduledMachine, and wait for its tainted Node", r.openMachine},
		{"Close it, and reopen it during the deletion", r.reopenMachine},
		{"Set killSwitch", r.killMachine},
		{"Hibernate a pool, wake it with a Booking, and cancel the Booking", r.hibernateAndBook},
		{"Wake the pool, stop it before it has a Node, and wake it again", r.interruptStart},
		{"Stop the pool, and expect no remaining Node, Secret or provider object", r.stopPool},
	}
}

func (r *Run) openMachine(ctx context.Context) error {
	if err := r.createScheduledMachine(ctx); err != nil {
		return err
	}
	return r.waitForNode(ctx, scheduledMachineKind)
}

func (r *Run) reopenMachine(ctx context.Context) error {
	// Without the hook, a fast provider would finish the deletion before the window reopens.
	if err := r.holdDeletion(ctx); err != nil {
		return err
	}
	if err := r.changeSpec(ctx, scheduledMachineKind, r.name, fields{"schedule": closedSchedule()}); err != nil {
		return err
	}
	if err := r.wait(ctx, "the deletion of the Machine to begin", scheduledMachineKind, r.noMachineRuns); err != nil {
		return err
	}
	if err := r.changeSpec(ctx, scheduledMachineKind, r.name, fields{"schedule": openSchedule()}); err != nil {
		return err
	}
	if err := r.wait(ctx, "the window to reopen", scheduledMachineKind, r.isTrue(scheduledMachineKind, "ScheduleActive")); err != nil {
		return err
	}
	if err := r.releaseDeletion(ctx); err != nil {
		return err
	}
	return r.waitForNode(ctx, scheduledMachineKind)
}

func (r *Run) killMachine(ctx context.Context) error {
	if err := r.changeSpec(ctx, scheduledMachineKind, r.name, fields{"killSwitch": true}); err != nil {
		return err
	}
	return r.waitForNoNode(ctx, scheduledMachineKind)
}

func (r *Run) hibernateAndBook(ctx context.Context) error {
	if err := r.createMachineDeployment(ctx); err != nil {
		return err
	}
	if err := r.createScheduledPool(ctx); err != nil {
		return err
	}
	if err := r.waitForNode(ctx, scheduledPoolKind); err != nil {
		return err
	}
	if err := r.changeSpec(ctx, scheduledPoolKind, r.name, fields{"schedule": closedSchedule()}); err != nil {
		return err
	}
	if err := r.waitForNoNode(ctx, scheduledPoolKind); err != nil {
		return err
	}
	if err := r.createBooking(ctx); err != nil {
		return err
	}
	if err := r.waitForNode(ctx, scheduledPoolKind); err != nil {
		return err
	}
	if err := r.wait(ctx, "the Booking to be Ready", bookingKind, r.isTrue(bookingKind, "Ready")); err != nil {
		return err
	}
	if err := r.cancelBooking(ctx); err != nil {
		return err
	}
	return r.waitForNoNode(ctx, scheduledPoolKind)
}

func (r *Run) interruptStart(ctx context.Context) error {
	nodesBefore := r.countNodesSeen()
	if err := r.create(ctx, overrideKind, r.overrideName(), r.overrideSpec("Started")); err != nil {
		return err
	}
	if err := r.wait(ctx, "a new Machine", scheduledPoolKind, r.oneMachineExists); err != nil {
		return err
	}
	if err := r.changeOverride(ctx, "Stopped"); err != nil {
		return err
	}
	if err := r.wait(ctx, "the deletion of the Machine to begin", scheduledPoolKind, r.noMachineRuns); err != nil {
		return err
	}
	if r.countNodesSeen() > nodesBefore {
		r.printf("The Node joined before the pool stopped, so this run does not test the deletion of a starting host")
	}
	if err := r.changeOverride(ctx, "Started"); err != nil {
		return err
	}
	return r.waitForNode(ctx, scheduledPoolKind)
}

// stopPool stops the pool, and checks that no Node, Secret or provider object remains. The schedules still exist at
// this point, as they do between two windows.
func (r *Run) stopPool(ctx context.Context) error {
	if err := r.changeOverride(ctx, "Stopped"); err != nil {
		return err
	}
	if err := r.waitForNoNode(ctx, scheduledPoolKind); err != nil {
		return err
	}
	return r.wait(ctx, "the deletion of all Secrets and provider objects", scheduledPoolKind, r.noProviderObjectRemains)
}

func (r *Run) waitForNode(ctx context.Context, schedule kind) error {
	return r.wait(ctx, "a new Node that is Ready and tainted", schedule,
		r.newNodeIsTainted, r.isTrue(schedule, "NodeTainted"), r.isTrue(schedule, "Ready"))
}

func (r *Run) waitForNoNode(ctx context.Context, schedule kind) error {
	return r.wait(ctx, "the deletion of the Machine and its Node", schedule, r.noMachineRemains, r.noNodeRemains)
}
