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

package main

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/preview"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// logInToPool serves a pool that the ScheduledPools a and b keep on. The first one reports missing Nodes.
func logInToPool(t *testing.T) {
	t.Helper()
	f := fleetfixture.Fleet{Now: time.Now()}
	md := f.Deployment("dev", "workers", 3)
	a := f.Schedule(md, "a", environment.AlwaysOpen(), 3)
	f.Schedule(md, "b", environment.AlwaysOpen(), 2)
	a.Status.Conditions = append(f.Ready(metav1.ConditionFalse, v1alpha1.NodeMissingReason, "no host\x1b[2J"), metav1.Condition{Type: v1alpha1.ScheduleActiveCondition})
	f.Cluster("dev")
	logInToFleet(t, &f)
}

func TestStopWarnsOnlyAboutSchedulesThatItDoesNotStop(t *testing.T) {
	g := NewWithT(t)
	logInToPool(t)
	stop := func(names string) (string, error) {
		return execute(t, strings.Fields("stop --for 1h --dry-run -n "+environment.Namespace+" "+names)...)
	}
	g.Expect(stop("sp/a")).To(MatchRegexp(`keeps 2 Machines because of sp/b.*\n.*until this is fixed`))
	g.Expect(stop("sp/b sp/a")).To(And(MatchRegexp(`^b: .*\n.*changes from 3 to 0.*\na: `), Not(ContainSubstring("To stop that too"))))
}

func TestConditionMessagesArePrintedWithoutControlCharacters(t *testing.T) {
	logInToPool(t)
	for _, command := range []string{"explain", "stop --for 1h --dry-run"} {
		NewWithT(t).Expect(execute(t, strings.Fields(command+" sp/a -n "+environment.Namespace)...)).To(ContainSubstring("no host\uFFFD[2J"), command)
	}
}

func TestGoalLeavesOutPausedPools(t *testing.T) {
	for name, row := range map[string]struct {
		from, to, replicas int32
		outcome            v1alpha1.Outcome
		reached            bool
	}{
		"in the grace period": {from: 3, replicas: 6},
		"during the drain":    {from: 3, replicas: 3, outcome: v1alpha1.Outcome{UnwantedHosts: &v1alpha1.Deviation{Count: 1}}},
		"stopped":             {from: 3, replicas: 3, reached: true},
		"starting":            {to: 3, replicas: 3, outcome: v1alpha1.Outcome{MissingNodes: &v1alpha1.Deviation{Count: 4}}},
		"started":             {to: 3, replicas: 3, outcome: v1alpha1.Outcome{MissingNodes: &v1alpha1.Deviation{Count: 3}}, reached: true},
	} {
		t.Run(name, func(t *testing.T) {
			var f fleetfixture.Fleet
			state, active := schedule.State{Wants: schedule.Off}, metav1.ConditionFalse
			if row.to > 0 {
				state.Wants, active = schedule.On, metav1.ConditionTrue
			}
			paused := &clusterv1.Cluster{Spec: clusterv1.ClusterSpec{Paused: new(true)}}
			target := overrideTarget{pools: []preview.PoolChange{
				preview.NewPoolChange(pool.Of(f.Deployment("dev", "paused", row.from)), paused, pool.Decision{Goal: pool.Goal{Wanted: pool.Exactly(row.to)}}),
				{Resulting: v1alpha1.PoolSize{Replicas: &row.to}},
			}}
			sp := &v1alpha1.ScheduledPool{Status: v1alpha1.ScheduledPoolStatus{
				Pools: new(int32(2)), DesiredReplicas: &row.replicas, Outcome: &row.outcome,
				Conditions: append(f.Ready(metav1.ConditionFalse, v1alpha1.PoolSchedulePausedReason, ""), metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: active}),
			}}
			NewWithT(t).Expect(target.goalFor(state).reached(sp)).To(Equal(row.reached))
		})
	}
}

func TestResumeNamesWhatKeepsAPoolUpAndSuggestsNoStop(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	md := f.Deployment(f.Cluster("dev").Name, "workers", 2)
	f.Start(f.Schedule(md, "workers", v1alpha1.Schedule{OnDemand: true}, 2), time.Hour)
	f.Book("dev", "evening", -time.Hour, 4*time.Hour).Spec.By = "ben"
	logInToFleet(t, f)
	const booked = `keeps 2 Machines because of Booking evening by ben until \w{3} [\d: -]+ UTC`
	g.Expect(execute(t, "resume", "sp/workers", "--dry-run")).To(MatchRegexp(booked + `\n$`))
	g.Expect(execute(t, "stop", "sp/workers", "--dry-run")).To(MatchRegexp(booked + `\. To stop that too`))

	f.Schedule(md, "other-team", environment.AlwaysOpen(), 2)
	logInToFleet(t, f)
	g.Expect(execute(t, "resume", "sp/workers", "--dry-run")).To(MatchRegexp(booked + ` and sp/other-team\n$`))
}
