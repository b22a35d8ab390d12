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

package inputs

import (
	"context"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metav1validation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// PoolObjects holds a ScheduledPool and the other objects that determine when its schedule is active.
type PoolObjects struct {
	ScheduledPool *v1alpha1.ScheduledPool
	// Override is the ScheduleOverride of the ScheduledPool, or nil if there is none.
	Override *v1alpha1.ScheduleOverride
	// Shared holds the SharedSchedules that the schedule references, directly or indirectly.
	Shared schedule.Shared
	// SharedOverride is the ScheduleOverride of the SharedSchedule in spec.schedule.ref, or nil if there is none.
	SharedOverride *v1alpha1.ScheduleOverride
	// ClusterBookings holds Bookings from files, for a preview without a cluster. [PoolObjects.Plan] does not use them.
	ClusterBookings []*v1alpha1.Booking
	// unreadable explains why overrides or SharedSchedules may be missing from these objects. It is usually empty.
	unreadable string
}

// ReadPool fetches the SharedSchedules and ScheduleOverrides of a ScheduledPool.
func ReadPool(ctx context.Context, c client.Reader, sp *v1alpha1.ScheduledPool) (PoolObjects, error) {
	o := PoolObjects{ScheduledPool: sp, Shared: schedule.Shared{}}
	var err error
	o.Override, o.SharedOverride, err = readSchedule(ctx, c, sp, o.Shared)
	o.unreadable, err = availability.Split(err)
	return o, err
}

// Plan compiles the objects into a [schedule.Plan]. The state On selects spec.inside, Off selects
// spec.outside, and Keep leaves the pools unchanged. Plan also returns all validation errors in the spec. If
// there are any, the state is Keep.
func (o PoolObjects) Plan() (*schedule.Plan, field.ErrorList) {
	sp := o.ScheduledPool
	in := schedule.Inputs{
		Own: sp.Spec.Schedule, Namespace: sp.Namespace, Override: o.Override, Shared: o.Shared, SharedOverride: o.SharedOverride,
		Early: EarlyStart(sp.Spec.StartEarly, sp.Status.LastStarts), Halt: unreadableState(o.unreadable), Subject: schedule.ForPool,
		MissingExceptions: schedule.TrackWindows,
	}

	specErrs := validatePool(sp.Spec)
	if len(specErrs) > 0 {
		in.Halt = schedule.Invalid()
	}

	plan, errs := schedule.NewPlan(in, field.NewPath("spec", "schedule"))
	return plan, slices.Concat(errs, specErrs)
}

// validatePool repeats the admission checks on which the choice of pools and sizes depends, in case the
// installed CRD is outdated. It also checks the syntax of the selector, which the CRD cannot.
func validatePool(spec v1alpha1.ScheduledPoolSpec) field.ErrorList {
	root := field.NewPath("spec")
	return slices.Concat(
		validatePoolTarget(root, spec),
		validatePoolName(root.Child("machineDeployment"), spec.MachineDeployment),
		validatePoolName(root.Child("machinePool"), spec.MachinePool),
		validatePoolSize(root.Child("inside"), spec.Inside),
		validateOutside(root.Child("outside"), spec),
		validateDuration(root.Child("gracefulShutdownTimeout"), spec.GracefulShutdownTimeout),
		validateDuration(root.Child("nodeDrainTimeout"), spec.NodeDrainTimeout),
		validateEarly(root.Child("startEarly"), spec.StartEarly),
	)
}

func validatePoolTarget(root *field.Path, spec v1alpha1.ScheduledPoolSpec) field.ErrorList {
	if spec.ClusterSelector != nil {
		return validateClusterSelection(root, spec)
	}

	errs := validateSelector(root.Child("selector"), spec.Selector)
	if spec.PoolSelector != nil {
		errs = append(errs, field.Forbidden(root.Child("poolSelector"), "requires clusterSelector: without it, use selector"))
	}

	targets := 0
	for _, isSet := range []bool{spec.MachineDeployment != "", spec.MachinePool != "", spec.Selector != nil} {
		if isSet {
			targets++
		}
	}

	if targets != 1 {
		errs = append(errs, field.Invalid(root.Child("machineDeployment"), spec.MachineDeployment, "set exactly one of machineDeployment, machinePool and selector, or set clusterSelector"))
	}
	if spec.ClusterName == "" && IsEmptySelector(spec.Selector) {
		errs = append(errs, field.Required(root.Child("clusterName"), "set clusterName to the Cluster of the pool; it can be omitted only with a selector that is not empty"))
	}
	return errs
}

// validateClusterSelection checks a spec with a clusterSelector.
func validateClusterSelection(root *field.Path, spec v1alpha1.ScheduledPoolSpec) field.ErrorList {
	path := root.Child("clusterSelector")
	errs := slices.Concat(validateSelector(path, spec.ClusterSelector), validateSelector(root.Child("poolSelector"), spec.PoolSelector))
	if IsEmptySelector(spec.ClusterSelector) {
		errs = append(errs, field.Required(path, "must not be empty: select the Clusters by a label, such as matchLabels: {environment: dev}"))
	}
	if spec.ClusterName != "" || spec.MachineDeployment != "" || spec.MachinePool != "" || spec.Selector != nil {
		errs = append(errs, field.Forbidden(path, "cannot be combined with clusterName, machineDeployment, machinePool or selector: "+
			"use poolSelector to choose among the pools of the selected Clusters"))
	}
	return errs
}

// IsEmptySelector reports whether a selector is nil or has no requirement.
func IsEmptySelector(selector *metav1.LabelSelector) bool {
	return selector == nil || len(selector.MatchLabels)+len(selector.MatchExpressions) == 0
}

func validateSelector(path *field.Path, selector *metav1.LabelSelector) field.ErrorList {
	errs := metav1validation.ValidateLabelSelector(selector, metav1validation.LabelSelectorValidationOptions{}, path)
	// The labels are a map. Sort their errors so that the condition message is the same in every reconcile.
	slices.SortFunc(errs, func(a, b *field.Error) int { return strings.Compare(a.Error(), b.Error()) })
	return errs
}

// validatePoolName rejects a name such as md/gpu. The plugin prints pools in that form, but no pool has such a name.
func validatePoolName(path *field.Path, name string) field.ErrorList {
	if strings.Contains(name, "/") {
		return field.ErrorList{field.Invalid(path, name, "must be only the name of the pool, such as gpu instead of md/gpu")}
	}
	return nil
}

func validateOutside(path *field.Path, spec v1alpha1.ScheduledPoolSpec) field.ErrorList {
	if spec.Outside != (v1alpha1.PoolSize{}) {
		return validatePoolSize(path, &spec.Outside)
	}
	if spec.Inside == nil {
		return field.ErrorList{field.Required(path, "set outside, inside, or both")}
	}
	return nil
}

func validatePoolSize(path *field.Path, size *v1alpha1.PoolSize) field.ErrorList {
	switch {
	case size == nil:
	case (size.Min == nil) != (size.Max == nil) || (size.Replicas == nil) == (size.Min == nil):
		return field.ErrorList{field.Invalid(path, field.OmitValueType{}, "set either replicas, or both min and max")}
	case ptr.Deref(size.Replicas, 0) < 0:
		return field.ErrorList{field.Invalid(path.Child("replicas"), *size.Replicas, "must be 0 or more")}
	case ptr.Deref(size.Min, 0) < 0:
		return field.ErrorList{field.Invalid(path.Child("min"), *size.Min, "must be 0 or more")}
	case ptr.Deref(size.Max, 0) < ptr.Deref(size.Min, 0):
		return field.ErrorList{field.Invalid(path.Child("max"), *size.Max, "must not be less than min")}
	}
	return nil
}

// HasInvalidSelector reports whether one of the selectors of a ScheduledPool is invalid.
func HasInvalidSelector(sp *v1alpha1.ScheduledPool) bool {
	for _, selector := range []*metav1.LabelSelector{sp.Spec.Selector, sp.Spec.ClusterSelector, sp.Spec.PoolSelector} {
		if _, err := metav1.LabelSelectorAsSelector(selector); err != nil {
			return true
		}
	}
	return sp.Spec.ClusterSelector != nil && IsEmptySelector(sp.Spec.ClusterSelector)
}
