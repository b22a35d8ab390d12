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
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// largestSchedule measures what one reconcile spends on the largest schedule that the API accepts.
func largestSchedule(now time.Time) ([]row, error) {
	const repetitions = 20
	in := largestInputs()
	var took []time.Duration
	for range 1 + repetitions {
		began := time.Now()
		plan, errs := schedule.NewPlan(in, nil)
		if len(errs) > 0 {
			return nil, errs.ToAggregate()
		}
		if state := plan.At(now); state.Wants != schedule.Off || !state.Until.IsZero() {
			return nil, fmt.Errorf("the largest schedule should never be active: %s", state.Message)
		}
		took = append(took, time.Since(began))
	}
	slices.Sort(took[1:])
	return []row{
		{"Compile and evaluate the largest schedule, first time", formatDuration(took[0]), "One call"},
		{"Compile and evaluate the largest schedule, unchanged", formatDuration(took[1+repetitions/2]), fmt.Sprintf("Median of %d calls", repetitions)},
	}, nil
}

// largestInputs returns a schedule with 50 windows and 2,400 daily exceptions, of which 2,000 are in another time zone.
// It is never active, so the search for a transition covers its whole range.
func largestInputs() schedule.Inputs {
	const maxWindows, maxExceptions, maxImports = 50, 200, 5
	daily := &v1alpha1.Recurrence{Days: []string{"mon-sun"}}
	daysOff := slices.Repeat([]v1alpha1.Exception{{Repeat: daily, Active: new(false)}}, maxExceptions)
	shared := schedule.Shared{}
	share := func(spec v1alpha1.Schedule) v1alpha1.ScheduleReference {
		ref := v1alpha1.ScheduleReference{Name: fmt.Sprint("shared-", len(shared))}
		shared[schedule.ReferenceKey(ref, "")] = &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Name: ref.Name}, Spec: spec}
		return ref
	}
	imports := func() (refs []v1alpha1.ScheduleReference) {
		for range maxImports {
			ref := share(v1alpha1.Schedule{Timezone: "America/New_York", Exceptions: daysOff})
			ref.KeepTimezone = new(true)
			refs = append(refs, ref)
		}
		return refs
	}
	hours := share(v1alpha1.Schedule{
		Timezone: "Europe/London", Exceptions: daysOff, ExceptionsFrom: imports(),
		Windows: slices.Repeat([]v1alpha1.Window{{Repeat: daily, Start: "09:00", End: "18:00"}}, maxWindows),
	})
	return schedule.Inputs{Own: v1alpha1.Schedule{Ref: &hours, Exceptions: daysOff, ExceptionsFrom: imports()}, Shared: shared}
}
