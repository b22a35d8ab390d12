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

func TestOddities(t *testing.T) {
	in := func(zone string, windows ...v1alpha1.Window) v1alpha1.Schedule {
		return v1alpha1.Schedule{Timezone: zone, Windows: windows}
	}
	window := func(days, start, end string) v1alpha1.Window {
		return v1alpha1.Window{Days: list(days), Start: start, End: end}
	}
	const berlin = "Europe/Berlin"
	for _, row := range []struct {
		what string
		spec v1alpha1.Schedule
		from string
		says []string
	}{
		{"all day, as other schedulers have it", in(berlin, window("mon-sun", "00:00", "23:59")), "2026-10-22T08:00:00Z",
			list("It is off for a single minute, such as at Thu 2026-10-22 23:59 CEST: a window excludes its end. Write 00:00 there, unless that is meant.")},
		{"a morning and an afternoon", in("UTC", window("mon", "08:00", "11:59"), window("mon", "12:00", "17:59")), "2026-10-22T08:00:00Z",
			list("It is off for a single minute, such as at Mon 2026-10-26 11:59 UTC: a window excludes its end. Write 12:00 there, unless that is meant.")},
		{"nothing but days off", v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{exception("2026-12-24", "2026-12-24", false)}}, "2026-10-22T08:00:00Z",
			list("It is not on once in the year to come: write daysOfWeek with hoursOfDay, or windows, unless that is meant.")},
		{"one day alone until 23:59", in("UTC", window("mon", "00:00", "23:59")), "2026-10-22T08:00:00Z", nil},
		{"a minute that another window has", in("UTC", window("mon-sun", "00:00", "23:59"), window("mon-sun", "23:00", "01:00")), "2026-10-22T08:00:00Z", nil},
		{"in the hour that changes", in(berlin, window("mon-sun", "02:00", "02:45")), "2026-12-24T08:00:00Z",
			list("On Sun 2027-03-28 the clock skips 02:00 to 02:45: it is not on then.",
				"On Sun 2027-10-31 the clock shows 02:00 to 02:45 twice: it is on both times.")},
		{"just that hour", in(berlin, window("mon-sun", "02:00", "03:00")), "2026-12-24T08:00:00Z",
			list("On Sun 2027-03-28 the clock skips 02:00 to 03:00: it is not on then.",
				"On Sun 2027-10-31 the clock shows 02:00 to 03:00 twice: it is on both times.")},
		{"from within that hour, and so interrupted in autumn", in(berlin, window("mon-sun", "02:30", "05:00")), "2026-12-24T08:00:00Z",
			list("On Sun 2027-03-28 the clock skips 02:30 to 03:00: it is not on then.",
				"On Sun 2027-10-31 the clock shows 02:30 to 03:00 twice: it is on both times.")},
		{"over that hour", in(berlin, window("mon-sun", "22:00", "07:00")), "2026-12-24T08:00:00Z", nil},
		{"from that hour on", in(berlin, window("mon-sun", "02:00", "07:00")), "2026-12-24T08:00:00Z", nil},
		{"on a weekday", in(berlin, window("mon-fri", "02:00", "02:45")), "2026-12-24T08:00:00Z", nil},
		{"a day that was skipped", hoursIn("Pacific/Apia", "fri", "9-17"), "2011-12-24T08:00:00Z",
			list("On Fri 2011-12-30 the clock skips 09:00 to 18:00: it is not on then.")},
	} {
		t.Run(row.what, func(t *testing.T) {
			if got := compiled(t, row.spec).Oddities(at(t, row.from)); !slices.Equal(got, row.says) {
				t.Errorf("got %q, expected %q", got, row.says)
			}
		})
	}
}
