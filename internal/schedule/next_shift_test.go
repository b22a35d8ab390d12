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
	"testing"

	. "github.com/onsi/gomega"
)

func TestNextShiftFindsNextUTCOffsetChange(t *testing.T) {
	for _, row := range []struct{ zone, after, shift string }{
		{"Europe/Berlin", "2026-07-01T00:00:00Z", "2026-10-25T01:00:00Z"},
		{"Europe/Berlin", "2026-10-25T01:00:00Z", "2027-03-28T01:00:00Z"},
		{"Australia/Lord_Howe", "2026-05-01T00:00:00Z", "2026-10-03T15:30:00Z"}, // The offset changes by 30 minutes.
		{"Europe/Berlin", "2040-12-31T12:00:00Z", "2041-03-31T01:00:00Z"},       // The search starts on the last day of a leap year.
		{"Asia/Tokyo", "2026-01-01T00:00:00Z", ""},
		{"UTC", "2026-01-01T00:00:00Z", ""},
	} {
		t.Run(row.zone+" "+row.after, func(t *testing.T) {
			g := NewWithT(t)
			s := compiled(t, hoursIn(row.zone, "mon", "9"))
			g.Expect(s.Zone().String()).To(Equal(row.zone))
			g.Expect(format(s.NextShift(at(t, row.after)))).To(Equal(row.shift))
		})
	}
}
