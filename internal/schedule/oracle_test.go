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
	"cmp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// oracle evaluates a schedule by brute force, and shares no code with the implementation. It reads the local time for each minute or
// second, and compares it with the text of the spec.
type oracle struct {
	zone *time.Location
	// forced holds the applicable exceptions, in order of precedence.
	forced []v1alpha1.Exception
	// windows, days and hours come from the effective spec. Both a day and an hour must match.
	windows []v1alpha1.Window
	days    [7]bool
	hours   [24]bool
	// kept is the reason why the schedule is not evaluated, such as a missing SharedSchedule, or empty.
	kept string
	// overrides are in order of precedence. They apply from since, or always if that is zero.
	overrides []v1alpha1.ScheduleOverrideSpec
	since     time.Time
	// early is the startEarly duration. ahead caches the last search for an upcoming start.
	early time.Duration
	ahead struct {
		from, to time.Time // The schedule is inactive in this range.
		opens    bool      // It becomes active at the end of the range.
	}
	// seen caches the verdict for each local minute, or for each day if the schedule has only whole-day exceptions.
	seen   map[reading]verdict
	byDays bool
	// dates caches the rules that apply to each date.
	dates map[time.Time]*dateRules
	// last caches the most recent verdict.
	last struct {
		reading
		verdict
	}
}

type reading struct {
	year         int
	month        time.Month
	day          int
	hour, minute int
}

type verdict struct {
	active bool
	reason string
}

func newOracle(t testing.TB, in Inputs) *oracle {
	t.Helper()
	o := &oracle{since: in.Since, early: in.Early, seen: map[reading]verdict{}, byDays: true, dates: map[time.Time]*dateRules{}}
	for _, override := range []*v1alpha1.ScheduleOverride{in.Override, in.SharedOverride} {
		if override != nil {
			o.overrides = append(o.overrides, override.Spec)
		}
	}
	find := func(ref v1alpha1.ScheduleReference, namespace string) v1alpha1.Schedule {
		shared := in.Shared[types.NamespacedName{Namespace: cmp.Or(ref.Namespace, namespace), Name: ref.Name}]
		if shared == nil {
			o.kept = cmp.Or(o.kept, "ScheduleNotFound")
			return v1alpha1.Schedule{}
		}
		return shared.Spec
	}
	force := func(exceptions []v1alpha1.Exception) {
		for _, e := range slices.Backward(exceptions) {
			if e.End == "23:59" {
				e.End = "24:00"
			}
			o.forced = append(o.forced, e)
			o.byDays = o.byDays && e.Start+e.End == ""
		}
	}
	add := func(spec v1alpha1.Schedule, namespace string) {
		force(spec.Exceptions)
		for _, ref := range slices.Backward(spec.ExceptionsFrom) {
			force(find(ref, namespace).Exceptions)
		}
	}
	add(in.Own, in.Namespace)
	spec := in.Own
	if ref := in.Own.Ref; ref != nil {
		spec = find(*ref, in.Namespace)
		add(spec, cmp.Or(ref.Namespace, in.Namespace))
		if spec.Enabled != nil && !*spec.Enabled {
			o.kept = "Disabled"
		}
	}
	o.byDays = o.byDays && len(spec.Windows)+len(spec.DaysOfWeek) == 0
	o.windows = slices.Clone(spec.Windows)
	for i, w := range o.windows {
		end, _ := time.Parse("15:04", w.End)
		later := end.Add(time.Minute).Format("15:04")
		if w.Start != w.End && (later == "00:00" || slices.ContainsFunc(spec.Windows, func(next v1alpha1.Window) bool { return next.Start == later })) {
			o.windows[i].End = later
		}
	}
	o.days, o.hours = named(spec.DaysOfWeek), numbered(spec.HoursOfDay)
	var err error
	if o.zone, err = timezone.Load(spec.Timezone); err != nil {
		t.Fatal(err)
	}
	return o
}

func (o *oracle) active(t time.Time) bool { return o.verdict(t).active }

func (o *oracle) verdict(t time.Time) verdict {
	if o.kept == "Disabled" {
		return verdict{false, o.kept}
	}
	for _, override := range o.overrides {
		if (o.since.IsZero() || !t.Before(o.since)) && t.Before(override.Until.Time) {
			if override.State == "Started" {
				return verdict{true, "OverriddenOn"}
			}
			return verdict{false, "OverriddenOff"}
		}
	}
	if o.kept != "" { // Only overrides apply while a SharedSchedule is missing.
		return verdict{false, o.kept}
	}
	if v := o.read(t); v.active || !o.opensSoon(t) {
		return v
	}
	return verdict{true, "StartingEarly"}
}

// opensSoon reports whether the schedule becomes active within startEarly. It resumes its previous search.
func (o *oracle) opensSoon(t time.Time) bool {
	a, until := &o.ahead, t.Add(o.early)
	if t.Before(a.from) || !t.Before(a.to) {
		a.from, a.to, a.opens = t, t, false
	}
	if !a.opens && a.to.Before(until) {
		o.instants(a.to, until, o.hasSeconds, func(instant time.Time) bool {
			a.to, a.opens = instant, o.read(instant).active
			return !a.opens
		})
		if !a.opens {
			a.to = until
		}
	}
	return a.opens && !a.to.After(until)
}

// read returns the verdict for the local time of t, without overrides or startEarly.
func (o *oracle) read(t time.Time) verdict {
	local := t.In(o.zone)
	var r reading
	r.year, r.month, r.day = local.Date()
	if !o.byDays {
		r.hour, r.minute, _ = local.Clock()
	}
	if o.last.reading == r {
		return o.last.verdict
	}
	v, ok := o.seen[r]
	if !ok {
		v = o.judge(r)
		o.seen[r] = v
	}
	o.last.reading, o.last.verdict = r, v
	return v
}

func (o *oracle) judge(r reading) verdict {
	date := time.Date(r.year, r.month, r.day, 0, 0, 0, 0, time.UTC)
	clock := time.Date(0, 1, 1, r.hour, r.minute, 0, 0, time.UTC).Format("15:04")
	today, yesterday := o.rulesOn(date), o.rulesOn(date.AddDate(0, 0, -1))
	// startDay returns the day on which a daily period would have to start in order to contain the time.
	startDay := func(start, end string) *dateRules {
		switch {
		case start <= clock && (clock < end || end <= start):
			return today
		case end <= start && clock < end:
			return yesterday
		}
		return &dateRules{}
	}
	open, skipped, protected := o.days[date.Weekday()] && o.hours[r.hour], false, false
	for i, w := range o.windows {
		switch day := startDay(w.Start, w.End); {
		case !day.windows[i]:
		case w.OnDayOff == "Skip" && day.off:
			skipped = true
		default:
			open, protected = true, protected || w.OnDayOff == "Skip"
		}
	}
	for i, e := range o.forced {
		start, end := cmp.Or(e.Start, "00:00"), cmp.Or(e.End, "24:00")
		covers := today.exceptions[i] && (today.date != e.From || start <= clock) && (today.date != cmp.Or(e.To, e.From) || clock < end)
		if e.Repeat != nil {
			covers = startDay(start, end).exceptions[i]
		}
		switch {
		case covers && *e.Active:
			return verdict{true, "ForcedOnByException"}
		case covers && (!protected || e.Start+e.End != ""):
			return verdict{false, "ForcedOffByException"}
		}
	}
	switch {
	case open:
		return verdict{true, "InWindow"}
	case skipped:
		return verdict{false, "ForcedOffByException"}
	}
	return verdict{false, "OutOfWindow"}
}

// named returns the weekdays that the lists contain, Sunday first. It walks each range day by day.
func named(lists []string) (days [7]bool) {
	week := []string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"}
	for _, list := range lists {
		for part := range strings.SplitSeq(list, ",") {
			first, last, isRange := strings.Cut(part, "-")
			i := slices.Index(week, first)
			for days[i] = true; isRange && week[i] != last; days[i] = true {
				i = (i + 1) % 7
			}
		}
	}
	return days
}

// numbered returns the hours that the lists contain.
func numbered(lists []string) (hours [24]bool) {
	for _, list := range lists {
		for part := range strings.SplitSeq(list, ",") {
			first, last, isRange := strings.Cut(part, "-")
			from, _ := strconv.Atoi(first)
			to, _ := strconv.Atoi(last)
			for hour := range hours {
				hours[hour] = hours[hour] || !isRange && from == hour ||
					isRange && from <= to && from <= hour && hour <= to ||
					isRange && from > to && (hour >= from || hour <= to)
			}
		}
	}
	return hours
}

// instants calls yield for each time in (from, to] at which the state can change, until yield returns false. These are
// the whole minutes, and every second of a minute for which secondsMatter is true.
func (o *oracle) instants(from, to time.Time, secondsMatter func(minute int64) bool, yield func(time.Time) bool) {
	first, last := from.Unix()+1, to.Unix()
	for minute := minuteOf(first); minute <= last; minute += 60 {
		end := minute + 1
		if secondsMatter(minute) {
			end = minute + 60
		}
		for second := max(minute, first); second < end && second <= last; second++ {
			if !yield(time.Unix(second, 0)) {
				return
			}
		}
	}
}

// minuteOf rounds a Unix time down to a whole minute, even before 1970.
func minuteOf(second int64) int64 {
	return second - (second%60+60)%60
}

// hasSeconds reports whether the zone's offset has a seconds part during the given minute.
func (o *oracle) hasSeconds(minute int64) bool {
	for _, s := range []int64{minute, minute + 59} {
		if _, offset := time.Unix(s, 0).In(o.zone).Zone(); offset%60 != 0 {
			return true
		}
	}
	return false
}

// secondsMatter reports whether the state can change within the minute, because of an override or an offset with seconds.
func (o *oracle) secondsMatter(minute int64) bool {
	for _, override := range o.overrides {
		if minuteOf(o.since.Unix()) == minute || minuteOf(override.Until.Unix()) == minute {
			return true
		}
	}
	early := int64(o.early / time.Second)
	return early%60 != 0 || o.hasSeconds(minute) || o.hasSeconds(minute+early)
}

// next returns the first transition in (t, until].
func (o *oracle) next(t, until time.Time) (change time.Time, found bool) {
	now := o.active(t)
	o.instants(t, until, o.secondsMatter, func(instant time.Time) bool {
		if o.active(instant) != now {
			change, found = instant, true
		}
		return !found
	})
	return change, found
}

// previous returns the last transition in (since, t].
func (o *oracle) previous(t, since time.Time) (change time.Time, found bool) {
	before := o.active(since)
	o.instants(since, t, o.secondsMatter, func(instant time.Time) bool {
		if now := o.active(instant); now != before {
			before, change, found = now, instant, true
		}
		return true
	})
	return change, found
}

// edges returns the first start and the first stop in (t, until].
func (o *oracle) edges(t, until time.Time) (activation, cleanup time.Time) {
	before := o.active(t)
	o.instants(t, until, o.secondsMatter, func(instant time.Time) bool {
		if now := o.active(instant); now != before {
			before = now
			if now {
				activation = instant
			} else {
				cleanup = instant
			}
		}
		return activation.IsZero() || cleanup.IsZero()
	})
	return activation, cleanup
}
