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

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// checkSchedules checks all objects that have or follow a schedule.
func (d *diagnosis) checkSchedules(usages []*usage) {
	poolsOf := map[types.UID][]*usage{}
	for _, u := range usages {
		d.problems.Insert(u.delays()...)
		if u.isPool() {
			d.checkPool(u)
		}
		for _, sp := range u.scheduledPools {
			poolsOf[sp.UID] = append(poolsOf[sp.UID], u)
		}
	}
	for i := range d.scheduledMachines {
		d.checkScheduledMachine(&d.scheduledMachines[i])
	}
	for i := range d.scheduledPools {
		d.checkScheduledPool(&d.scheduledPools[i], poolsOf[d.scheduledPools[i].UID])
	}
	for i := range d.sharedSchedules {
		d.checkSharedSchedule(&d.sharedSchedules[i])
	}
}

// delays explains why the manager has not acted on the current schedule. It needs no status.
func (u *usage) delays() []problem {
	switch {
	case u.isDelayedByPause():
		return []problem{{*u.pausedBy, pausedTooLong, ""}}
	case u.lateEdge != "":
		return []problem{{u.subject, edgeMissed, u.lateEdge}}
	}
	return nil
}

func (d *diagnosis) checkPool(u *usage) {
	if u.excess > 0 {
		d.problems.Insert(problem{u.subject, poolLeftOn, ""})
	}
	switch { // The ClusterClass variable has no ScheduledPool that reports these.
	case len(u.schedules) > 0, u.pausedBy != nil, d.clusters[u.clusterKey()].isDeleting():
	case isScalingRefused(u.object):
		d.problems.Insert(problem{u.subject, poolScheduleNotApplied, conditions.GetReason(u.object, pool.ReplicasScheduledCondition)})
	case u.lateEdge != "": // It has its own alert.
	case u.deletionOverdue:
		d.problems.Insert(problem{u.subject, hostNotDeleted, ""})
	case u.missed() > 0:
		d.problems.Insert(problem{u.subject, nodeMissing, ""})
	}
}

func (d *diagnosis) checkScheduledMachine(sm *v1alpha1.ScheduledMachine) {
	who := subjectOf(machineKind, sm, sm.Spec.ClusterName)
	found := taintProblems(who, sm)
	switch {
	case isOverdue(sm.Status.Outcome, v1alpha1.HostNotDeletedReason):
		found = append(found, problem{who, hostNotDeleted, ""})
	case sm.Status.Phase == v1alpha1.PhaseError:
		found = append(found, d.blameSharedSchedule(sm, problem{who, machineMissing, conditions.GetReason(sm, v1alpha1.ReadyCondition)}))
	case isOverdue(sm.Status.Outcome, v1alpha1.NodeMissingReason) && !conditions.IsTrue(sm, v1alpha1.NodeHeldCondition):
		found = append(found, problem{who, nodeMissing, ""})
	}
	if conditions.IsFalse(sm, v1alpha1.ReclaimArmedCondition) && !isOverdue(sm.Status.Outcome, v1alpha1.NodeMissingReason) {
		found = append(found, problem{who, reclaimNotArmed, conditions.GetReason(sm, v1alpha1.ReclaimArmedCondition)})
	}
	activation, cleanup := announcedEdges(sm)
	switch first := requeue.Earliest(activation, cleanup); {
	case first.IsZero(), first.After(d.now):
	case first.Equal(activation):
		found = append(found, problem{who, edgeMissed, lateness.Activation})
	default:
		found = append(found, problem{who, edgeMissed, lateness.Cleanup})
	}
	d.check(who, sm, sm.Status.ObservedGeneration, found)
}

func (d *diagnosis) checkScheduledPool(sp *v1alpha1.ScheduledPool, pools []*usage) {
	who, reason := subjectOf(poolKind, sp, sp.Spec.ClusterName), conditions.GetReason(sp, v1alpha1.ReadyCondition)
	var found []problem
	if conditions.IsTrue(sp, v1alpha1.TaintOwnershipConflictCondition) {
		found = append(found, problem{who, taintConflict, ""})
	}
	notApplied := scheduledPoolState(sp) == poolNotApplied
	switch p := (problem{who, poolScheduleNotApplied, reason}); {
	case !notApplied:
	case reason == v1alpha1.PoolScalingPendingReason:
		found = append(found, blamePools(p, slices.DeleteFunc(slices.Clone(pools), func(u *usage) bool { return u.lateEdge == "" }))...)
	default:
		found = append(found, d.blameSharedSchedule(sp, p))
	}
	if isOverdue(sp.Status.Outcome, v1alpha1.HostNotDeletedReason) {
		found = append(found, blamePools(problem{who, hostNotDeleted, ""}, d.overdueForHosts(pools))...)
	}
	if isOverdue(sp.Status.Outcome, v1alpha1.NodeMissingReason) {
		// A schedule that is not applied to one pool does not explain the missing Nodes of another.
		unexplained := slices.DeleteFunc(overdueForNodes(pools, d.now), func(u *usage) bool { return u.suspended || isScalingRefused(u.object) })
		if !notApplied || len(unexplained) > 0 {
			found = append(found, blamePools(problem{who, nodeMissing, ""}, unexplained)...)
		}
	}
	d.check(who, sp, sp.Status.ObservedGeneration, found)
}

// blamePools returns the problem of a ScheduledPool for each Cluster with an affected pool. If the manager has not
// scaled that pool, it returns the cause instead.
func blamePools(p problem, affected []*usage) (found []problem) {
	for _, u := range affected {
		if causes := u.delays(); len(causes) > 0 {
			found = append(found, causes...)
		} else {
			p.clusterName = u.clusterName
			found = append(found, p)
		}
	}
	if len(found) == 0 {
		return []problem{p}
	}
	return found
}

func (d *diagnosis) checkSharedSchedule(s *v1alpha1.SharedSchedule) {
	who := subjectOf(sharedKind, s, "")
	var found []problem
	switch reason := conditions.GetReason(s, v1alpha1.ExceptionsCurrentCondition); {
	case conditions.IsTrue(s, v1alpha1.StalledCondition):
		found = []problem{d.blameSharedSchedule(s, stallOf(s))}
	case ptr.Deref(s.Status.Users, 0) > 0 && slices.Contains(expiryReasons, reason):
		found = []problem{{who, holidaysRunningOut, reason}}
	}
	d.check(who, s, s.Status.ObservedGeneration, found)
}

func stallOf(s *v1alpha1.SharedSchedule) problem {
	return problem{subjectOf(sharedKind, s, ""), stalled, conditions.GetReason(s, v1alpha1.StalledCondition)}
}

// blameSharedSchedule returns the problem of a missing or stalled SharedSchedule that the object uses, directly or
// indirectly. If there is none, it returns the object's own problem.
func (d *diagnosis) blameSharedSchedule(o client.Object, own problem) problem {
	direct := schedule.References(inputs.ScheduleOf(o), o.GetNamespace())
	var indirect []client.ObjectKey
	for _, key := range direct {
		if s := d.sharedByName[key]; s != nil {
			indirect = append(indirect, schedule.References(s.Spec, s.Namespace)...)
		}
	}
	for _, key := range slices.Concat(indirect, direct) {
		switch s := d.sharedByName[key]; {
		case s == nil:
			return problem{subject{kind: sharedKind, namespace: key.Namespace, name: key.Name}, scheduleMissing, ""}
		case conditions.IsTrue(s, v1alpha1.StalledCondition):
			return stallOf(s)
		}
	}
	return own
}
