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

package forecast

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestWriteAllWritesEqualCalendarsOnceAndKeepsEachDifference(t *testing.T) {
	g := NewWithT(t)
	var previews []*Preview
	for i := range 50 {
		sm := officeHours()
		sm.Name = fmt.Sprintf("pc-%02d", i)
		switch i {
		case 7:
			sm.Spec.KillSwitch = true
		case 9:
			sm.Spec.Schedule.HoursOfDay = []string{"20-22"}
		}
		previews = append(previews, previewed(g, sm, "", 1))
	}
	var out strings.Builder
	WriteAll(&out, previews, false)

	g.Expect(out.String()).To(And(
		HavePrefix("48 ScheduledMachines in namespace team, Cluster c\n  pc-00 pc-01 "),
		ContainSubstring(" pc-06 pc-08 pc-10 "), ContainSubstring(" pc-49\n"),
		ContainSubstring("KubeadmConfig NAME, from KubeadmConfigTemplate workers"),
		MatchRegexp(`\nteam/pc-07, Cluster c\n.*\nspec.killSwitch is true.*\n\nThe calendar is the same as for team/pc-00.\n`),
		HaveSuffix("\n\n"+text(previews[9], false))))
	g.Expect(strings.Count(out.String(), "\nFri 2026-10-23  ")).To(Equal(2))
}
