//go:build integration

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

package admission

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("Windows with a one-minute gap", func() {
	It("get an admission warning exactly if the preview warns", func(ctx context.Context) {
		c, warned := expectations.ClientWithWarnings(cluster.Config())
		for _, row := range []struct {
			windows string
			gap     bool
		}{
			{"{days: [mon-sun], start: '00:00', end: '23:59'}", true},
			{"{days: [mon-wed], start: '08:00', end: '11:59'}, {days: ['fri,tue'], start: '12:00', end: '17:00'}", true},
			{"{days: [sun], start: '22:00', end: '05:59'}, {days: [mon], start: '06:00', end: '06:00'}", true},
			{"{days: [sat-mon], start: '18:00', end: '17:59'}", true},
			{"{repeat: {daysOfMonth: [-1]}, start: '09:00', end: '10:00'}, {days: [mon-sun], start: '00:00', end: '23:59'}", true},
			{"{repeat: {daysOfMonth: [-1]}, start: '09:00', end: '10:00'}", false},
			{"{days: [mon-sun], start: '00:00', end: '00:00'}", false},
			{"{days: [mon-fri], start: '09:00', end: '17:59'}", false},
			{"{days: ['mon,wed'], start: '00:00', end: '23:59'}", false},
			{"{days: [mon], start: '08:00', end: '11:59'}, {days: [tue], start: '12:00', end: '17:00'}", false},
			{"{days: [mon-sun], start: '00:00', end: '23:59'}, {days: [mon-sun], start: '23:00', end: '01:00'}", false},
		} {
			object := with("{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [" + row.windows + "]}}")
			machine := &v1alpha1.ScheduledMachine{}
			Expect(runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, machine)).To(Succeed())
			machine.Spec.Schedule.Timezone = "UTC" // UTC has no DST.
			plan, errs := schedule.NewPlan(schedule.Inputs{Own: machine.Spec.Schedule}, nil)
			Expect(errs).To(BeEmpty())
			previewed, wantWarnings := BeEmpty(), BeEmpty()
			if row.gap {
				previewed = ConsistOf(ContainSubstring("inactive for a single minute"))
				wantWarnings = ConsistOf(ContainSubstring("the schedule is off for a single minute"))
			}
			Expect(plan.Oddities(time.Now())).To(previewed, row.windows)
			shared := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: machine.Namespace, Name: "gaps"}, Spec: machine.Spec.Schedule}
			for _, o := range []client.Object{object, shared} {
				Eventually(func(g Gomega) []string {
					*warned = nil
					g.Expect(try(ctx, c, o)).To(Succeed())
					return *warned
				}).Should(wantWarnings, row.windows)
			}
		}
	})
})
