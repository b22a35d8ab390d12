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

package status

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

const (
	// progressDelay is how long a status that only reports progress waits for further changes.
	progressDelay = 3 * time.Second
	// startDelay applies to the first status of a starting or edited ScheduledMachine. When many windows open, it lets their
	// Machines be created first.
	startDelay = 500 * time.Millisecond
	// The progress of a ScheduledMachine waits delayPerObject longer for each other object that has progress to report, up
	// to maxProgressDelay. When many windows open, all Machines start more slowly, and each would report more steps.
	delayPerObject, maxProgressDelay = 500 * time.Millisecond, time.Minute
)

// Combiner combines status writes that only report progress. A status write costs the API server as much as
// creating a Machine, and a starting Machine changes many times. Results and problems are never delayed. The zero
// value is ready to use.
type Combiner struct {
	mu sync.Mutex
	// pending holds the objects whose status is waiting.
	pending map[client.ObjectKey]pendingStatus
}

// pendingStatus has the start and the end of a delay. since is zero while the status is held.
type pendingStatus struct{ since, due time.Time }

// Delay returns zero if a status should be written now. Otherwise the caller should discard the status, and
// compute it again after the delay. Delay sets the verdict of the updated object.
func (c *Combiner) Delay(before, updated Object, now time.Time) time.Duration {
	key := client.ObjectKeyFromObject(updated)
	Publish(updated, now)
	if limit := longestDelay(before, updated); limit > 0 && Differs(before, updated) {
		_, isMachine := updated.(*v1alpha1.ScheduledMachine)
		if delay := c.postpone(key, now, limit, isMachine && limit == progressDelay); delay > 0 {
			return delay
		}
	}
	c.Forget(key)
	return 0
}

// postpone marks the status of an object as pending, and returns how much of the limit is left.
func (c *Combiner) postpone(key client.ObjectKey, now time.Time, limit time.Duration, growsWithLoad bool) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.pending == nil {
		c.pending = map[client.ObjectKey]pendingStatus{}
	}

	p, isPending := c.pending[key]
	others := len(c.pending)
	if isPending {
		others--
	}
	if p.since.IsZero() {
		p.since = now
	}
	if growsWithLoad {
		limit = min(limit+time.Duration(others)*delayPerObject, maxProgressDelay)
	}

	p.due = p.since.Add(limit)
	c.pending[key] = p
	return p.due.Sub(now)
}

// DelayAfterQuiet is like [Combiner.Delay], but keeps progress back for a quiet time. The usual delay begins after that time.
func (c *Combiner) DelayAfterQuiet(before, updated Object, now time.Time, quiet time.Duration) time.Duration {
	delay := c.Delay(before, updated, now)
	if quiet <= 0 || delay == 0 || longestDelay(before, updated) != progressDelay {
		return delay
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pending[client.ObjectKeyFromObject(updated)] = pendingStatus{due: now.Add(quiet)}
	return quiet
}

// Remaining returns how long the status of an object will still wait, or zero. Until then, further progress needs no reconcile.
func (c *Combiner) Remaining(key client.ObjectKey, now time.Time) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return max(c.pending[key].due.Sub(now), 0)
}

// Forget drops the state of an object that is no longer reconciled.
func (c *Combiner) Forget(key client.ObjectKey) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.pending, key)
}

// longestDelay returns progressDelay if Ready keeps a reason of progress, the phase stays, and no other condition
// reports a new result or problem.
func longestDelay(before, updated Object) time.Duration {
	reason := conditions.GetReason(updated, v1alpha1.ReadyCondition)
	sm, isMachine := updated.(*v1alpha1.ScheduledMachine)
	isShutdown := reason == v1alpha1.WaitingForShutdownGraceReason || reason == v1alpha1.DrainBlockedReason
	switch {
	case changesOnlyPoolMessages(before, updated) || (isMachine && changesOnlyWhyNodeIsMissing(before.(*v1alpha1.ScheduledMachine), sm)):
		return progressDelay
	case !health.RuleOf(reason).Frequent || !maps.Equal(failuresOfPools(before), failuresOfPools(updated)):
		return 0
	case slices.EqualFunc(before.GetConditions(), updated.GetConditions(), haveSameResult) &&
		(!isMachine || sm.Status.Phase == before.(*v1alpha1.ScheduledMachine).Status.Phase):
		return progressDelay
	case isMachine && !isShutdown && reason != conditions.GetReason(before, v1alpha1.ReadyCondition):
		return startDelay
	}
	return 0
}

// failuresOfPools returns the reason of each failed window that a ScheduledPool lists, by the name of its pool.
func failuresOfPools(o Object) map[string]string {
	sp, isPool := o.(*v1alpha1.ScheduledPool)
	if !isPool {
		return nil
	}

	reasons := map[string]string{}
	for _, p := range sp.Status.PoolStatuses {
		if p.LastFailedWindow != nil {
			reasons[p.Name] = p.LastFailedWindow.Reason
		}
	}
	return reasons
}

// changesOnlyPoolMessages reports whether two versions of a ScheduledPool differ only in the messages and the known hosts of its pools.
func changesOnlyPoolMessages(before, updated Object) bool {
	withoutMessages := func(o Object) *v1alpha1.ScheduledPoolStatus {
		st := o.(*v1alpha1.ScheduledPool).Status.DeepCopy()
		for i := range st.PoolStatuses {
			st.PoolStatuses[i].Message = ""
			st.PoolStatuses[i].Verdict.Message = ""
		}
		st.Verdict.Message = ""
		st.KnownHosts = nil
		return st
	}

	_, isPool := updated.(*v1alpha1.ScheduledPool)
	return isPool && equality.Semantic.DeepEqual(withoutMessages(before), withoutMessages(updated))
}

// changesOnlyWhyNodeIsMissing reports whether two versions of a ScheduledMachine without a Node differ only in the message
// of NodeTainted. That message can change before Ready shows that a Machine is starting.
func changesOnlyWhyNodeIsMissing(before, updated *v1alpha1.ScheduledMachine) bool {
	old := conditions.Get(before, v1alpha1.NodeTaintedCondition)
	if old == nil || old.Reason != v1alpha1.NoNodeYetReason || old.Message == conditions.GetMessage(updated, old.Type) {
		return false
	}
	reverted := updated.Status.DeepCopy()
	reverted.Verdict = before.Status.Verdict
	if c := meta.FindStatusCondition(reverted.Conditions, old.Type); c != nil {
		c.Message = old.Message
	}
	return equality.Semantic.DeepEqual(&before.Status, reverted)
}

func haveSameResult(a, b metav1.Condition) bool {
	isPending := func(c metav1.Condition) bool {
		// A Machine that has become Ready is reported together with the taints of its Node, which follow at once.
		isResult := c.Status == metav1.ConditionTrue && c.Type != v1alpha1.MachineReadyCondition
		return c.Type != v1alpha1.ReadyCondition && !isResult && !NeedsUserAction(c.Reason)
	}
	isComparable := a.Type == b.Type && a.ObservedGeneration == b.ObservedGeneration
	hasSameState := (a.Status == b.Status && a.Reason == b.Reason) || (isPending(a) && isPending(b))
	hasSameTransition := a.Type != v1alpha1.ScheduleActiveCondition || a.Message == b.Message // The message has the next transition.
	return isComparable && hasSameState && hasSameTransition
}

// WriteCombined is like [Write], but postpones a status that only reports progress. It adds that delay, and
// [RequeueForVerdict], to the result.
func WriteCombined[T Object](ctx context.Context, w Writer, c *Combiner, owned OwnedFields[T], before, updated T, result ctrl.Result) (ctrl.Result, error) {
	result = util.LowestNonZeroResult(result, RequeueForVerdict(updated))
	if delay := c.Delay(before, updated, time.Now()); delay > 0 {
		return util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: delay}), nil
	}
	return result, Write(ctx, w, owned, before, updated)
}
