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

	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// count is the answer for one Node.
type count struct {
	pods    int32
	effects eviction.Tally
	problem string
}

func reportCounts(f *Fixture, counts ...count) {
	for i, c := range counts {
		state := shutdown.PoolRecordOf(&f.Machines[i])
		state.Effect, state.Effects, state.Problem = c.effects.Worst(), c.effects, c.problem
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
	unknown := count{problem: "unreachable"}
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
		"a counted Node":                   {[]count{unknown, unknown, job}, nil, "c:Draining"},
		"any Node if no count succeeds":    {[]count{unknown, unknown, unknown}, nil, "a:Draining"},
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

func TestManagerWaitsOnlySecondsForTheCountsBeforeADrain(t *testing.T) {
	g := NewWithT(t)
	f := countingPool(g)
	reportCounts(f, count{pods: 9}, count{pods: 1})
	f.Now = Noon.Add(14 * time.Second)
	g.Expect(f.Settle()).NotTo(ContainSubstring("Draining"))
	f.Now = f.Step().CountDeadline
	g.Expect(f.Now).To(Equal(Noon.Add(15 * time.Second)))
	g.Expect(f.Settle()).To(Equal("3 a:Reopening b:Draining c:Reopening"))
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
