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

package closing

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestParseNoticesGivesEqualDurationsOneKey(t *testing.T) {
	NewWithT(t).Expect(fmt.Sprint(ParseNotices([]string{"10m", "120m", "2h", "90m", "3630s", "10h", "0s", "25h", "soon", "30s"}))).
		To(Equal("[10h 2h 1h30m 1h30s 10m 30s]"))
}

func FuzzParseNotices(f *testing.F) {
	for _, seed := range []string{"2h", "23h59m59s", "1.5s", "-1m", "1h0m10s", ""} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, entry string) {
		for _, n := range ParseNotices([]string{entry}) {
			NewWithT(t).Expect(validation.IsQualifiedName(n.Key())).To(BeEmpty())
			NewWithT(t).Expect(ParseNotices([]string{n.String()})).To(ConsistOf(n))
		}
	})
}

func TestNoticeFollowsTheWindowsThatAGracePeriodJoins(t *testing.T) {
	g, monday := NewWithT(t), time.Date(2026, 12, 14, 0, 0, 0, 0, time.UTC)
	plan, errs := schedule.NewPlan(schedule.Inputs{Own: v1alpha1.Schedule{Windows: []v1alpha1.Window{
		{Days: []string{"mon-fri"}, Start: "08:00", End: "12:00"}, {Days: []string{"fri"}, Start: "13:00", End: "14:00"},
	}}}, nil)
	g.Expect(errs).To(BeEmpty())
	notices, friday, joining := ParseNotices([]string{"2h", "15m"}), monday.AddDate(0, 0, 4), shutdown.Policy{GracePeriod: 90 * time.Minute}

	g.Expect(NextDrain(shutdown.Policy{}, plan, time.Time{}, friday.Add(9*time.Hour))).To(Equal(friday.Add(12 * time.Hour)))
	g.Expect(notices.WholeWindowWarning(shutdown.Policy{}, plan, monday)).To(HavePrefix("shutdownNotice 2h covers a whole window"))
	g.Expect(NextDrain(joining, plan, time.Time{}, friday.Add(9*time.Hour))).To(Equal(friday.Add(15*time.Hour + 30*time.Minute)))
	g.Expect(notices.WholeWindowWarning(joining, plan, monday)).To(BeEmpty())
}
