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

package timezone

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestFormatDurationPrintsHoursAndMinutes(t *testing.T) {
	for length, want := range map[time.Duration]string{
		30 * time.Second:             "30s",
		59 * time.Minute:             "59m",
		time.Hour:                    "1h",
		90 * time.Minute:             "1h30m",
		2*time.Hour + time.Second:    "2h",
		8*time.Hour + 30*time.Minute: "8h30m",
		48 * time.Hour:               "2d",
	} {
		NewWithT(t).Expect(FormatDuration(length)).To(Equal(want))
	}
}
