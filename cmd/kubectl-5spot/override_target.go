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
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/preview"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// overrideTarget is a ScheduledMachine, ScheduledPool or SharedSchedule with the objects that determine its state.
type overrideTarget struct {
	client.Object
	ref objectRef
	// bySelector is true if the user selected the object with -l, --all or its Cluster instead of naming it.
	bySelector bool
	// isBeingStopped is true for the stop command, which alone may suggest stopping more.
	isBeingStopped bool
	// override is the object's own ScheduleOverride, and sharedOverride is the one that it inherits from a
	// SharedSchedule. Each may be nil.
	override, sharedOverride *v1alpha1.ScheduleOverride
	paused                   bool
	// compile returns the object's schedule as if it had the given overrides.
	compile func(own, shared *v1alpha1.ScheduleOverride) *schedule.Plan
	// pools holds the pools of a ScheduledPool after [overrideTarget.readPools], unless poolsErr is set.
	pools    []preview.PoolChange
	poolsErr error
	// booked holds the Bookings that an override would affect, after [overrideTarget.readBookings]. If bookedErr is
	// set, it may be incomplete.
	booked    []*v1alpha1.Booking
	bookedErr error

	// The remaining fields are set for a SharedSchedule. members reference it in ref, and importers only in
	// exceptionsFrom. If membersErr is set, these lists may be incomplete.
	members    []overrideTarget
	importers  []objectRef
	membersErr error
}

// planWith returns the object's schedule as if it had the given override, which may be nil.
func (t overrideTarget) planWith(own *v1alpha1.ScheduleOverride) *schedule.Plan {
	return t.compile(own, t.sharedOverride)
}

// hasOwnOverride reports whether the object's own override is in effect.
func (t overrideTarget) hasOwnOverride(now time.Time) bool {
	return t.override != nil && t.override.Spec.Until.After(now) || schedule.Reclaimed(t.override, now)
}

// isShuttingDown reports whether the schedule is off, but Machines of the last window still exist. It uses the status,
// because users who may write overrides often may not read Machines.
func (t overrideTarget) isShuttingDown(now time.Time) bool {
	if t.paused || t.planWith(t.override).At(now).Wants != schedule.Off {
		return false
	}
	switch o := t.Object.(type) {
	case *v1alpha1.ScheduledMachine:
		return o.Status.MachineRef != nil
	case *v1alpha1.ScheduledPool:
		return ptr.Deref(o.Status.InSchedule, false) || slices.Contains([]string{
			v1alpha1.PoolScalingPendingReason, v1alpha1.PoolScalingDownReason, v1alpha1.HostNotDeletedReason,
		}, conditions.GetReason(o, v1alpha1.ReadyCondition))
	}
	return slices.ContainsFunc(t.members, func(m overrideTarget) bool { return !m.hasOwnOverride(now) && m.isShuttingDown(now) })
}

// hasExcess reports whether a pool has Machines above its scheduled size that are not being removed yet.
func (t overrideTarget) hasExcess(now time.Time) bool {
	if sp, ok := t.Object.(*v1alpha1.ScheduledPool); ok {
		reason := conditions.GetReason(sp, v1alpha1.ReadyCondition)
		return reason == v1alpha1.PoolAboveSizeReason || reason == v1alpha1.PoolSettlingReason
	}
	return slices.ContainsFunc(t.members, func(m overrideTarget) bool { return !m.hasOwnOverride(now) && m.hasExcess(now) })
}

func machineTarget(objects inputs.Objects) overrideTarget {
	sm := objects.ScheduledMachine
	return overrideTarget{
		Object: sm, ref: refTo(scheduledMachineKind, sm), override: objects.Override, sharedOverride: objects.SharedOverride,
		paused: objects.Cluster != nil && annotations.IsPaused(objects.Cluster, sm),
		compile: func(own, shared *v1alpha1.ScheduleOverride) *schedule.Plan {
			objects.Override, objects.SharedOverride = own, shared
			plan, _ := objects.Plan()
			return plan
		},
	}
}

func poolTarget(objects inputs.PoolObjects) overrideTarget {
	pool := objects.ScheduledPool
	return overrideTarget{
		Object: pool, ref: refTo(scheduledPoolKind, pool), override: objects.Override, sharedOverride: objects.SharedOverride,
		paused: annotations.HasPaused(pool) || conditions.IsTrue(pool, v1alpha1.PausedCondition),
		compile: func(own, shared *v1alpha1.ScheduleOverride) *schedule.Plan {
			objects.Override, objects.SharedOverride = own, shared
			plan, _ := objects.Plan()
			return plan
		},
	}
}

func sharedTarget(objects inputs.SharedObjects) overrideTarget {
	return overrideTarget{
		Object: objects.SharedSchedule, ref: refTo(sharedScheduleKind, objects.SharedSchedule), override: objects.Override,
		compile: func(own, _ *v1alpha1.ScheduleOverride) *schedule.Plan {
			objects.Override = own
			plan, _ := objects.Plan()
			return plan
		},
	}
}

// findTarget reads an object that has a schedule. If ref has no kind, it reads a ScheduledMachine.
func findTarget(ctx context.Context, management live.Reader, ref objectRef) (overrideTarget, error) {
	switch ref.kind {
	case sharedScheduleKind:
		objects, err := management.SharedInputs(ctx, ref.key(), schedule.Shared{})
		if err != nil {
			return overrideTarget{}, err
		}
		target := sharedTarget(objects)
		target.readMembers(ctx, management.Snapshot(true))
		return target, nil
	case scheduledPoolKind:
		pool, err := management.Get(ctx, ref.kind, ref.key())
		if err != nil {
			return overrideTarget{}, err
		}
		objects, err := management.PoolInputs(ctx, pool.(*v1alpha1.ScheduledPool), schedule.Shared{})
		return poolTarget(objects), err
	}
	objects, err := management.Inputs(ctx, ref.key())
	if err != nil || objects.ScheduledMachine == nil {
		return overrideTarget{}, cmp.Or(err, live.NotFound(scheduledMachineKind.Kind, ref.key()))
	}
	return machineTarget(objects), nil
}

// maxConcurrentReads limits how many members of a SharedSchedule are read in parallel. That matters if
// the user may get ScheduleOverrides or Clusters, but not list them.
const maxConcurrentReads = 10

// readMembers finds the objects that use a SharedSchedule, as far as the user may read them.
func (t *overrideTarget) readMembers(ctx context.Context, management live.Reader) {
	var members []objectRef
	members, t.importers, t.membersErr = findUsers(ctx, management, t.ref.key())
	targets, errs := make([]overrideTarget, len(members)), make([]error, len(members))
	var group errgroup.Group
	group.SetLimit(maxConcurrentReads)
	for i, ref := range members {
		group.Go(func() error {
			targets[i], errs[i] = findTarget(ctx, management, ref)
			return errs[i]
		})
	}
	t.membersErr = cmp.Or(group.Wait(), t.membersErr)
	for i := range targets {
		if errs[i] == nil {
			t.members = append(t.members, targets[i])
		}
	}
}

// findUsers lists the objects that reference a SharedSchedule in ref (members), or only in exceptionsFrom (importers).
// If it returns an error, the lists may be incomplete.
func findUsers(ctx context.Context, management live.Reader, shared client.ObjectKey) (members, importers []objectRef, incomplete error) {
	for _, kind := range scheduleKinds {
		objects, err := management.List(ctx, kind, metav1.NamespaceAll, labels.Everything())
		if apierrors.IsForbidden(err) {
			incomplete = cmp.Or(incomplete, errors.New("you may not list objects in other namespaces"))
			objects, err = management.List(ctx, kind, shared.Namespace, labels.Everything())
		}
		if err != nil && !meta.IsNoMatchError(err) { // Older provider versions have no ScheduledPool CRD.
			incomplete = err
		}
		for _, o := range objects {
			switch spec := inputs.ScheduleOf(o); {
			case spec.Ref != nil && kind != sharedScheduleKind && schedule.ReferenceKey(*spec.Ref, o.GetNamespace()) == shared:
				members = append(members, refTo(kind, o))
			case slices.Contains(schedule.References(spec, o.GetNamespace()), shared):
				importers = append(importers, refTo(kind, o))
			}
		}
	}
	return members, importers, incomplete
}
