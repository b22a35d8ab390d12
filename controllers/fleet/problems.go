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

package fleet

import (
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

var (
	objectProblem = prometheus.NewDesc("caap5spot_object_problem",
		"1 while an object has a problem. The problem label is the name of the alert that fires if it lasts, without the prefix FiveSpot.",
		[]string{"kind", "object_namespace", "name", "cluster_name", "problem", "reason"}, nil)
	objectStalled = prometheus.NewDesc("caap5spot_object_stalled",
		"1 while the Stalled condition of an object is True.", []string{"kind", "object_namespace", "name", "cluster_name", "reason"}, nil)
)

// Values of the problem label. Each has a rule in templates/alerts/5spot.yaml.
const (
	clusterUnreachable     = "ClusterUnreachable"
	edgeMissed             = "EdgeMissed"
	holidaysRunningOut     = "HolidaysRunningOut"
	hostNotDeleted         = "HostNotDeleted"
	installationStuck      = "InstallationStuck"
	machineMissing         = "MachineMissing"
	nodeGateNotReady       = "NodeGateNotReady"
	nodeHeld               = "NodeHeld"
	nodeMissing            = "NodeMissing"
	notReconciled          = "NotReconciled"
	pausedTooLong          = "PausedTooLong"
	poolLeftOn             = "PoolLeftOn"
	poolScheduleNotApplied = "PoolScheduleNotApplied"
	reclaimNotArmed        = "ReclaimNotArmed"
	scheduleMissing        = "ScheduleMissing"
	stalled                = "Stalled"
	taintConflict          = "TaintConflict"
)

type problem struct {
	subject
	label, reason string
}

// diagnosis finds the problems of a snapshot. It reports each one on the object that a user must fix, so that
// objects with a common cause share one series.
type diagnosis struct {
	*snapshot
	problems sets.Set[problem]
	stalls   []prometheus.Metric
	// paused holds the problems of paused objects, by the object that causes the pause.
	paused map[subject][]problem
}

func problemMetrics(s *snapshot, usages []*usage) []prometheus.Metric {
	d := &diagnosis{snapshot: s, problems: sets.New[problem](), paused: map[subject][]problem{}}
	for key, c := range s.clusters {
		if c.isUnreachable() {
			d.problems.Insert(problem{subjectOf(clusterKind, c.object, key.Name), clusterUnreachable, ""})
		}
	}
	d.checkSchedules(usages)
	d.checkMachines(usages)
	for i := range s.gates {
		d.checkGate(&s.gates[i])
	}
	for i := range s.addons {
		addon := &s.addons[i]
		d.check(subjectOf("AetherAddon", addon, ""), addon, addon.Status.ObservedGeneration, nil)
	}
	for i := range s.installations {
		d.checkInstallation(&s.installations[i])
	}
	for cause, found := range d.paused {
		if !d.problems.Has(problem{cause, pausedTooLong, ""}) {
			d.problems.Insert(found...)
		}
	}
	metrics := d.stalls
	for p := range d.problems {
		metrics = append(metrics, gauge(objectProblem, 1, p.labels(p.label, p.reason)...))
	}
	return metrics
}

// lastingProblems do not pass with time, so they remain valid while a pause keeps the status from being updated.
var lastingProblems = []string{holidaysRunningOut, machineMissing, nodeHeld, poolScheduleNotApplied, scheduleMissing, stalled, taintConflict}

// check applies the rules that all kinds share to the problems that were found in an object's status. Stalled is a
// problem only if none of them explains it.
func (d *diagnosis) check(who subject, o status.Object, observedGeneration int64, found []problem) {
	pause := d.pausedBy(who, o)
	if pause != nil {
		found = slices.DeleteFunc(found, func(p problem) bool { return !slices.Contains(lastingProblems, p.label) })
	}
	if conditions.IsTrue(o, v1alpha1.StalledCondition) {
		reason := conditions.GetReason(o, v1alpha1.StalledCondition)
		if d.stalls = append(d.stalls, gauge(objectStalled, 1, who.labels(reason)...)); len(found) == 0 {
			found = []problem{{who, stalled, reason}}
		}
	}
	switch {
	case d.hasOutlivedCluster(who, o):
		found = slices.DeleteFunc(found, func(p problem) bool { return p.label != hostNotDeleted })
	case pause != nil:
		d.paused[*pause] = append(d.paused[*pause], found...)
		return
	case observedGeneration == o.GetGeneration(), !o.GetDeletionTimestamp().IsZero():
	case observedGeneration == 0:
		found = []problem{{who, notReconciled, ""}}
	default:
		found = append(found, problem{who, notReconciled, ""})
	}
	d.problems.Insert(found...)
}

// hasOutlivedCluster tells an object whose Cluster was deleted from one that names a wrong Cluster.
func (d *diagnosis) hasOutlivedCluster(who subject, o status.Object) bool {
	owner := d.clusters[who.clusterKey()]
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		return owner.isDeleting() || owner.object == nil && o.Status.LastScheduledTime != nil
	case *v1alpha1.AetherInstallation:
		return owner.isDeleting() || owner.object == nil
	default: // A ScheduledPool reports this in its own status.
		return owner.isDeleting()
	}
}

// checkMachines checks the taints of the Machines in pools. A ScheduledPool reports one conflict for all its Machines.
func (d *diagnosis) checkMachines(usages []*usage) {
	inConflict := func(sp *v1alpha1.ScheduledPool) bool {
		return conditions.IsTrue(sp, v1alpha1.TaintOwnershipConflictCondition)
	}
	var reported []pool.Pool
	for _, u := range usages {
		if slices.ContainsFunc(u.scheduledPools, inConflict) {
			reported = append(reported, u.object.(pool.Pool))
		}
	}
	for i := range d.machines {
		m := &d.machines[i]
		who := subjectOf("Machine", m, m.Spec.ClusterName)
		owns := func(p pool.Pool) bool {
			key, value := p.MemberLabel()
			return p.GetNamespace() == m.Namespace && m.Labels[key] == value
		}
		for _, p := range taintProblems(who, m) {
			if p.label != taintConflict || !slices.ContainsFunc(reported, owns) {
				d.problems.Insert(p)
			}
		}
	}
}

// taintProblems returns a conflict, or else a hold, because a conflict keeps the hold from ending.
func taintProblems(who subject, o status.Object) []problem {
	switch all := o.GetConditions(); {
	case !o.GetDeletionTimestamp().IsZero():
	case meta.IsStatusConditionTrue(all, v1alpha1.TaintOwnershipConflictCondition):
		return []problem{{who, taintConflict, ""}}
	case meta.IsStatusConditionTrue(all, v1alpha1.NodeHeldCondition):
		return []problem{{who, nodeHeld, ""}}
	}
	return nil
}

// checkGate reports each Cluster separately, so that the outage of one does not hide a problem in another.
func (d *diagnosis) checkGate(g *v1alpha1.NodeGate) {
	var found []problem
	for _, p := range g.Status.Problems {
		who := subjectOf(gateKind, g, p.Cluster)
		switch pause := d.pausedBy(who, g); {
		case pause != nil:
			if p.Reason == v1alpha1.GateNodeGatedReason && !g.Spec.DryRun || p.Reason == v1alpha1.GateRemovingTaintReason {
				d.problems.Insert(problem{*pause, pausedTooLong, ""})
			}
		case !conditions.IsTrue(g, v1alpha1.ReadyCondition) && !slices.Contains(routineGateProblems, p.Reason):
			found = append(found, problem{who, nodeGateNotReady, p.Reason})
		}
	}
	who := subjectOf(gateKind, g, "")
	if reason := conditions.GetReason(g, v1alpha1.ReadyCondition); reason == v1alpha1.InvalidSelectorReason {
		found = []problem{{who, nodeGateNotReady, reason}}
	}
	d.check(who, g, g.Status.ObservedGeneration, found)
}

// routineGateProblems occur while a NodeGate works as intended. Nodes that stay gated have their own metric and alert.
var routineGateProblems = []string{
	v1alpha1.GateNodeGatedReason, v1alpha1.GateAllNodesGatedReason, v1alpha1.GateNeverReadyReason, v1alpha1.GateTaintKeptReason, v1alpha1.GatePausedReason,
}

func (d *diagnosis) checkInstallation(i *v1alpha1.AetherInstallation) {
	who, reason := subjectOf("AetherInstallation", i, i.Name), conditions.GetReason(i, v1alpha1.ReadyCondition)
	allNodesOff := reason == v1alpha1.StartingReason && ptr.Deref(i.Status.Agents.Desired, 1) == 0
	var found []problem
	if !conditions.IsTrue(i, v1alpha1.ReadyCondition) && !slices.Contains(waitingStates, reason) && !allNodesOff {
		found = []problem{{who, installationStuck, reason}}
	}
	d.check(who, i, i.Status.ObservedGeneration, found)
}
