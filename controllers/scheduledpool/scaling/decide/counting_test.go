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

package decide_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// count is the answer for one Node.
type count struct {
	pods          int32
	effects       eviction.Tally
	problem       string
	isUnreachable bool
}

var unknown = count{problem: "unreachable", isUnreachable: true}

func reportCounts(f *Fixture, counts ...count) {
	for i, c := range counts {
		state := shutdown.PoolRecordOf(&f.Machines[i])
		state.Effect, state.Effects, state.Problem = c.effects.Worst(), c.effects, c.problem
		state.IsUnreachable = c.isUnreachable
		if c.problem == "" {
			state.Pods = &c.pods
		}
		state.SetOn(&f.Machines[i].ObjectMeta)
	}
}

// countingPool returns a pool that shrinks from 3 to 2 without any setting, and waits for its counts.
func countingPool(g Gomega) *Fixture {
	f := poolDrainedByManager(2)
	f.CountsByHand = true
	g.Expect(f.Settle()).To(Equal("3 a:Counting b:Counting c:Counting"))
	return f
}

func TestManagerDrainsTheNodeWhoseDrainCostsTheLeast(t *testing.T) {
	database, job := count{pods: 1, effects: eviction.Tally{Blocked: 1}}, count{pods: 2, effects: eviction.Tally{LosesWork: 1}}
	wiki := count{pods: 1, effects: eviction.Tally{LosesData: 1}}
	// A storage operator gives each Node a Pod with a budget.
	besideOperator := func(c count) count {
		c.pods++
		c.effects.Blocked++
		return c
	}
	for name, row := range map[string]struct {
		counts   []count
		cordoned []string
		want     string
	}{
		"the fewest Pods":                  {[]count{{pods: 2}, {pods: 1}, {}}, nil, "c:Draining"},
		"many Pods that lose nothing":      {[]count{database, job, {pods: 30}}, nil, "c:Draining"},
		"lost work rather than a budget":   {[]count{database, job, database}, nil, "b:Draining"},
		"a budget rather than data":        {[]count{wiki, wiki, besideOperator(database)}, nil, "c:Draining"},
		"the fewest blocked Pods":          {[]count{besideOperator(database), besideOperator(job), besideOperator(database)}, nil, "b:Draining"},
		"then the least lost work":         {[]count{besideOperator(database), besideOperator(job), besideOperator(count{pods: 30})}, nil, "c:Draining"},
		"a cordon, whatever the Node runs": {[]count{{}, database, {}}, []string{"b"}, "b:Draining"},
		"a cordon without a count":         {[]count{{}, unknown, {}}, []string{"b"}, "b:Draining"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := countingPool(g)
			f.Cordoned = row.cordoned
			reportCounts(f, row.counts...)
			g.Expect(f.Settle()).To(And(ContainSubstring(row.want), Not(MatchRegexp("Counting|Draining.*Draining"))))
		})
	}
}

func TestManagerWaitsFiveMinutesForMissingAndFailedCounts(t *testing.T) {
	job, wiki := count{pods: 2, effects: eviction.Tally{LosesWork: 1}}, count{pods: 1, effects: eviction.Tally{LosesData: 1}}
	for name, row := range map[string]struct {
		counts []count
		want   string
	}{
		"one count is missing":          {[]count{{pods: 9}, {pods: 1}}, "3 a:Reopening b:Draining c:Reopening"},
		"only a Job is counted":         {[]count{unknown, {problem: "rejected"}, job}, "3 a:Reopening b:Reopening c:Draining"},
		"only data is counted":          {[]count{wiki, unknown, unknown}, "3 a:Reopening b:Draining c:Reopening"},
		"the Cluster stays unreachable": {[]count{unknown, unknown, unknown}, "3 a:Draining b:Reopening c:Reopening"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := countingPool(g)
			reportCounts(f, row.counts...)
			f.Now = Noon.Add(5*time.Minute - time.Second)
			g.Expect(f.Settle()).To(Equal("3 a:Counting b:Counting c:Counting"))

			f.Now = f.Step().CountDeadline
			g.Expect(f.Now).To(Equal(Noon.Add(5 * time.Minute)))
			g.Expect(f.Settle()).To(Equal(row.want))
		})
	}
}

func TestManagerReportsAnOutageAndChoosesAfterIt(t *testing.T) {
	g := NewWithT(t)
	f := countingPool(g)
	reportCounts(f, unknown, unknown, unknown)
	f.Now = Noon.Add(40 * time.Second)
	g.Expect(f.Step().Condition.Message).To(And(
		ContainSubstring("waits until "+Noon.Add(5*time.Minute).Format(time.RFC3339)), HaveSuffix("The Node of Machine a cannot be checked: unreachable")))

	reportCounts(f, count{pods: 1})
	g.Expect(f.Settle()).To(Equal("3 a:Counting b:Counting c:Counting"))
	reportCounts(f, count{pods: 1}, count{pods: 2}, count{})
	g.Expect(f.Settle()).To(Equal("3 a:Reopening b:Reopening c:Draining"))
}

func TestManagerDoesNotWaitForTheCountOfAPausedMachine(t *testing.T) {
	g := NewWithT(t)
	f := countingPool(g)
	f.Machines[2].Annotations[clusterv1.PausedAnnotation] = ""
	reportCounts(f, count{pods: 9}, count{pods: 1})
	g.Expect(f.Settle()).To(Equal("3 a:Reopening b:Draining c:Reopening"))
}

func TestIdleShutdownDoesNotChooseByTheFirstCountAfterALongOutage(t *testing.T) {
	g, f := NewWithT(t), ClosingPool(2)
	f.Settle()
	f.Now = Noon.Add(30 * time.Minute)
	reportCounts(f, count{pods: 9}, unknown, unknown)
	g.Expect(f.Settle()).To(Equal("3 a:Counting b:Counting c:Counting"))

	reportCounts(f, count{pods: 9}, count{pods: 1}, count{pods: 9})
	g.Expect(f.Settle()).To(Equal("3 a:Reopening b:Closing c:Reopening"))
}

func TestNoticeWaitsFiveMinutesForARejectedCount(t *testing.T) {
	g, f := NewWithT(t), OpenPool("a", "b", "c")
	step := func() decide.Step { return decide.Next(WithRemovals(f, f.MD, 2), f.Now) }
	for i := range f.Machines {
		step().Shutdowns["a"].SetOn(&f.Machines[i].ObjectMeta)
	}
	reportCounts(f, count{pods: 9}, count{pods: 1}, count{problem: "rejected"})
	g.Expect(step().Shutdowns).To(HaveEach(HaveField("Stage", shutdown.Counting)))
	g.Expect(step().CountDeadline).To(Equal(f.Now.Add(5 * time.Minute)))

	f.Now = step().CountDeadline
	g.Expect(step().Shutdowns).To(And(HaveLen(1), HaveKeyWithValue("b", HaveField("Stage", shutdown.Notified))))
}

func TestManagerKeepsItsChoiceDuringABlockedDrain(t *testing.T) {
	g := NewWithT(t)
	f := countingPool(g)
	reportCounts(f, count{pods: 9}, count{pods: 1}, count{pods: 9})
	f.Settle()
	reportAttempt(f, 1, refused)
	f.Cordoned = []string{"a"}
	g.Expect(f.Settle()).To(Equal("3 a:Reopening b:Draining c:Reopening"))
}

func TestPoolThatGoesToZeroCountsNoPods(t *testing.T) {
	f := poolDrainedByManager(0)
	f.CountsByHand = true
	NewWithT(t).Expect(f.Settle()).To(Equal("3 a:Draining b:Draining c:Draining"))
}
