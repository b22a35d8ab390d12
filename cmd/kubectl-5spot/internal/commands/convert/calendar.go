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

package convert

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation/field"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

const (
	lastHour = 23
	// maxExceptions is the limit of spec.exceptions in a SharedSchedule.
	maxExceptions = 200
)

// calendar is the spec of a CapitalMarketsSchedule.
type calendar struct {
	Timezone    string       `json:"timezone"`
	Sessions    []session    `json:"sessions"`
	Holidays    []string     `json:"holidays"`
	EarlyCloses []earlyClose `json:"earlyCloses"`
}

// session is active if both the day and the hour match. It therefore never continues past midnight.
type session struct {
	DaysOfWeek []string `json:"daysOfWeek"`
	HoursOfDay []string `json:"hoursOfDay"`
}

type earlyClose struct {
	Date string `json:"date"`
	// CloseHour is the last active hour.
	CloseHour *int `json:"closeHour"`
}

// convertCalendar returns the spec of the SharedSchedule that replaces a CapitalMarketsSchedule.
func (c *converter) convertCalendar(spec map[string]any) (map[string]any, error) {
	var in calendar
	if err := decode(spec, &in); err != nil {
		return nil, fmt.Errorf("spec: %w", err)
	}

	exceptions, errs := c.closures(in)
	out := v1alpha1.Schedule{Timezone: in.Timezone, Exceptions: exceptions, WhenDisabled: v1alpha1.WhenDisabledStop}
	for i, s := range in.Sessions {
		path := field.NewPath("spec", "sessions").Index(i)
		if len(s.DaysOfWeek) == 0 || len(s.HoursOfDay) == 0 {
			c.warnf("removed %s, which is never active because daysOfWeek or hoursOfDay is empty", path)
			continue
		}
		windows, invalid := s.windows(path)
		out.Windows = append(out.Windows, windows...)
		errs = append(errs, invalid...)
	}

	switch {
	case len(errs) > 0:
		return nil, errs.ToAggregate()
	case len(exceptions) > maxExceptions:
		return nil, fmt.Errorf("it has %d holidays and early closes, but a SharedSchedule holds at most %d: "+
			"remove past dates, or move some to another SharedSchedule and import them with exceptionsFrom", len(exceptions), maxExceptions)
	case len(out.Windows) == 0:
		out.Enabled = new(false)
		c.warnf("it has no sessions and is never active, so the result has enabled: false")
	}
	return runtime.DefaultUnstructuredConverter.ToUnstructured(&out)
}

// windows returns one window for each run of consecutive hours in a day of the session.
func (s session) windows(path *field.Path) ([]v1alpha1.Window, field.ErrorList) {
	for _, list := range [][]string{s.DaysOfWeek, s.HoursOfDay} {
		for i := range list {
			list[i] = removeSpaces(list[i])
		}
	}

	plan, errs := schedule.NewPlan(schedule.Inputs{Own: v1alpha1.Schedule{DaysOfWeek: s.DaysOfWeek, HoursOfDay: s.HoursOfDay}}, path)
	// All active days have the same hours, so use the first one in an arbitrary week.
	var windows []v1alpha1.Window
	for day := 1; day <= 7 && len(windows) == 0; day++ {
		midnight := time.Date(2000, time.January, day, 0, 0, 0, 0, time.UTC)
		for _, span := range plan.Spans(midnight, midnight.AddDate(0, 0, 1)) {
			windows = append(windows, v1alpha1.Window{Days: slices.Clone(s.DaysOfWeek), Start: span.From.Format("15:04"), End: span.To.Format("15:04")})
		}
	}
	return windows, errs
}

// closures returns the holidays and early closes of a calendar as exceptions.
func (c *converter) closures(in calendar) (exceptions []v1alpha1.Exception, errs field.ErrorList) {
	closeFrom := func(path *field.Path, date, start string) {
		if _, err := time.Parse(time.DateOnly, date); err != nil {
			errs = append(errs, field.Invalid(path, date, "must be a valid date as YYYY-MM-DD, such as 2026-12-24"))
		}
		exceptions = append(exceptions, v1alpha1.Exception{From: date, To: date, Start: start, Active: new(false)})
	}

	for i, date := range in.Holidays {
		closeFrom(field.NewPath("spec", "holidays").Index(i), date, "")
	}

	seen := sets.New(in.Holidays...)
	for i, early := range in.EarlyCloses {
		switch path, hour := field.NewPath("spec", "earlyCloses").Index(i), early.CloseHour; {
		case hour == nil || *hour < 0 || *hour > lastHour:
			errs = append(errs, field.Invalid(path.Child("closeHour"), hour, "must be the last active hour, from 0 to 23"))
		case seen.Has(early.Date):
			c.warnf("removed %s, which has no effect because a holiday or an earlier entry has the same date", path)
		case *hour < lastHour:
			closeFrom(path.Child("date"), early.Date, fmt.Sprintf("%02d:00", *hour+1))
		}
		seen.Insert(early.Date)
	}
	return exceptions, errs
}
