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

package preflight

import (
	"strconv"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

func TestPollsNoticeEachChangeInTimeWithFewReconciles(t *testing.T) {
	g := NewWithT(t)
	for host := range 60 {
		s := newSubject()
		s.ScheduledMachine.UID = types.UID(strconv.Itoa(host))
		s.NextWindow = noon.Add(23*time.Hour + time.Duration(host)*time.Minute)
		lastHour := s.NextWindow.Add(-time.Hour)
		var polls []time.Time
		for s.Now.Before(s.NextWindow) {
			// In the worst case, the object changes just after the oldest cached read that this poll still accepts.
			changed := s.Now.Add(time.Nanosecond - s.WithRecentReads().Objects.Freshness.MaxAge)
			deadline := changed.Add(10 * time.Minute)
			if changed.Before(lastHour) {
				deadline = instants.Earliest(changed.Add(time.Hour), lastHour.Add(10*time.Minute))
			}
			s.Now = s.nextPoll(noon)
			g.Expect(s.Now).To(BeTemporally("<=", deadline))
			polls = append(polls, s.Now)
		}
		g.Expect(polls).To(ContainElement(s.expiryOf(noon)), "the check before the window is not late")
		g.Expect(len(polls)).To(BeNumerically("<=", 36))
	}
}

func TestPollsShareOnlyTheReadsOfTheirPeriod(t *testing.T) {
	g := NewWithT(t)
	start := noon.Truncate(usualPolling.period)
	for _, elapsed := range []time.Duration{0, usualPolling.period - time.Second} {
		fresh := usualPolling.freshness(start.Add(elapsed))
		g.Expect(fresh.Accepts(start)).To(BeTrue())
		g.Expect(fresh.Accepts(start.Add(-time.Second))).To(BeFalse())
	}
}

func TestPollFollowsAnEarlierWindowAndIsNeverPostponed(t *testing.T) {
	g, r, s := NewWithT(t), &Checker{}, newSubject(checked())
	s.Now = noon.Truncate(usualPolling.period)
	r.record(s, nil)

	s.NextWindow = s.Now.Add(30 * time.Minute)
	due := r.restore(s).pollAt
	g.Expect(due).To(BeTemporally("<=", s.Now.Add(10*time.Minute)))

	s.Now = due.Add(time.Second)
	g.Expect(r.restore(s).pollAt).To(Equal(due))
}
