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

package scheduledmachine

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestResultRequeuesAtTheEarliestDeadline(t *testing.T) {
	for _, row := range []struct {
		name string
		at   evaluation
		due  time.Time // of the step
		want time.Duration
	}{
		{"no deadline", evaluation{}, time.Time{}, 0},
		{"the earlier transition", evaluation{nextActivation: noon.Add(time.Hour), nextCleanup: noon.Add(time.Minute)}, time.Time{}, time.Minute},
		{"the end of the grace period", evaluation{nextActivation: noon.Add(time.Hour)}, noon.Add(time.Second), time.Second},
		{"a deadline that is due now", evaluation{now: noon, nextCleanup: noon}, time.Time{}, time.Millisecond},
		{"a deadline that passed during the reconcile", evaluation{now: noon.Add(-time.Second), nextCleanup: noon}, time.Time{}, 2 * time.Millisecond},
	} {
		t.Run(row.name, func(t *testing.T) {
			s := &statusBuilder{observed: observed{sm: &v1alpha1.ScheduledMachine{}, evaluation: row.at}, next: step{requeueAt: row.due}}
			NewWithT(t).Expect(s.result(noon).RequeueAfter).To(Equal(row.want))
		})
	}
}

func TestDelayedStatusHasLowPriorityUnlessATransitionIsImminent(t *testing.T) {
	for untilCleanup, want := range map[time.Duration]int{time.Hour: handler.LowPriority, time.Second: defaultPriority} {
		o := newObserved(schedule.On, running)
		o.nextCleanup = noon.Add(untilCleanup)
		NewWithT(t).Expect(o.resultForStatus(time.Second).Priority).To(HaveValue(Equal(want)))
	}
}
