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

package schedule

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// override is a ScheduleOverride that takes precedence over the schedule during [from, to), in Unix seconds.
type override struct {
	v1alpha1.ScheduleOverrideSpec
	from, to int64
	// sharedName names the SharedSchedule from which the override is inherited. It is empty for the object's own
	// override.
	sharedName string
}

// newOverrides returns the overrides of the inputs in order of precedence. It ignores an override with an unknown
// state, which a later release may have written.
func newOverrides(in Inputs, shared string) (overrides []override) {
	from := -forever
	if !in.Since.IsZero() {
		from = in.Since.Unix()
	}

	add := func(o *v1alpha1.ScheduleOverride, sharedName string) {
		if o == nil {
			return
		}
		if state := o.Spec.State; state == v1alpha1.OverrideStarted || state == v1alpha1.OverrideStopped || (state == v1alpha1.OverrideReclaimed && o == in.Override) {
			overrides = append(overrides, override{ScheduleOverrideSpec: o.Spec, from: from, to: overrideEnd(o.Spec), sharedName: sharedName})
		}
	}

	add(in.Override, "")
	add(in.SharedOverride, shared)
	return overrides
}

// WithOverridesSince returns a copy of the plan with another value of [Inputs.Since].
func (p *Plan) WithOverridesSince(t time.Time) *Plan {
	changed := *p
	changed.overrides = slices.Clone(p.overrides)
	for i := range changed.overrides {
		changed.overrides[i].from = t.Unix()
	}
	changed.booked = mergeBookings(p.Bookings(), t)
	return &changed
}

// overrideEnd returns the Unix time at which an override expires. Only a reclaim can last forever.
func overrideEnd(spec v1alpha1.ScheduleOverrideSpec) int64 {
	if spec.State == v1alpha1.OverrideReclaimed && spec.Until.IsZero() {
		return forever
	}
	return spec.Until.Unix()
}

// Reclaimed reports whether an override, which may be nil, has the state Reclaimed and is in effect at t.
func Reclaimed(o *v1alpha1.ScheduleOverride, t time.Time) bool {
	return o != nil && o.Spec.State == v1alpha1.OverrideReclaimed && t.Unix() < overrideEnd(o.Spec)
}

// reclaimedState returns the desired state while the host is reclaimed.
func (p *Plan) reclaimedState() State {
	spec, message := p.reclaim.Spec, "The host was reclaimed"
	if !spec.Until.IsZero() {
		message += " until " + p.When(spec.Until.Time)
	}
	if spec.Reason != "" {
		message += fmt.Sprintf(" (%q)", spec.Reason)
	}
	name := strings.TrimSuffix(p.reclaim.Name, v1alpha1.ScheduledMachineOverrideSuffix)
	return State{Wants: Gone, Reason: v1alpha1.ReclaimedReason,
		Message: fmt.Sprintf("%s. To return it to its schedule, run: kubectl 5spot resume %s -n %s", message, name, p.reclaim.Namespace)}
}

// overrideAt returns the override that is in effect at the given Unix time, or nil if there is none.
func (p *Plan) overrideAt(unix int64) *override {
	for i := range p.overrides {
		if o := &p.overrides[i]; o.from <= unix && unix < o.to {
			return o
		}
	}
	return nil
}

// rule returns the condition reason and a description of the override, including who requested it and why.
// It omits the override's expiry time if that equals state.Until, which the condition message already
// contains.
func (o *override) rule(state State, zone *time.Location) (reason, rule string) {
	reason, rule = v1alpha1.OverriddenOffReason, "stopped"
	if state.Wants == On {
		reason, rule = v1alpha1.OverriddenOnReason, "started"
	}
	if o.By != "" {
		rule += " by " + o.By
	}
	if !o.Until.Truncate(time.Second).Equal(state.Until) {
		rule += " until " + timezone.Format(o.Until.In(zone))
	}
	if o.Reason != "" {
		rule += fmt.Sprintf(", %q", o.Reason)
	}
	return reason, rule + sharedScheduleSuffix(o.sharedName)
}

// active reports whether the schedule is active at the given Unix time. An override takes precedence over the
// schedule and startEarly.
func (p *Plan) active(unix int64) bool {
	if o := p.overrideAt(unix); o != nil {
		return o.State == v1alpha1.OverrideStarted
	}
	return p.activeWithEarlyStart(unix)
}

// nextTransition returns the first second after the given Unix time at which the schedule becomes active or
// inactive, or the constant forever if there is none. The start or end of an override is a transition only if
// it changes the state.
func (p *Plan) nextTransition(unix int64) int64 {
	for active := p.active(unix); unix <= lastUnix; {
		next := forever
		if p.overrideAt(unix) == nil {
			next = p.nextTransitionWithEarlyStart(unix)
		}
		for _, o := range p.overrides {
			for _, boundary := range []int64{o.from, o.to} {
				if boundary > unix {
					next = min(next, boundary)
				}
			}
		}
		if unix = next; unix <= lastUnix && p.active(unix) != active {
			return unix
		}
	}
	return forever
}

// previousTransition returns the last second at or before the given Unix time at which the schedule became
// active or inactive, or -forever if there is none.
func (p *Plan) previousTransition(unix int64) int64 {
	for active := p.active(unix); unix >= firstUnix; unix-- {
		since := -forever
		if p.overrideAt(unix) == nil {
			since = p.previousTransitionWithEarlyStart(unix)
		}
		for _, o := range p.overrides {
			for _, boundary := range []int64{o.from, o.to} {
				if boundary <= unix {
					since = max(since, boundary)
				}
			}
		}
		if unix = since; unix >= firstUnix && p.active(unix-1) != active {
			return unix
		}
	}
	return -forever
}

// ActiveOverride describes the first of the overrides that is in effect at t, or returns nil. They may be nil.
func ActiveOverride(t time.Time, byPrecedence ...*v1alpha1.ScheduleOverride) *v1alpha1.ActiveOverride {
	spec := OverrideInEffect(t, byPrecedence...)
	if spec.State == "" {
		return nil
	}
	return &v1alpha1.ActiveOverride{State: spec.State, Until: storable(spec.Until), By: spec.By, Reason: spec.Reason}
}

// OverrideInEffect is like [ActiveOverride], but returns the whole spec, or the zero value.
func OverrideInEffect(t time.Time, byPrecedence ...*v1alpha1.ScheduleOverride) v1alpha1.ScheduleOverrideSpec {
	for _, o := range byPrecedence {
		if o != nil && (o.Spec.Until.After(t) || Reclaimed(o, t)) {
			return o.Spec
		}
	}
	return v1alpha1.ScheduleOverrideSpec{}
}

// storable returns the nearest time that a status can hold. 9999-12-31T23:59:59-05:00 is in the year 10000 in UTC, which
// the API server would reject together with the whole status.
func storable(t metav1.Time) metav1.Time {
	nearest := min(max(t.Unix(), firstUnix), lastUnix)
	if nearest == t.Unix() {
		return t
	}
	return metav1.Unix(nearest, 0)
}
