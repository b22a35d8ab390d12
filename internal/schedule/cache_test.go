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
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var daysOffKey = types.NamespacedName{Namespace: "platform", Name: "days-off"}

// expensiveInputs returns a reference to office hours that import enough recurring exceptions to be cached.
func expensiveInputs() Inputs {
	office := daysAndHours("mon-fri", "9-17")
	office.ExceptionsFrom = refs("", daysOffKey.Name)
	mondayOff := []v1alpha1.Exception{{Repeat: &v1alpha1.Recurrence{Days: list("mon")}, Active: new(false)}}
	return Inputs{
		Namespace: "team", Own: v1alpha1.Schedule{Ref: &refs("platform", "office")[0]},
		Shared: shared("platform", map[string]v1alpha1.Schedule{"office": office, daysOffKey.Name: {Exceptions: slices.Repeat(mondayOff, minRulesToCache)}}),
	}
}

func TestNewPlanReusesCalendarOnlyForEqualSchedules(t *testing.T) {
	monday := at(t, "2026-01-05T15:00:00Z")
	for _, row := range []struct {
		name   string
		edit   func(*Inputs)
		reused bool
	}{
		{"new resource version", func(in *Inputs) { in.Shared[daysOffKey].ResourceVersion = "2" }, true},
		{"startEarly", func(in *Inputs) { in.Early = time.Hour }, true},
		{"halted", func(in *Inputs) { in.Halt = Invalid() }, true},
		{"own exception", func(in *Inputs) { in.Own.Exceptions = []v1alpha1.Exception{exception("2026-01-05", "", true)} }, false},
		{"edit of an indirectly imported list", func(in *Inputs) { in.Shared[daysOffKey].Spec.Exceptions[0].Repeat.Days = list("tue") }, false},
		{"deleted list", func(in *Inputs) { delete(in.Shared, daysOffKey) }, false},
		{"other namespace", func(in *Inputs) { in.Namespace = "platform" }, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			g, in := NewWithT(t), expensiveInputs()
			first, errs := NewPlan(in, nil)
			g.Expect(errs).To(BeEmpty())
			before := first.At(monday)

			row.edit(&in)
			second, _ := NewPlan(in, nil)
			g.Expect(second.timeline.calendar == first.timeline.calendar).To(Equal(row.reused))
			compiledSchedules.Clear()
			uncached, _ := NewPlan(in, nil)
			g.Expect(second.At(monday)).To(Equal(uncached.At(monday)))
			g.Expect(first.At(monday)).To(Equal(before))
		})
	}
}

func TestNewPlanDoesNotCacheSmallSchedules(t *testing.T) {
	compiledSchedules.Clear()
	compiled(t, parseSchedule(t, `{windows: [{repeat: {daysOfMonth: [1]}, start: "09:00", end: "10:00"}]}`))
	NewWithT(t).Expect(compiledSchedules.Len()).To(BeZero())
}

func TestCacheStaysBoundedUnderConcurrentUse(t *testing.T) {
	monday := at(t, "2026-01-05T15:00:00Z")
	reasons := make([]string, 8*maxCachedSchedules)
	var group sync.WaitGroup
	for i := range reasons {
		group.Go(func() {
			in := expensiveInputs()
			in.Namespace = fmt.Sprint("team-", i/4)
			plan, _ := NewPlan(in, nil)
			reasons[i] = plan.At(monday.AddDate(0, 0, 28*i)).Reason
		})
	}
	group.Wait()
	g := NewWithT(t)
	g.Expect(reasons).To(HaveEach(v1alpha1.ForcedOffReason))
	g.Expect(compiledSchedules.Len()).To(Equal(maxCachedSchedules))
}

func TestCalendarDropsMonthsAboveItsSizeLimit(t *testing.T) {
	const days = maxCalendarSize // At two transitions a day, this is twice the size limit.
	g, from := NewWithT(t), at(t, "2026-01-01T00:00:00Z")
	plan := compiled(t, parseSchedule(t, `{windows: [{repeat: {days: [mon-sun]}, start: "09:00", end: "10:00"}]}`))
	g.Expect(len(plan.Spans(from, from.AddDate(0, 0, days)))).To(Equal(days))
	g.Expect(len(plan.timeline.calendar.months)).To(BeNumerically("<", days/2/28))
}
