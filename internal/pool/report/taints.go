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

package report

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

const waitingForTaints = "waiting for the manager to update the taints of the Nodes"

// taintsRetry covers a Node cache that lags behind the update of the Machine, which triggers the reconcile.
const taintsRetry = 5 * time.Second

// observeTaints reads what the pool and its Machines report about the taints of its ScheduledPools.
func (p *observedPool) observeTaints(ctx context.Context, c client.Reader, now time.Time) error {
	schedules, err := schedules.Schedules(ctx, c, p.Pool)
	machines, machinesErr := p.Machines(ctx, c)
	stored, _ := p.Taints()
	d := p.DecideTaints(schedules, now, 0)
	p.taints = slices.Concat(p.taints, stored.All())
	p.earlyPods = findEarlyPods(machines)
	p.tainted = map[string]string{v1alpha1.TaintOwnershipConflictReason: d.Conflict}
	note := func(reason, message string) { p.tainted[reason] = cmp.Or(p.tainted[reason], message) }

	if d.Blocked != nil {
		note(d.Blocked.Reason, d.Blocked.Message)
	}
	if mp, ok := p.Object.(*clusterv1.MachinePool); ok && len(machines) == 0 && len(mp.Status.NodeRefs) > 0 {
		note(v1alpha1.InvalidTaintsReason, "its Nodes are not tainted, because it has no Machines: enable MachinePool Machines in the provider, or move nodeTaints to its bootstrap configuration")
	}
	if slices.ContainsFunc(d.All(), func(t v1alpha1.NodeTaint) bool { return !slices.Contains(stored.All(), t) }) {
		note(v1alpha1.TaintsNotObservedReason, "waiting for the manager to store the taints on the pool. If this lasts, check the pool's Events, pause and watch-filter label")
	}

	for i := range machines {
		m := &machines[i]
		switch c := conditions.Get(m, v1alpha1.NodeTaintedCondition); {
		case !m.DeletionTimestamp.IsZero() || !m.Status.NodeRef.IsDefined():
		case c == nil:
			note(v1alpha1.TaintsNotObservedReason, waitingForTaints)
		case c.Reason == v1alpha1.NoNodeYetReason || c.Reason == v1alpha1.NodeNotReadyReason:
			if conditions.IsTrue(m, clusterv1.MachineNodeReadyCondition) { // A Node that is not Ready is no problem of its taints.
				note(v1alpha1.TaintsNotObservedReason, "waiting for the manager to taint the Node of Machine "+m.Name)
			}
		case c.Status != metav1.ConditionTrue:
			note(c.Reason, "Machine "+m.Name+": "+c.Message)
		default:
			p.taintedNodes = append(p.taintedNodes, m.Status.NodeRef.Name)
		}
	}
	return errors.Join(err, machinesErr)
}

// findEarlyPods repeats the Warning of the first Machine whose Node has Pods that overtook its taints, and names the others.
func findEarlyPods(machines []clusterv1.Machine) health.Finding {
	messages := map[string]string{}
	for i := range machines {
		m := &machines[i]
		if conditions.GetReason(m, v1alpha1.NodeHeldCondition) == v1alpha1.EarlyPodsRemainReason && m.DeletionTimestamp.IsZero() {
			messages[m.Name] = conditions.GetMessage(m, v1alpha1.NodeHeldCondition)
		}
	}
	if len(messages) == 0 {
		return health.Finding{}
	}

	names := slices.Sorted(maps.Keys(messages))
	message := messages[names[0]]
	if len(names) > 1 {
		message += ". The condition NodeHeld of these Machines names further Pods: " + status.JoinTruncated(names[1:])
	}
	return health.Of(v1alpha1.EarlyPodsRemainReason, message)
}

// ReadNodeFunc returns a Node, which must not be modified. The result has no name if the Node does not exist. known is
// false if it cannot be read.
type ReadNodeFunc func(cluster client.ObjectKey, name string) (node *corev1.Node, known bool)

// ConfirmTaints reads the Nodes, because a Machine's condition does not show whether it is older than the pool's
// taints. If a Node cannot be read, the last result for the current spec applies.
func (o Observation) ConfirmTaints(read ReadNodeFunc) {
	last := conditions.Get(o.ScheduledPool, v1alpha1.NodeTaintedCondition)
	confirmed := last != nil && last.Status == metav1.ConditionTrue && last.ObservedGeneration == o.ScheduledPool.Generation
	for i := range o.pools {
		p := &o.pools[i]
		stored, _ := p.Taints()
		p.awaitsTaints = slices.ContainsFunc(p.taintedNodes, func(name string) bool {
			node, known := read(p.ClusterKey(), name)
			if !known {
				return !confirmed
			}
			return node.Name != "" && !hasTaints(node, stored.All(), p.taints)
		})
		if p.awaitsTaints {
			p.tainted[v1alpha1.TaintsNotObservedReason] = cmp.Or(p.tainted[v1alpha1.TaintsNotObservedReason], waitingForTaints)
		}
	}
}

// hasTaints reports whether a Node has all wanted taints, and no taint of the manager that is no longer declared.
func hasTaints(node *corev1.Node, wanted, declared []v1alpha1.NodeTaint) bool {
	isMissing := func(want v1alpha1.NodeTaint) bool {
		return !slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool {
			return t.Key == want.Key && t.Value == want.Value && string(t.Effect) == string(want.Effect)
		})
	}
	isObsolete := func(t v1alpha1.NodeTaint) bool { return taints.Index(declared, t) < 0 }
	applied, _ := taints.DecodeRecord(node.Annotations[v1alpha1.AppliedTaintsAnnotation]) // The Machine reports an invalid one.
	return !slices.ContainsFunc(wanted, isMissing) && !slices.ContainsFunc(applied, isObsolete)
}

func taintCheck(is metav1.ConditionStatus, reason string) poolCheck {
	return poolCheck{is, reason, func(p observedPool) string { return p.tainted[reason] }}
}

// taintChecks are in order of precedence.
var taintChecks = []poolCheck{
	taintCheck(metav1.ConditionFalse, v1alpha1.TaintOwnershipConflictReason),
	taintCheck(metav1.ConditionFalse, v1alpha1.InvalidTaintsReason),
	taintCheck(metav1.ConditionFalse, v1alpha1.PatchFailedReason),
	taintCheck(metav1.ConditionFalse, v1alpha1.PoolSchedulePausedReason),
	taintCheck(metav1.ConditionUnknown, v1alpha1.ClusterUnreachableReason),
	taintCheck(metav1.ConditionUnknown, v1alpha1.TaintsNotObservedReason),
}

// removalCheck finds the pools that wait to remove taints, and have or had taints of the named ScheduledPool.
func removalCheck(name string) poolCheck {
	return poolCheck{metav1.ConditionTrue, v1alpha1.PoolSettlingReason, func(p observedPool) string {
		if stored, _ := p.Taints(); stored != nil && !stored.Until.IsZero() && slices.Contains(stored.From, name) {
			return "the taints that are no longer declared will be removed at " + stored.Until.Format(time.RFC3339)
		}
		return ""
	}}
}

// taintedCondition returns the NodeTainted condition, or nil if the ScheduledPool has no taints.
func taintedCondition(seen Observation) *metav1.Condition {
	sp := seen.ScheduledPool
	tainted, found := firstMatch(seen.pools, append(slices.Clip(taintChecks), removalCheck(sp.Name)))
	errs := taints.Validate(sp.Spec.NodeTaints, field.NewPath("spec", "nodeTaints"))
	switch {
	case len(errs) > 0:
		tainted = notReady(v1alpha1.InvalidTaintsReason, errs.ToAggregate().Error())
	case found:
	case len(sp.Spec.NodeTaints) == 0:
		return nil
	default:
		tainted = newReady(metav1.ConditionTrue, v1alpha1.TaintsAppliedReason, "")
	}

	tainted.Type = v1alpha1.NodeTaintedCondition
	return &tainted
}

// withTaints returns the Ready condition with the problem of NodeTainted, which may be nil.
func withTaints(ready metav1.Condition, tainted *metav1.Condition) metav1.Condition {
	if tainted == nil || tainted.Status == metav1.ConditionTrue {
		return ready
	}
	// A NodeTainted readiness gate or the pending taint makes Nodes late, so a failure takes the place of that symptom.
	isCause := ready.Reason == v1alpha1.PoolScalingUpReason && tainted.Status == metav1.ConditionFalse
	if ready.Status == metav1.ConditionTrue || isCause {
		return newReady(tainted.Status, tainted.Reason, tainted.Message)
	}
	return ready
}

// setTaintConditions sets NodeTainted and TaintOwnershipConflict, or removes them if tainted is nil.
func setTaintConditions(sp *v1alpha1.ScheduledPool, tainted *metav1.Condition) {
	if tainted == nil {
		conditions.Delete(sp, v1alpha1.NodeTaintedCondition)
		conditions.Delete(sp, v1alpha1.TaintOwnershipConflictCondition)
		return
	}

	conflict := metav1.Condition{Type: v1alpha1.TaintOwnershipConflictCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.NoConflictReason}
	if tainted.Reason == v1alpha1.TaintOwnershipConflictReason {
		conflict = metav1.Condition{Type: conflict.Type, Status: metav1.ConditionTrue, Reason: tainted.Reason, Message: tainted.Message}
	}

	status.Set(sp, *tainted)
	status.Set(sp, conflict)
}
