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
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestReleasedSchedulesKeepTheirTransitions(t *testing.T) {
	const stored = "../../hack/compatibility/released/stored/v0.1.0/"
	const impact = "after an upgrade or a rollback, Machines would start and stop at different times"
	g := NewWithT(t)
	read := func(file string, into any) {
		data, err := os.ReadFile(stored + file)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(yaml.Unmarshal(data, into)).To(Succeed())
	}
	var released []struct {
		Object   string
		Schedule v1alpha1.Schedule
		Weeks    []string
	}
	read("schedules.yaml", &released)
	g.Expect(released).NotTo(BeEmpty())
	for _, one := range released {
		if one.Object != "" {
			sm := &v1alpha1.ScheduledMachine{}
			read(one.Object, sm)
			one.Schedule = sm.Spec.Schedule
		}
		plan, errs := NewPlan(Inputs{Own: one.Schedule}, root)
		g.Expect(errs).To(BeEmpty(), impact)
		g.Expect(weeks(plan)).To(Equal(one.Weeks), impact)
	}
}

// weeks returns the transitions of 2027 in UTC, with one line for each week that differs from the previous one.
func weeks(p *Plan) (lines []string) {
	before := "none"
	for week := time.Date(2026, 12, 28, 0, 0, 0, 0, time.UTC); week.Year() < 2028; week = week.AddDate(0, 0, 7) {
		edges := ""
		for edge, ok := p.Next(week.Add(-1)); ok && edge.Before(week.AddDate(0, 0, 7)); edge, ok = p.Next(edge) {
			turns := " off "
			if p.Active(edge) {
				turns = " on "
			}
			edges += turns + edge.Format("Mon 15:04:05")
		}
		if edges != before {
			lines = append(lines, week.Format(time.DateOnly)+edges)
		}
		before = edges
	}
	return lines
}
