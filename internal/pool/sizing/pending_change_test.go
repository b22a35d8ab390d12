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

package sizing

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDueSinceDatesTransitionsAndGracePeriodsButNotEdits(t *testing.T) {
	g, evening := NewWithT(t), morning.Add(10*time.Hour)
	source := on(new(Exactly(3)))
	source.GracePeriod, source.State.Until = time.Hour, evening
	d := Decide(Input{Sources: []Source{source}, Now: morning})
	g.Expect(d.PendingEdge()).To(Equal(lateness.Activation))
	g.Expect(d.DueSince()).To(BeZero())

	source.State = schedule.State{Wants: schedule.Off, Since: evening}
	for _, due := range []time.Time{evening, evening.Add(61 * time.Minute)} {
		d = Decide(Input{State: d.State, Sources: []Source{source}, Now: due.Add(time.Minute)})
		g.Expect(d.PendingEdge()).To(Equal(lateness.Cleanup))
		g.Expect(d.DueSince()).To(Equal(due))
	}
}
