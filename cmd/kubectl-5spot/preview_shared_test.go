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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// logInToSharedHours serves the SharedSchedules platform/hours, which is always open, and platform/holidays. Their users
// are two pools and a ScheduledMachine in another namespace. The pool of the Cluster booked stays up without them.
func logInToSharedHours(t *testing.T) {
	t.Helper()
	f := &fleetfixture.Fleet{Now: time.Now()}
	hours := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: "hours"}, Spec: environment.AlwaysOpen()}
	hours.Spec.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "holidays"}}
	holidays := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: "holidays"}, Spec: environment.NeverOpen()}
	f.Objects = append(f.Objects, hours, holidays)
	follows := v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Namespace: "platform", Name: "hours"}}
	for _, name := range []string{"dev", "booked"} {
		f.Schedule(f.Deployment(f.Cluster(name).Name, name, 3), name, follows, 3)
	}
	f.Book("booked", "late", -time.Hour, 3*time.Hour)
	f.Machine("dev", "desk", follows, true)
	f.Machine("dev", "unrelated", environment.AlwaysOpen(), true)
	logInToFleet(t, f)
}

func sharedManifest(name, spec string) string {
	return fmt.Sprintf("apiVersion: 5spot.finos.org/v1alpha1\nkind: SharedSchedule\nmetadata: {name: %s, namespace: platform}\nspec: %s", name, spec)
}

func TestPreviewOfAnEditedSharedScheduleListsWhatWouldChangeNow(t *testing.T) {
	logInToSharedHours(t)
	day := func(offset int) string { return time.Now().AddDate(0, 0, offset).Format(time.DateOnly) }
	for name, spec := range map[string]string{
		"hours":    "{onDemand: true}",
		"holidays": fmt.Sprintf("{exceptions: [{from: %q, to: %q, active: false}]}", day(-1), day(1)),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			file := written(t, sharedManifest(name, spec))
			g.Expect(execute(t, "preview", "-f", file)).To(And(
				ContainSubstring("\nThis manifest changes the size of 2 of the 3 pools and ScheduledMachines that use it"),
				MatchRegexp(`\nEffect on the pools now\n  MachineDeployment dev of Cluster default/dev changes from 3 to 0.*\n  Unchanged: 1 of 2\n\n`+
					`Effect on the ScheduledMachines now\n  ScheduledMachine desk of Cluster default/dev deletes its Machine, with a grace period of \S+\n\nTime zone`)))
			g.Expect(execute(t, "preview", "-f", file, "-o", "html")).To(ContainSubstring("<li>MachineDeployment dev of Cluster default/dev changes from 3 to 0"))
		})
	}
}

func TestPreviewOfAHarmlessEditOfASharedScheduleHasNoWarning(t *testing.T) {
	logInToSharedHours(t)
	file := written(t, sharedManifest("holidays", `{exceptions: [{from: "2099-12-24", active: false}]}`))
	NewWithT(t).Expect(execute(t, "preview", "-f", file)).To(And(ContainSubstring("pools now\n  Unchanged: 2 of 2\n"), Not(ContainSubstring("This manifest"))))
}

func TestPreviewWarnsAboutAnEditedSharedScheduleThatOnlyAccompaniesAManifest(t *testing.T) {
	logInToSharedHours(t)
	_, warnings, err := executeLine(t, "preview -f "+manifest(t)+" -f "+written(t, sharedManifest("hours", "{onDemand: true}")))
	NewWithT(t).Expect(warnings, err).To(MatchRegexp("^Warning: SharedSchedule platform/hours .* 2 of the 3 .* add the argument sharedschedule/hours\n$"))
}
