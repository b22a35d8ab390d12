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
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

func TestTextHasEachTimeInTheZoneOfItsSchedule(t *testing.T) {
	g := NewWithT(t)
	f := fleetfixture.Fleet{Now: time.Date(2026, 12, 21, 15, 0, 0, 0, time.UTC)}
	text := func() string {
		report, err := Read(t.Context(), f.Client(), Options{Now: f.Now})
		g.Expect(err).NotTo(HaveOccurred())
		var out strings.Builder
		g.Expect(report.Text(&out, TextOptions{})).To(Succeed())
		return out.String()
	}
	f.Cluster("dev")
	f.Schedule(f.Deployment("dev", "berlin", 3), "berlin", fleetfixture.Weekdays("08:00", "18:00"), 3)
	g.Expect(text()).To(MatchRegexp(`(?s)md/berlin .* 0 at Mon 18:00 CET .*\nMon 2026-12-21 16:00 CET: `))

	f.Machine("dev", "new-york", fleetfixture.Weekdays("08:00", "18:00"), true).Spec.Schedule.Timezone = "America/New_York"
	g.Expect(text()).To(MatchRegexp(`(?s) 0 at Mon 18:00 CET .* 0 at Mon 18:00 EST .*\nMon 2026-12-21 15:00 UTC: `))
}
