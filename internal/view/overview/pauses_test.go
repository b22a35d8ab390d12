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

package overview

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

func TestReportHasOneLineForAllObjectsOfAPause(t *testing.T) {
	const cause = ": Paused by anna since Mon 2026-12-21 12:00 UTC (suspected bug). "
	const remedy = ". To end the pause, use `kubectl 5spot unpause`"
	for _, row := range []struct {
		name        string
		later       time.Duration
		useVariable bool
		want        string
		health      health.Health
		wantedNodes int32
	}{
		{"by day", time.Hour, false, "md/workers, sm/batch, sp/office" + cause + string(pause.DelaysNothing), health.Warning, 4},
		{"with the variable", time.Hour, true, "md/workers, sm/batch" + cause + string(pause.DelaysNothing), health.Warning, 4},
		{"after closing time", 10 * time.Hour, false, "md/workers, sm/batch" + cause + string(pause.DelaysStop), health.Problem, 0},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			hours := fleetfixture.Weekdays("07:00", "17:00")
			hours.Timezone = "UTC"
			f := &office{Fleet: fleetfixture.Fleet{Now: time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)}}
			f.cluster = f.Cluster("dev")
			f.sm = f.Machine("dev", "batch", hours, true)
			f.md = f.Deployment("dev", "workers", 3)
			f.sp = f.Schedule(f.md, "office", hours, 3)
			f.reconcile(t, 0)

			record := pause.Record{By: "anna", Reason: "suspected bug", Since: metav1.NewTime(f.Now)}
			paused := metav1.Condition{Type: v1alpha1.PausedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.PausedCondition}
			pause.Set(f.sm, record)
			conditions.Set(f.sm, paused)
			record.Since.Time = f.Now.Add(time.Second)
			if row.useVariable {
				f.useVariable(t)
				pause.Set(f.md, record)
			} else {
				pause.Set(f.sp, record)
				conditions.Set(f.sp, paused)
			}

			report, err := Read(t.Context(), f.Client(), Options{Now: f.Now.Add(row.later)})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(report.Attention()).To(ConsistOf(Line{row.health, "Cluster " + f.sm.Namespace + "/dev, " + row.want + remedy}))
			g.Expect(report.Totals.WantedNodes).To(Equal(row.wantedNodes))
		})
	}
}

func TestReportShowsOnlyThePauseOfAMachineThatIsBookedAfterItsWindow(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Date(2026, 12, 21, 20, 0, 0, 0, time.UTC)}
	f.Cluster("dev")
	sm := f.Machine("dev", "batch", fleetfixture.Weekdays("07:00", "17:00"), true)
	sm.Status.InSchedule = new(false)
	pause.Set(sm, pause.Record{By: "anna"})
	conditions.Set(sm, metav1.Condition{Type: v1alpha1.PausedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.PausedCondition})
	f.Book("dev", "keep", 0, 3*time.Hour).Spec.ScheduledMachine = sm.Name

	report, err := Read(t.Context(), f.Client(), Options{Now: f.Now.Add(5 * time.Minute)})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(report.Items).To(ConsistOf(And(HaveField("Health", health.Warning), HaveField("Reason", v1alpha1.PausedCondition))))
	g.Expect(report.Healthy).To(BeTrue())
}

func TestAttentionNamesAPauseThatAnotherProblemOutranks(t *testing.T) {
	item := Item{Finding: health.Of(v1alpha1.TemplateNotFoundReason, "Create the template"), Pauses: []pause.Record{{By: "anna"}}}
	report := Report{Items: []Item{item}}
	NewWithT(t).Expect(report.Attention()).To(ConsistOf(ContainSubstring("Paused by anna"), ContainSubstring("Create the template")))
}
