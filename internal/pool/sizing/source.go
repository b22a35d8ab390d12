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

package sizing

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/annotations"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// Source is one schedule of a pool, evaluated at one time. It is a ScheduledPool or the ClusterClass variable.
type Source struct {
	// Name is the name of the ScheduledPool. It is empty for the variable.
	Name  string
	State schedule.State
	// Problem explains why the schedule cannot be evaluated. It is empty for a valid or disabled schedule.
	Problem string
	// Paused is true for any pause of the ScheduledPool, and frozen if that pause also forbids [pause.Upkeep].
	Paused, frozen bool
	// pauseCause describes that pause.
	pauseCause string
	// Inside is nil if the pool hibernates.
	Inside  *Size
	Outside Size
	// OnlyRaises is true if the schedule has no outside size.
	OnlyRaises bool
	// TakeOver is true if the schedule applies even if a tool writes the size.
	TakeOver bool
	shutdown.Policy
	Notices closing.Notices
	// RequestedDrainTimeout is the nodeDrainTimeout of the override that is in effect, or zero.
	RequestedDrainTimeout time.Duration

	// Revision changes whenever the schedule, or a SharedSchedule that it uses, is edited or recreated.
	Revision string
	// versions holds the objects from which Revision is computed. It is empty for the variable.
	versions []objectVersion
	// created is the creation time of the ScheduledPool. It is zero for the variable.
	created time.Time
	// overrides holds the unexpired ScheduleOverrides.
	overrides []seenOverride
	// LearnsLeadTime is true if startEarly is auto and no start has been measured.
	LearnsLeadTime bool

	plan *schedule.Plan
	// regular is the plan without its Bookings, and regularSince and regularUntil are its previous and next transition.
	// They are only set if the schedule has Bookings. isBooked is true if the schedule is active only because of them.
	regular                    *schedule.Plan
	regularSince, regularUntil time.Time
	isBooked                   bool
}

// String names the schedule for messages.
func (s Source) String() string {
	if s.Name == "" {
		return "the " + variables.Schedule + " variable"
	}
	return "ScheduledPool " + s.Name
}

// IsDisabled reports whether the schedule is disabled and therefore does not specify a size.
func (s Source) IsDisabled() bool { return s.State.Reason == v1alpha1.DisabledReason }

func (s Source) isValidAndEnabled() bool { return !s.IsDisabled() && s.Problem == "" }

// IsActive reports whether the schedule asks for its inside size now.
func (s Source) IsActive() bool { return s.State.Wants == schedule.On }

// usesOwnSize reports whether the schedule omits a size, for which the pool's own size stands in.
func (s Source) usesOwnSize() bool { return s.Inside == nil || s.OnlyRaises }

// size returns the size that the schedule specifies now. An omitted size is zero.
func (s Source) size() Size {
	if s.IsActive() {
		return ptr.Deref(s.Inside, Size{})
	}
	return s.Outside
}

// SourceOf evaluates a ScheduledPool that the caller has read and compiled.
func SourceOf(objects inputs.PoolObjects, plan *schedule.Plan, errs field.ErrorList, now time.Time) Source {
	sp := objects.ScheduledPool
	versions := versionsOf(objects)
	s := Source{
		Name:           sp.Name,
		Paused:         annotations.HasPaused(sp),
		frozen:         pause.Forbids(pause.Upkeep, nil, sp),
		pauseCause:     pause.Cause(nil, "ScheduledPool", sp),
		OnlyRaises:     sp.Spec.Outside == v1alpha1.PoolSize{},
		TakeOver:       sp.Spec.TakeOver,
		Policy:         shutdown.ForPool(sp.Spec),
		Notices:        closing.ParseNotices(sp.Spec.ShutdownNotice),
		Revision:       revisionOf(versions),
		versions:       versions,
		created:        sp.CreationTimestamp.Time,
		LearnsLeadTime: sp.Spec.StartEarly == v1alpha1.StartEarlyAuto && len(sp.Status.LastStarts) == 0,
		plan:           plan,
	}

	if sp.Spec.Inside != nil {
		s.Inside = ptr.To(SizeOf(*sp.Spec.Inside))
	}
	if !s.OnlyRaises {
		s.Outside = SizeOf(sp.Spec.Outside)
	}

	for _, o := range []*v1alpha1.ScheduleOverride{objects.Override, objects.SharedOverride} {
		if o != nil && o.Spec.Until.After(now) {
			s.overrides = append(s.overrides, seenOverride{
				ID: codec.Hash(o.Name + o.Annotations[RequestedAnnotation]), Started: o.Spec.State == v1alpha1.OverrideStarted, Until: o.Spec.Until.Unix(),
			})
		}
	}

	s.RequestedDrainTimeout, _ = time.ParseDuration(schedule.OverrideInEffect(now, objects.Override, objects.SharedOverride).NodeDrainTimeout)
	s = s.at(now)
	if len(errs) > 0 && !s.IsDisabled() {
		s.Problem = fmt.Sprintf("%s: %v", s, errs.ToAggregate())
	}
	return s
}

// at evaluates the schedule for another time.
func (s Source) at(t time.Time) Source {
	s.State = s.plan.At(t)
	if s.LacksOnlyExceptions() {
		s.State.Wants = s.wantsWithoutExceptions()
		s.Problem = ""
	}
	if s.State.Wants == schedule.Keep && !s.IsDisabled() {
		s.Problem = fmt.Sprintf("%s: %s", s, s.State.Message)
	}
	if s.regular != nil {
		s.regularSince, _ = s.regular.Previous(t)
		s.regularUntil, _ = s.regular.Next(t)
		s.isBooked = s.IsActive() && !s.regular.Active(t)
	}
	return s
}

// LacksOnlyExceptions reports whether a list of exceptions is missing. The schedule then has a problem only while it would
// specify the smaller of its two sizes.
func (s Source) LacksOnlyExceptions() bool { return s.plan != nil && s.plan.LacksOnlyExceptions() }

// wantsWithoutExceptions returns the state of a schedule whose list of exceptions is missing. The plan applies the inside
// size and withholds the outside size, which is the wrong way round if the inside size is smaller.
func (s Source) wantsWithoutExceptions() schedule.Wants {
	switch {
	case !s.ShrinksInWindow() || schedule.Overridden(s.State.Reason):
		return s.State.Wants
	case s.IsActive():
		return schedule.Keep
	default:
		return schedule.Off
	}
}

// SourceOfVariable evaluates the ClusterClass variable. root names it in errors.
func SourceOfVariable(spec *variables.PoolSchedule, root *field.Path, now time.Time) Source {
	plan, errs := schedule.NewPlan(schedule.Inputs{Own: spec.Schedule, Subject: schedule.ForVariable}, root)
	s := Source{State: plan.At(now), plan: plan, Revision: codec.Hash(codec.Encode(spec))}
	errs = slices.Concat(errs, spec.Validate(root))

	switch {
	case s.IsDisabled(): // It needs no valid sizes.
	case len(errs) > 0:
		s.Problem = errs.ToAggregate().Error()
	default:
		s.Inside = ptr.To(Exactly(*spec.Replicas.Inside))
		s.Outside = Exactly(*spec.Replicas.Outside)
	}
	return s
}
