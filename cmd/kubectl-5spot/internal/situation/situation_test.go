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

package situation

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestMessagesShowTimesInScheduleTimezone(t *testing.T) {
	sm := scheduled()
	for timezone, says := range map[string]string{
		"Australia/Sydney": "Since Thu 2026-10-22 23:58 AEDT, until Fri 2026-10-23 00:03:07 AEDT.",
		"":                 "Since Thu 2026-10-22 12:58 UTC, until Thu 2026-10-22 13:03:07 UTC.",
		"Nowhere/City":     "Since 2026-10-22T12:58:00Z, until 2026-10-22T13:03:07Z.",
	} {
		sm.Spec.Schedule.Timezone = timezone
		for _, s := range []Situation{{ScheduledMachine: sm}, {ScheduledMachine: scheduled(), Timezone: timezone}, {Pool: &Pool{Timezone: timezone}}} {
			NewWithT(t).Expect(LocalTimes(s.timezone(), "Since 2026-10-22T12:58:00Z, until 2026-10-22T13:03:07Z.")).To(Equal(says))
		}
	}
}
