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

package decide

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// A Machine can be gone a moment after its drain has ended or its pool has shrunk, so the pool's WindowFailed condition
// is the only evidence. The status reports it as a failed window.

// A verdict has room for these parts of two failures, and for the name of a Machine. The earlier failure needs more, because it names
// Machines at its start and at its end.
const maxLaterFailureBytes, maxEarlierFailureBytes = 250, 500

// Failure returns the WindowFailed condition, or nil. It describes the first failure since a Machine was started, unless
// that is a timed-out drain, which must not hide a failure that needs a person.
func (o *Observed) Failure(d Step, realNow time.Time) *metav1.Condition {
	stored := conditions.Get(o.Pool, pool.WindowFailedCondition)
	isPending := stored != nil && stored.Status == metav1.ConditionUnknown
	switch {
	case stored != nil && o.hasEnded(stored):
		return nil
	case d.IsFrozen() || (stored != nil && stored.Reason != v1alpha1.DrainTimedOutReason):
		return stored
	}

	found := o.findFailure(d, stored, realNow)
	if found != nil && o.hasEnded(found) {
		found = nil
	}

	staysPending := isPending && found != nil && found.Status == stored.Status
	switch {
	case staysPending: // The order of the Machines varies, and the message must not.
		return stored
	case stored == nil || isPending:
		return found
	case found != nil && found.Reason != stored.Reason:
		if found.Reason != v1alpha1.NodeMissingReason && !o.namesAllLosses() { // Only the stored message has the earlier Machines.
			found.Message = status.Shorten(found.Message, maxLaterFailureBytes) + " Before that: " + status.ShortenMiddle(stored.Message, maxEarlierFailureBytes)
		}
		return found
	default:
		return stored
	}
}

// hasEnded reports whether the pool no longer needs a WindowFailed condition. A MachinePool may never get a Machine, so
// its next start ends the condition. The status keeps its own record until that start is complete.
func (o *Observed) hasEnded(c *metav1.Condition) bool {
	startsWithoutMachines := o.Pool.IsMachinePool() && len(o.Machines) == 0 && o.Pool.ReadyReplicas() < o.Pool.Replicas()
	canFail := o.IsScheduled() || o.Scheduled.HasBegunToStop()
	return !canFail || startsWithoutMachines || pool.IsMadeUpFor(o.Current, c.Reason, c.LastTransitionTime.Time, pool.CreationOfNewestReady(o.Machines))
}

// findFailure returns the condition for what the pool and its Machines show now, or nil. stored may be nil.
func (o *Observed) findFailure(d Step, stored *metav1.Condition, realNow time.Time) *metav1.Condition {
	unseen := o.Pool.UnseenFailure(o.Scheduled, o.Machines, o.Now.Add(-o.scheduledFor(realNow)))
	if unseen != "" {
		return windowFailed(status.NewFailedWindow(realNow, v1alpha1.NodeMissingReason, unseen))
	}

	losses := o.lossesOfScaleDown(d)
	if len(losses) > 0 {
		return windowFailed(status.NewFailedWindow(realNow, losses[0].Reason, losses[0].Message))
	}

	if o.SkipsInterruptedDrains {
		return o.lossOfInterruptedDrains()
	}

	removed := o.Current.ScaledAway(o.Machines)
	c, hasEvidence := o.judgeShutdowns(d, removed, realNow)
	c = cmp.Or(c, o.pendingLossOfDrains())
	if hasEvidence || c != nil {
		return c
	}
	if stored != nil { // The Machines are gone or stay, and nothing has shown that their Pods stopped in time.
		return windowFailed(status.NewFailedWindow(stored.LastTransitionTime.Time, stored.Reason, stored.Message))
	}

	ownTimeout := shutdown.OwnDrainTimeout(o.Pool.MachineSpec())
	at, message := handover.UnseenTimeout(o.Pool, removed, ownTimeout, realNow)
	if at.IsZero() {
		return nil
	}
	return windowFailed(status.NewFailedWindow(at, v1alpha1.DrainTimedOutReason, message))
}

// InterruptedDrains returns the Machines that someone else has deleted while the manager's drain still waited.
func (o *Observed) InterruptedDrains() (interrupted []Member) {
	for i := range o.Machines {
		m := &o.Machines[i]
		if m.DeletionTimestamp.IsZero() {
			continue
		}

		state := shutdown.PoolRecordOf(m)
		if state.Stage == shutdown.Draining && !state.Attempt.IsOver && state.Attempt.Message != "" {
			interrupted = append(interrupted, Member{Machine: m, PoolRecord: state})
		}
	}
	return interrupted
}

func (o *Observed) lossOfInterruptedDrains() *metav1.Condition {
	var messages []string
	var at time.Time
	for _, m := range o.InterruptedDrains() {
		at = instants.Latest(at, m.Machine.DeletionTimestamp.Time)
		messages = append(messages, "Machine "+m.Machine.Name+" was deleted during its drain, for example by a rollout, so its remaining Pods stop with the host", m.Attempt.Message)
	}
	return windowFailed(status.NewFailedWindow(at, v1alpha1.DrainTimedOutReason, sentences.Join(messages...)))
}

// judgeShutdowns returns the condition for the worst shutdown, or nil. hasEvidence is false if no Machine shows a timeout.
// While a host still waits, an Unknown condition holds the failure that its deletion would be.
func (o *Observed) judgeShutdowns(d Step, removed []*clusterv1.Machine, realNow time.Time) (c *metav1.Condition, hasEvidence bool) {
	var lostPods, pending *metav1.Condition
	for _, m := range removed {
		limit := o.DrainLimit(d, m)
		remains := handover.RemainsInPool(limit, m, realNow)
		waits := remains.WaitsEndedAt.IsZero()
		remains.WaitsEndedAt = cmp.Or(remains.WaitsEndedAt, realNow)
		failed := windowFailed(handover.Judge(limit.Policy(), m, remains).Failure)
		switch {
		case failed == nil || o.hasEnded(failed):
			hasEvidence = hasEvidence || shutdown.PoolRecordOf(m).OutlivedItsPods()
		case waits:
			failed.Status = metav1.ConditionUnknown
			pending = failed
		case failed.Reason == v1alpha1.VolumeDetachTimedOutReason:
			return failed, true
		default:
			lostPods = failed
		}
	}

	c = cmp.Or(lostPods, pending)
	return c, hasEvidence || c != nil
}

// windowFailed returns nil if failed is nil.
func windowFailed(failed *v1alpha1.FailedWindow) *metav1.Condition {
	if failed == nil {
		return nil
	}
	c := pool.FailureCondition(*failed)
	c.Type = pool.WindowFailedCondition
	return &c
}

// scheduledFor returns how long the pool has followed its schedules without a pause, a restore or another obstacle.
func (o *Observed) scheduledFor(realNow time.Time) time.Duration {
	c := conditions.Get(o.Pool, pool.ReplicasScheduledCondition)
	wasFollowing := c != nil && (c.Status == metav1.ConditionTrue || c.Reason == sizing.ScalingBlockedReason)
	if !wasFollowing || o.Scheduled.Obstacle != nil {
		return 0
	}
	return min(realNow.Sub(c.LastTransitionTime.Time), realNow.Sub(shutdown.ResumedAt(o.Pool, realNow)))
}

// lossesOfScaleDown returns what a step loses by lowering the replicas, because the manager's drain has timed out. Lost
// volumes come first.
func (o *Observed) lossesOfScaleDown(d Step) (losses []*status.Problem) {
	for _, m := range o.membersWithLosses(d) {
		position := len(losses)
		if m.Attempt.LossReason == v1alpha1.VolumeDetachTimedOutReason {
			position = 0
		}
		losses = slices.Insert(losses, position, status.NewProblem(m.Attempt.LossReason, m.Attempt.Message))
	}
	return losses
}

// LossEvents returns the Warning Events about what a step loses by lowering the replicas, one for each reason of each Machine.
func (o *Observed) LossEvents(d Step) (events []status.Problem) {
	for _, m := range o.membersWithLosses(d) {
		for _, reason := range slices.Concat([]string{m.Attempt.LossReason}, m.Attempt.OtherLossReasons) {
			events = append(events, status.Problem{Reason: reason, Message: cmp.Or(m.Attempt.EventMessage, m.Attempt.Message)})
		}
	}
	return events
}

// HandoversOfScaleDown explains each drain that a step leaves to Cluster API because the manager has failed.
func (o *Observed) HandoversOfScaleDown(d Step) (messages []string) {
	for _, m := range o.removedBy(d) {
		if m.Attempt.IsLeftToClusterAPI && m.Attempt.Message != "" {
			messages = append(messages, m.Attempt.Message)
		}
	}
	return messages
}

func (o *Observed) membersWithLosses(d Step) []Member {
	return slices.DeleteFunc(o.removedBy(d), func(m Member) bool { return m.Attempt.LossReason == "" })
}

// removedBy returns the Machines that a step removes by lowering the replicas.
func (o *Observed) removedBy(d Step) []Member {
	if d.Replicas >= o.Current.Replicas {
		return nil
	}
	return slices.DeleteFunc(o.Members(), func(m Member) bool { return m.Stage != shutdown.Removing })
}
