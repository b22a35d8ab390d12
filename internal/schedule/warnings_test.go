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
	"slices"
	"testing"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestOdditiesWarnsAboutLikelyMistakes(t *testing.T) {
	in := func(zone string, windows ...v1alpha1.Window) v1alpha1.Schedule {
		return v1alpha1.Schedule{Timezone: zone, Windows: windows}
	}
	window := func(days, start, end string) v1alpha1.Window {
		return v1alpha1.Window{Days: list(days), Start: start, End: end}
	}
	const berlin = "Europe/Berlin"
	for _, row := range []struct {
		what     string
		spec     v1alpha1.Schedule
		from     string
		messages []string
	}{
		{"only inactive exceptions", v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{exception("2026-12-24", "2026-12-24", false)}}, "2026-10-22T08:00:00Z",
			list("The schedule is never active in the next 12 months. If that is not intended, set daysOfWeek and hoursOfDay, or windows.")},
		{"a window inside the DST hour", in(berlin, window("mon-sun", "02:00", "02:45")), "2026-12-24T08:00:00Z",
			list("On Sun 2027-03-28, a clock change (DST) skips 02:00 to 02:45, so that part of the schedule does not run.",
				"On Sun 2027-10-31, a clock change (DST) repeats 02:00 to 02:45, so that part of the schedule runs twice.")},
		{"a window equal to the DST hour", in(berlin, window("mon-sun", "02:00", "03:00")), "2026-12-24T08:00:00Z",
			list("On Sun 2027-03-28, a clock change (DST) skips 02:00 to 03:00, so that part of the schedule does not run.",
				"On Sun 2027-10-31, a clock change (DST) repeats 02:00 to 03:00, so that part of the schedule runs twice.")},
		{"a window that starts inside the DST hour", in(berlin, window("mon-sun", "02:30", "05:00")), "2026-12-24T08:00:00Z",
			list("On Sun 2027-03-28, a clock change (DST) skips 02:30 to 03:00, so that part of the schedule does not run.",
				"On Sun 2027-10-31, a clock change (DST) repeats 02:30 to 03:00, so that part of the schedule runs twice.")},
		{"a window that spans the DST hour", in(berlin, window("mon-sun", "22:00", "07:00")), "2026-12-24T08:00:00Z", nil},
		{"a window that starts with the DST hour", in(berlin, window("mon-sun", "02:00", "07:00")), "2026-12-24T08:00:00Z", nil},
		{"a weekday window is not affected by DST", in(berlin, window("mon-fri", "02:00", "02:45")), "2026-12-24T08:00:00Z", nil},
		{"a day that was skipped", hoursIn("Pacific/Apia", "fri", "9-17"), "2011-12-24T08:00:00Z",
			list("On Fri 2011-12-30, a clock change (DST) skips 09:00 to 18:00, so that part of the schedule does not run.")},
	} {
		t.Run(row.what, func(t *testing.T) {
			if got := compiled(t, row.spec).Oddities(at(t, row.from)); !slices.Equal(got, row.messages) {
				t.Errorf("got %q, expected %q", got, row.messages)
			}
		})
	}
}
