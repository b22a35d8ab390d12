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

// Package inputs reads and validates the objects that determine whether a ScheduledMachine or ScheduledPool is
// active, and builds a [schedule.Plan] from them. Both the manager and the kubectl plugin use it.
package inputs

import (
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/parent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// Objects holds a ScheduledMachine and the other objects that determine whether its Machine should exist.
type Objects struct {
	ScheduledMachine *v1alpha1.ScheduledMachine
	// Cluster is the Cluster named in spec.clusterName, or nil if it does not exist.
	Cluster *clusterv1.Cluster
	// Machine is the Machine that the ScheduledMachine owns, or nil if there is none.
	Machine *clusterv1.Machine
	// Override is the ScheduleOverride of the ScheduledMachine, or nil if there is none.
	Override *v1alpha1.ScheduleOverride
	// Shared holds the SharedSchedules that the schedule references, directly or indirectly.
	Shared schedule.Shared
	// SharedOverride is the ScheduleOverride of the SharedSchedule in spec.schedule.ref, or nil if there is none.
	SharedOverride *v1alpha1.ScheduleOverride
	// Bookings holds the Bookings that apply to the ScheduledMachine.
	Bookings []*v1alpha1.Booking
	// unreadable explains why overrides or SharedSchedules may be missing from these objects. It is usually empty.
	unreadable string
	// unreadableBookings does the same for Bookings.
	unreadableBookings string
}

// Read fetches the Cluster, SharedSchedules, ScheduleOverrides and Bookings of a ScheduledMachine. It leaves the
// Machine field unset, because the caller must first check who owns the Machine.
func Read(ctx context.Context, c client.Reader, sm *v1alpha1.ScheduledMachine) (Objects, error) {
	o := Objects{ScheduledMachine: sm, Shared: schedule.Shared{}}
	var err error
	o.Cluster, err = ReadCluster(ctx, c, sm.Namespace, sm.Spec.ClusterName)
	if err != nil {
		return o, err
	}

	// A kind that is unavailable is no error. Split turns it into a message, which the plan takes into account.
	o.Override, o.SharedOverride, err = readSchedule(ctx, c, sm, o.Shared)
	if err == nil {
		o.Bookings, err = bookings.OfMachine(ctx, c, sm)
		o.unreadableBookings, err = availability.Split(err)
	}

	o.unreadable, err = availability.Split(err)
	return o, err
}

// ReadCluster returns the named Cluster, or nil if it does not exist.
func ReadCluster(ctx context.Context, c client.Reader, namespace, name string) (*clusterv1.Cluster, error) {
	cluster, err := object.Find[clusterv1.Cluster](ctx, c, client.ObjectKey{Namespace: namespace, Name: name})
	if err != nil {
		return nil, fmt.Errorf("reading Cluster %s: %w", name, err)
	}
	return cluster, nil
}

// Follows reports whether an object names a SharedSchedule in spec.schedule.ref.
func Follows(o client.Object, shared client.ObjectKey) bool {
	ref := ScheduleOf(o).Ref
	return ref != nil && schedule.ReferenceKey(*ref, o.GetNamespace()) == shared
}

// ScheduleOf returns the schedule in the spec of a ScheduledMachine, ScheduledPool or SharedSchedule.
func ScheduleOf(o client.Object) v1alpha1.Schedule {
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		return o.Spec.Schedule
	case *v1alpha1.ScheduledPool:
		return o.Spec.Schedule
	case *v1alpha1.SharedSchedule:
		return o.Spec
	default:
		return v1alpha1.Schedule{}
	}
}

// readSchedule adds the SharedSchedules that the target references to known. It returns the target's own
// ScheduleOverride and the one that it inherits from a SharedSchedule.
func readSchedule(ctx context.Context, c client.Reader, target client.Object, known schedule.Shared) (own, inherited *v1alpha1.ScheduleOverride, err error) {
	own, err = ReadOverride(ctx, c, target)
	if err != nil {
		return nil, nil, err
	}
	if err = ReadShared(ctx, c, ScheduleOf(target), target.GetNamespace(), known); err != nil {
		return own, nil, err
	}
	inherited, err = ReadSharedOverride(ctx, c, target, known)
	return own, inherited, err
}

// ReadSharedOverride returns the ScheduleOverride of the SharedSchedule in spec.schedule.ref, or nil if there is
// none.
func ReadSharedOverride(ctx context.Context, c client.Reader, target client.Object, known schedule.Shared) (*v1alpha1.ScheduleOverride, error) {
	ref := ScheduleOf(target).Ref
	if ref == nil {
		return nil, nil
	}

	shared := known[schedule.ReferenceKey(*ref, target.GetNamespace())]
	if shared == nil {
		return nil, nil
	}
	return ReadOverride(ctx, c, shared)
}

// kindAndOverrideSuffix returns the kind of an object that has a schedule, and the name suffix of
// ScheduleOverrides for that kind.
func kindAndOverrideSuffix(target client.Object) (kind, suffix string) {
	switch target.(type) {
	case *v1alpha1.SharedSchedule:
		return "SharedSchedule", v1alpha1.SharedScheduleOverrideSuffix
	case *v1alpha1.ScheduledPool:
		return "ScheduledPool", v1alpha1.ScheduledPoolOverrideSuffix
	default:
		return "ScheduledMachine", v1alpha1.ScheduledMachineOverrideSuffix
	}
}

// OverrideSuffix returns what the name of a ScheduleOverride adds to the name of its target.
func OverrideSuffix(target client.Object) string {
	_, suffix := kindAndOverrideSuffix(target)
	return suffix
}

// OverrideKey returns the namespace and name of the ScheduleOverride for an object that has a schedule.
func OverrideKey(target client.Object) client.ObjectKey {
	return client.ObjectKey{Namespace: target.GetNamespace(), Name: target.GetName() + OverrideSuffix(target)}
}

// ReadOverride returns the ScheduleOverride of an object that has a schedule, or nil if there is none. It
// ignores an override that belongs to a deleted object of the same name, because that override is about to be deleted.
func ReadOverride(ctx context.Context, c client.Reader, target client.Object) (*v1alpha1.ScheduleOverride, error) {
	override, err := object.Find[v1alpha1.ScheduleOverride](ctx, c, OverrideKey(target))
	switch {
	case err != nil:
		return nil, fmt.Errorf("reading ScheduleOverride %s: %w", OverrideKey(target).Name, err)
	case override == nil || IsLeftOver(override, target):
		return nil, nil
	}
	return override, nil
}

// IsLeftOver reports whether an override belongs to a deleted object that had the same name as target.
func IsLeftOver(override *v1alpha1.ScheduleOverride, target client.Object) bool {
	if target.GetUID() == "" { // The kubectl plugin has read the target from a file.
		return false
	}
	kind, _ := kindAndOverrideSuffix(target)
	isPreviousOwner := func(owner metav1.OwnerReference) bool { return owner.Kind == kind && owner.UID != target.GetUID() }
	return slices.ContainsFunc(override.OwnerReferences, isPreviousOwner) || parent.IsOrphan(override, target)
}

// Plan compiles the objects into a [schedule.Plan], which computes when the Machine should exist. It also
// returns all validation errors in the ScheduledMachine's spec.
func (o Objects) Plan() (*schedule.Plan, field.ErrorList) {
	lifecycleErrs := o.validateLifecycleFields()
	machineErrs := o.validateMachineFields()

	// Invalid fields that only describe a new Machine, such as spec.version, do not suspend the schedule.
	// Otherwise the running Machine would not be deleted on time. If the Cluster is missing, the schedule is
	// suspended anyway, so these errors count too, and the reported reason is InvalidSpec instead of
	// ClusterNotFound.
	isInvalidWithoutCluster := len(machineErrs) > 0 && o.Cluster == nil
	invalid := len(lifecycleErrs) > 0 || isInvalidWithoutCluster

	// A missing list of exceptions may be the reason why the Machine runs. MissingExceptions therefore allows a shutdown
	// only if the status shows that a window was open, or that the shutdown has begun.
	plan, errs := schedule.NewPlan(schedule.Inputs{
		Own:                o.ScheduledMachine.Spec.Schedule,
		Subject:            schedule.ForMachine,
		Override:           o.Override,
		Halt:               o.haltState(invalid),
		InvalidMachine:     len(machineErrs) > 0,
		Shared:             o.Shared,
		SharedOverride:     o.SharedOverride,
		Namespace:          o.ScheduledMachine.Namespace,
		Bookings:           o.Bookings,
		UnreadableBookings: o.unreadableBookings,
		Early:              o.earlyStart(),
		MissingExceptions:  exceptionsPolicyFromStatus(o.ScheduledMachine),
	}, field.NewPath("spec", "schedule"))
	return plan, slices.Concat(errs, lifecycleErrs, machineErrs)
}

// haltState returns the desired state of the Machine if something suspends the schedule, such as
// spec.killSwitch or a missing Cluster. Otherwise it returns nil. The cases are in order of precedence.
// A state without Wants means [schedule.Keep]: no Machine is created or deleted.
func (o Objects) haltState(invalid bool) *schedule.State {
	spec := o.ScheduledMachine.Spec
	switch {
	case !o.ScheduledMachine.DeletionTimestamp.IsZero():
		return &schedule.State{Wants: schedule.Gone, Reason: v1alpha1.DeletingReason, Message: "The ScheduledMachine is being deleted"}
	case spec.KillSwitch:
		return &schedule.State{
			Wants:   schedule.Gone,
			Reason:  v1alpha1.KillSwitchReason,
			Message: "spec.killSwitch is true; set it to false to resume the schedule",
		}
	case o.Cluster != nil && !o.Cluster.DeletionTimestamp.IsZero():
		return &schedule.State{
			Wants:   schedule.WithCluster,
			Reason:  v1alpha1.ClusterDeletingReason,
			Message: fmt.Sprintf("Cluster %s is being deleted", spec.ClusterName),
		}
	case invalid:
		return schedule.Invalid()
	case o.Cluster == nil:
		return &schedule.State{Reason: v1alpha1.ClusterNotFoundReason, Message: fmt.Sprintf("There is no Cluster %s in namespace %s: create it, "+
			"or recreate this ScheduledMachine in the Cluster's namespace. To correct spec.clusterName, you must also recreate it", spec.ClusterName, o.ScheduledMachine.Namespace)}
	default: // This is nil, unless the manager cannot read SharedSchedules or ScheduleOverrides.
		return unreadableState(o.unreadable)
	}
}

// unreadableState suspends a schedule whose inputs cannot be read, because one of them may keep a Machine running.
// It returns nil if there is no problem.
func unreadableState(problem string) *schedule.State {
	if problem == "" {
		return nil
	}
	message := problem + ". Until then, the schedule creates and deletes no Machine"
	return &schedule.State{Reason: v1alpha1.ScheduleNotFoundReason, Message: message, Missing: message}
}

// Leaving reports whether the Machine should be deleted, either immediately or after its grace period.
func (o Objects) Leaving(now time.Time) bool {
	plan, _ := o.Plan()
	return plan.At(now).Wants.Leaving()
}
