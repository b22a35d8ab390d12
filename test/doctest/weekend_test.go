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

package doctest_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestWeekendScheduleRunsFromFridayToMondayWithoutAGap(t *testing.T) {
	g := NewWithT(t)
	documents := yamlDocuments(g, "../../docs/api/schedules.md")
	weekend := slices.IndexFunc(documents, func(document string) bool { return strings.Contains(document, "until Sunday") })
	g.Expect(weekend).To(BeNumerically(">=", 0))

	var spec v1alpha1.ScheduledMachineSpec
	g.Expect(yaml.UnmarshalStrict([]byte(documents[weekend]), &spec)).To(Succeed())
	plan, errs := schedule.NewPlan(schedule.Inputs{Own: spec.Schedule}, field.NewPath("schedule"))
	g.Expect(errs).To(BeEmpty())

	// A year includes both changes of daylight saving time.
	const weeks = 52
	wednesday := time.Date(2027, time.January, 6, 0, 0, 0, 0, time.UTC)
	spans := plan.Spans(wednesday, wednesday.AddDate(0, 0, 7*weeks))
	g.Expect(spans).To(HaveLen(weeks))
	for _, span := range spans {
		g.Expect(span.From.Format("Mon 15:04")).To(Equal("Fri 18:00"))
		g.Expect(span.To.Format("Mon 15:04")).To(Equal("Mon 06:00"))
	}
}
