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

// Package diagnosis reads the manager's verdicts, decides whether they are current, and groups the problems by cause.
// The metrics export the result, and `kubectl 5spot status` prints it. Without a verdict, it uses the conditions.
package diagnosis

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Values of [Problem.Alert]. Each has a rule in templates/alerts/5spot.yaml.
const (
	clusterUnreachable     = "ClusterUnreachable"
	edgeMissed             = "EdgeMissed"
	holidaysRunningOut     = "HolidaysRunningOut"
	hostNotDeleted         = "HostNotDeleted"
	installationStuck      = "InstallationStuck"
	machineMissing         = "MachineMissing"
	needsAttention         = "NeedsAttention"
	nodeGateNotReady       = "NodeGateNotReady"
	nodeHeld               = "NodeHeld"
	nodeMissing            = "NodeMissing"
	notReady               = "NotReady"
	notReconciled          = "NotReconciled"
	pausedTooLong          = "PausedTooLong"
	poolLeftOn             = "PoolLeftOn"
	poolScheduleNotApplied = "PoolScheduleNotApplied"
	reclaimNotArmed        = "ReclaimNotArmed"
	scheduleMissing        = "ScheduleMissing"
	stalled                = "Stalled"
	taintConflict          = "TaintConflict"
)

// lastingProblems do not pass with time, so they remain valid while a pause keeps the status from being updated.
var lastingProblems = sets.New(
	holidaysRunningOut, machineMissing, nodeHeld, nodeMissing, pausedTooLong, poolScheduleNotApplied, scheduleMissing, stalled, taintConflict,
)

// Problem names the object that a user must fix, so that objects with a common cause share one.
type Problem struct {
	Subject
	// Alert is the name of the alert that fires if the problem lasts, without the prefix FiveSpot.
	Alert, Reason string
}

// Verdict is the state of one object.
type Verdict struct {
	health.Finding
	// Published is true if the manager has published a verdict on the object.
	Published bool
	// lagging is the finding about an update that the manager owes. It is empty if the status is current.
	lagging health.Finding
	// awaitsScaling is true for a pool if its status says that the manager has yet to scale it.
	awaitsScaling bool
	// hasMissedDeadline is true for a pool if a ScheduledPool reports its overdue Nodes or hosts, or its failed start.
	hasMissedDeadline bool
	// Cause describes the fault of another object that explains the finding, or is empty.
	Cause string
	// ReadyNodes is the manager's count for a pool, or nil if there is no current one.
	ReadyNodes *int32
	// ProviderReports is true if the status quotes the infrastructure provider about a start or a stop.
	ProviderReports bool
	// Covered is true for a ScheduledPool if the verdict on one of its pools is at least as bad.
	Covered bool
}

// Result is the state of a fleet.
type Result struct {
	Problems sets.Set[Problem]
	// Stalls holds the reason of each Stalled condition that is True.
	Stalls map[Subject]string

	verdicts    map[Subject]*Verdict
	unreachable sets.Set[client.ObjectKey]
}

// Verdict returns the state of an object. An outage replaces every finding that it can have caused.
func (r Result) Verdict(who Subject) Verdict {
	v := *cmp.Or(r.verdicts[who], r.verdicts[who.inAnyCluster()], &Verdict{})
	if !r.unreachable.Has(who.ClusterKey()) {
		return v
	}

	v.ReadyNodes = new(int32)
	if v.SurvivesOutage() {
		return v
	}

	v.Cause = capi.DescribeOutage(who.ClusterKey().String())
	if v.Reason != v1alpha1.ClusterUnreachableReason || v.Message == "" { // Only the manager knows the connection's error.
		v.Finding = health.Of(v1alpha1.ClusterUnreachableReason, v.Cause)
	}
	return v
}

type examiner struct {
	*Fleet
	Result
	// pauses holds the objects on which a pause is set.
	pauses sets.Set[Subject]
	// lasting holds the warnings that no other problem explains or hides.
	lasting []Problem
	// reportedByMachine holds the pools without a schedule whose verdict repeats the problem of one of their Machines.
	reportedByMachine []Subject
}

// Diagnose judges the objects of a fleet, and the hosts of its ScheduledMachines and pools.
func Diagnose(f *Fleet, hosts []*Hosts) Result {
	e := &examiner{
		Fleet:  f,
		Result: Result{sets.New[Problem](), map[Subject]string{}, map[Subject]*Verdict{}, f.Unreachable},
		pauses: sets.New[Subject](),
	}

	for key := range f.Unreachable {
		e.Problems.Insert(Problem{clusterSubject(key), clusterUnreachable, ""})
	}

	each(f.ScheduledMachines, e.checkScheduledMachine)
	each(f.SharedSchedules, e.checkSharedSchedule)
	each(f.Gates, e.checkGate)
	each(f.Addons, e.checkAddon)
	each(f.Installations, e.checkInstallation)
	each(f.Bookings, e.checkBooking)
	e.checkHosts(hosts)
	e.checkUnscheduledPools()
	e.blameExceptions()
	e.checkMachines(hosts)
	e.reportRemaining(hosts)
	e.reportPauses()
	e.Problems.Insert(e.lasting...)
	return e.Result
}

// reportRemaining adds a problem for each verdict that needs attention and has none, such as a lost Node before its
// deadline.
func (e *examiner) reportRemaining(hosts []*Hosts) {
	reported := sets.New(e.reportedByMachine...)
	inSomeCluster := sets.New[Subject]()
	for p := range e.Problems {
		reported.Insert(p.Subject)
		inSomeCluster.Insert(p.inAnyCluster())
	}

	for _, h := range hosts {
		if len(h.Schedules) > 0 && e.verdict(h.Subject).IsFailedWindow() { // Its series can name the ScheduledPool instead.
			reported.Insert(h.Subject)
		}
		if e.verdict(h.Subject).Health == health.Warning { // The problem of its schedule is then about another pool.
			continue
		}
		if reported.HasAny(h.Owners()...) {
			reported.Insert(h.Subject)
		}
	}
	for who, v := range e.verdicts {
		hasProblem := inSomeCluster.Has(who) || reported.HasAny(who, who.inAnyCluster(), clusterSubject(who.ClusterKey()))
		onlyPaused := v.Health == health.Warning && (v.IsPause() || v.Reason == StaleReason)
		explained := hasProblem || onlyPaused || v.Covered || v.Cause != ""
		switch {
		case explained || !v.NeedsAttention():
		case v.Health == health.Warning:
			e.Problems.Insert(Problem{who, needsAttention, v.Reason})
		default:
			e.Problems.Insert(Problem{who, notReady, v.Reason})
		}
	}
}

func each[T any](all []T, check func(*T)) {
	for i := range all {
		check(&all[i])
	}
}

// verdict returns the verdict on an object, for the checks to raise.
func (e *examiner) verdict(who Subject) *Verdict {
	if e.verdicts[who] == nil {
		e.verdicts[who] = &Verdict{}
	}
	return e.verdicts[who]
}

// judge sets the verdict on an object from its status. nextChange and measured are zero for kinds that lack them.
func (e *examiner) judge(who Subject, o status.Object, observedGeneration int64, nextChange time.Time, measured *v1alpha1.Outcome) *Verdict {
	v := e.verdict(who)
	v.Finding, v.Published = health.Published(o)
	v.ProviderReports = measured != nil && measured.ProviderReports
	switch {
	case !v.Published:
	case conditions.IsTrue(o, v1alpha1.PausedCondition): // The verdict is updated, but the times are not.
		nextChange = time.Time{}
		measured = nil
	default:
		nextChange = instants.Earliest(nextChange, e.endOfProgress(o, v.Finding))
	}

	pausedBy := e.PausedBy(who, o)
	e.notePause(pausedBy)
	owed := e.findLag(o, observedGeneration, nextChange, measured)
	switch {
	case owed.message == "":
	case pausedBy == nil:
		v.lagging = e.findingOf(owed)
	case !v.Stalls(): // The hosts show whether the pause delays anything.
		v.lagging = health.Warning.Because(StaleReason, owed.message+". Unpause the object or its Cluster")
	}

	v.allowFor(v.lagging)
	if e.hasOutlivedCluster(who, o) && v.Reason != v1alpha1.HostNotDeletedReason {
		v.Health = min(v.Health, health.Progressing)
	}
	return v
}

// report applies the rules that all kinds share to the problems that were found in an object's status. Stalled is a
// problem only if none of them explains it.
func (e *examiner) report(who Subject, o status.Object, observedGeneration int64, found []Problem) {
	pause := e.PausedBy(who, o)
	if pause != nil {
		found = slices.DeleteFunc(found, func(p Problem) bool { return !lastingProblems.Has(p.Alert) })
	}
	if conditions.IsTrue(o, v1alpha1.StalledCondition) {
		e.Stalls[who] = conditions.GetReason(o, v1alpha1.StalledCondition)
		if len(found) == 0 {
			found = []Problem{{who, stalled, e.Stalls[who]}}
		}
	}

	switch {
	case e.hasOutlivedCluster(who, o):
		found = slices.DeleteFunc(found, func(p Problem) bool { return p.Alert != hostNotDeleted })
	case pause != nil || observedGeneration == o.GetGeneration() || !o.GetDeletionTimestamp().IsZero():
	case observedGeneration == 0:
		found = []Problem{{who, notReconciled, ""}}
	default:
		found = append(found, Problem{who, notReconciled, ""})
	}
	e.Problems.Insert(found...)
}
