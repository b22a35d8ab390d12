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

package nextclosing

import (
	"cmp"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// maxTransitions limits the search for the next closing of a pool whose transitions do not shrink it.
const maxTransitions = 32

// Plan is the next closing of one ScheduledMachine or pool.
type Plan struct {
	Cluster *clusterv1.Cluster
	// Owner is the kind and the name of the ScheduledMachine or the pool.
	Owner string
	// Drain is the time at which the drain is due at the latest, in the time zone of the schedule. Reopens is zero if the
	// Nodes are not known to return.
	Drain, Reopens time.Time

	// machines holds the candidates, of which surplus go.
	machines   []clusterv1.Machine
	surplus    int
	timeoutsOf func(*clusterv1.Machine) shutdown.Timeouts
	// pool and countsEarly are needed to choose among the candidates.
	pool        pool.Pool
	countsEarly bool
	// longestChoice is the time by which that choice can delay the drain.
	longestChoice time.Duration
}

// OfHost returns the next closing of a ScheduledMachine. It returns false if its Machine has no Node, or stays.
func OfHost(objects inputs.Objects, now time.Time) (Plan, bool) {
	sm, machine := objects.ScheduledMachine, objects.Machine
	if machine == nil || !hasRunningNode(*machine) || objects.Cluster == nil || annotations.IsPaused(objects.Cluster, sm) {
		return Plan{}, false
	}

	hours, _ := objects.Plan() // An invalid schedule has no closing.
	var drain time.Time
	switch hours.At(now).Wants {
	case schedule.Gone:
		drain = cmp.Or(shutdown.DrainOf(machine).Started, now)
	case schedule.Off:
		drain = cmp.Or(shutdown.DrainOf(machine).Started, closing.NextDrain(shutdown.ForMachine(sm.Spec), hours, objects.ShutdownSince(), now))
	default:
		drain = closing.NextDrain(shutdown.ForMachine(sm.Spec), hours, time.Time{}, now)
	}
	if drain.IsZero() {
		return Plan{}, false
	}

	during := instants.Latest(drain, now)
	spec := sm.Spec
	spec.NodeDrainTimeout = cmp.Or(schedule.OverrideInEffect(during, objects.Override, objects.SharedOverride).NodeDrainTimeout, spec.NodeDrainTimeout)
	return Plan{
		Cluster: objects.Cluster, Owner: "ScheduledMachine " + sm.Name, Drain: drain.In(hours.Zone()), Reopens: hours.At(during).Until,
		machines: []clusterv1.Machine{*machine}, surplus: 1,
		timeoutsOf: func(*clusterv1.Machine) shutdown.Timeouts { return shutdown.TimeoutsOf(spec) },
	}, true
}

func hasRunningNode(m clusterv1.Machine) bool {
	return m.DeletionTimestamp.IsZero() && m.Status.NodeRef.IsDefined()
}

// OfPool returns the next closing that leaves a pool with fewer Machines than it has now, or false if there is none.
func OfPool(p pool.Pool, cluster *clusterv1.Cluster, machines []clusterv1.Machine, d sizing.Decision) (Plan, bool) {
	if cluster == nil || len(d.Target.Sources) == 0 || !slices.ContainsFunc(machines, hasRunningNode) {
		return Plan{}, false
	}

	running := min(scaledown.CountRemaining(machines), p.Replicas())
	shrunk, found := findDecision(d, func(then sizing.Decision) bool { return replicasOf(then) < running })
	if !found {
		return Plan{}, false
	}

	remaining, limit := replicasOf(shrunk), shrunk.PendingDrainLimit(nil)
	plan := Plan{
		Cluster: cluster, Owner: p.String(), Drain: shrunk.Time().In(d.Target.Sources[0].Plan().Zone()),
		machines: machines, surplus: int(scaledown.CountRemaining(machines) - remaining), timeoutsOf: limit.Policy().TimeoutsOf,
		pool: p, countsEarly: slices.ContainsFunc(d.Target.Sources, choosesEarly),
	}
	if remaining > 0 {
		plan.longestChoice = decide.LongestChoice(p)
	}
	if grown, found := findDecision(shrunk, func(then sizing.Decision) bool { return replicasOf(then) > remaining }); found {
		plan.Reopens = grown.Time()
	}
	return plan, true
}

func choosesEarly(s sizing.Source) bool { return s.WhenIdle || len(s.Notices) > 0 }

func replicasOf(d sizing.Decision) int32 { return d.Replicas - d.UndrainedReplicas() }

// findDecision returns the first decision that matches, starting with the present one.
func findDecision(d sizing.Decision, matches func(sizing.Decision) bool) (sizing.Decision, bool) {
	for i, exists := 0, true; exists && i < maxTransitions; i++ {
		if matches(d) {
			return d, true
		}
		d, exists = d.Next()
	}
	return d, false
}

// keepsOffAt reports whether the Nodes of the plan are cordoned or gone at a time.
func (p Plan) keepsOffAt(t time.Time) bool {
	return !p.Drain.After(t) && (p.Reopens.IsZero() || p.Reopens.After(t))
}

// NodeNames returns the Nodes whose Pods the forecast of the plan needs.
func (p Plan) NodeNames() []string {
	return lists.Map(lists.Filter(p.machines, hasRunningNode), func(m clusterv1.Machine) string { return m.Status.NodeRef.Name })
}
