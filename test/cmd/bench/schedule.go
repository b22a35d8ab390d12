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
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

// nextTransition measures how long it takes to find the next transition, for simple schedules and for
// schedules whose next transition is far away.
func nextTransition(ctx context.Context, calls int) ([]row, error) {
	now := time.Date(2026, 1, 5, 15, 0, 0, 0, time.UTC)
	office := v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}, Timezone: "America/New_York"}
	holidays, far := office, v1alpha1.Schedule{Timezone: office.Timezone}
	for i := range 200 {
		day := now.AddDate(0, 0, i*3/2).Format(time.DateOnly)
		holidays.Exceptions = append(holidays.Exceptions, v1alpha1.Exception{From: day, To: day, Active: ptr.To(false)})
	}
	for _, day := range []string{"0001-01-01", "9999-06-01"} {
		far.Exceptions = append(far.Exceptions, v1alpha1.Exception{From: day, To: day, Active: ptr.To(true)})
	}
	var took durations
	allocations := 0.0
	specs := []v1alpha1.Schedule{office, holidays, far, environment.AlwaysOpen(), environment.Window(now, now.Add(time.Hour))}
	for i, spec := range specs {
		setActivity("schedule %d of %d", i+1, len(specs))
		s, errs := schedule.NewPlan(schedule.Inputs{Own: spec}, nil)
		if len(errs) > 0 {
			return nil, errs.ToAggregate()
		}
		began := time.Now()
		for range calls {
			s.Next(now)
		}
		took = append(took, time.Since(began)/time.Duration(calls))
		allocations += testing.AllocsPerRun(100, func() { s.Next(now) })
	}
	monthly, err := monthlyTransition(now, holidays, calls)
	if err != nil {
		return nil, err
	}
	largest, err := largestSchedule(now)
	if err != nil {
		return nil, err
	}
	return slices.Concat([]row{
		{"Next transition of the simplest schedule", formatDuration(slices.Min(took)), fmt.Sprintf("Mean of %d calls", calls)},
		{"Next transition of the hardest schedule", formatDuration(slices.Max(took)), fmt.Sprintf("Mean of %d calls", calls)},
		{"Allocations to find the next transition", fmt.Sprintf("%.0f", allocations), fmt.Sprintf("%d schedules", len(specs))},
	}, monthly, largest), ctx.Err()
}

// monthlyTransition measures the slowest of several monthly rules, combined with 30 of the given holidays. A plan
// caches the months that it has computed, so its first call is measured separately.
func monthlyTransition(now time.Time, holidays v1alpha1.Schedule, calls int) ([]row, error) {
	const callsPerPlan = 100
	plans := max(1, calls/callsPerPlan)
	var first, later time.Duration
	for _, repeat := range []v1alpha1.Recurrence{
		{DaysOfMonth: []int32{-1}},
		{Days: []string{"tue"}, NthOfMonth: []int32{2}},
		{BusinessDaysOfMonth: []int32{-1}},
	} {
		spec := v1alpha1.Schedule{
			Timezone: holidays.Timezone, Exceptions: holidays.Exceptions[:30],
			Windows: []v1alpha1.Window{{Repeat: &repeat, Start: "18:00", End: "06:00"}},
		}
		var firstSum, laterSum time.Duration
		for range plans {
			plan, errs := schedule.NewPlan(schedule.Inputs{Own: spec}, nil)
			if len(errs) > 0 {
				return nil, errs.ToAggregate()
			}
			began := time.Now()
			plan.Next(now)
			cached := time.Now()
			for range callsPerPlan {
				plan.Next(now)
			}
			firstSum, laterSum = firstSum+cached.Sub(began), laterSum+time.Since(cached)
		}
		first, later = max(first, firstSum/time.Duration(plans)), max(later, laterSum/time.Duration(plans*callsPerPlan))
	}
	return []row{
		{"Next transition of the hardest monthly rule, first call", formatDuration(first), fmt.Sprintf("Mean of %d calls", plans)},
		{"Next transition of the hardest monthly rule, later calls", formatDuration(later), fmt.Sprintf("Mean of %d calls", plans*callsPerPlan)},
	}, nil
}
