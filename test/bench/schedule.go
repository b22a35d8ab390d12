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
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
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
	return []row{
		{"Next transition of the simplest schedule", formatDuration(slices.Min(took)), fmt.Sprintf("Mean of %d calls", calls)},
		{"Next transition of the hardest schedule", formatDuration(slices.Max(took)), fmt.Sprintf("Mean of %d calls", calls)},
		{"Allocations to find the next transition", fmt.Sprintf("%.0f", allocations), fmt.Sprintf("%d schedules", len(specs))},
	}, ctx.Err()
}
