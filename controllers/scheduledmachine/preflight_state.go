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

package scheduledmachine

import (
	"sync"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// preflight holds the in-memory state of the preflight checks, which create the next Machine's objects in
// a dry run. The zero value is ready to use and safe for concurrent use.
type preflight struct {
	// results maps the key of each ScheduledMachine to its latest *preflightResult.
	results sync.Map
	// timeouts maps a GroupKind to the time at which a dry run of that kind last timed out.
	timeouts sync.Map
	// running is the number of preflight checks in progress.
	running atomic.Int32
}

// preflightResult is the latest ObjectsValid condition of a ScheduledMachine. It is kept in memory because
// the informer cache may not contain the condition yet. A reconcile would then drop the condition from
// status, which could make Ready True by mistake and, under load, cause an endless series of status writes.
type preflightResult struct {
	condition metav1.Condition
	uid       types.UID
	specHash  string
	checkedAt time.Time
}

// record stores the result of a preflight check.
func (p *preflight) record(sm *v1alpha1.ScheduledMachine, condition metav1.Condition, now time.Time) {
	condition.ObservedGeneration = sm.Generation
	p.results.Store(client.ObjectKeyFromObject(sm), &preflightResult{condition: condition, uid: sm.UID, specHash: hashWithoutTaints(sm.Spec), checkedAt: now})
}

// lastResult returns the stored preflight result if it applies to the current spec, and nil otherwise.
func (p *preflight) lastResult(sm *v1alpha1.ScheduledMachine) *preflightResult {
	stored, _ := p.results.Load(client.ObjectKeyFromObject(sm))
	last, ok := stored.(*preflightResult)
	switch {
	case !ok || last.uid != sm.UID:
		return nil
	case last.condition.ObservedGeneration == sm.Generation:
		return last
	case last.condition.Reason == v1alpha1.ObjectsAcceptedReason && last.specHash == hashWithoutTaints(sm.Spec):
		// Only spec.nodeTaints changed, which cannot affect the dry runs. Reuse their result, because repeating them
		// would delay applying the new taints.
		return last
	default:
		return nil
	}
}

// hashWithoutTaints returns a hash of all spec fields except nodeTaints.
func hashWithoutTaints(spec v1alpha1.ScheduledMachineSpec) string {
	spec.NodeTaints = nil
	return hashJSON(spec)
}

// forget drops the stored result of a ScheduledMachine that this controller no longer reconciles.
func (p *preflight) forget(key client.ObjectKey) { p.results.Delete(key) }

// runIfBelowLimit calls check unless maxConcurrentPreflights checks are already in progress.
func (p *preflight) runIfBelowLimit(check func()) {
	defer p.running.Add(-1)
	if p.running.Add(1) <= maxConcurrentPreflights {
		check()
	}
}

// backOff suspends dry runs of a kind for timedOutKindBackoff.
func (p *preflight) backOff(kind schema.GroupKind) { p.timeouts.Store(kind, time.Now()) }

// isBackingOff reports whether dry runs of a kind are suspended after a recent timeout.
func (p *preflight) isBackingOff(kind schema.GroupKind) bool {
	timedOut, ok := p.timeouts.Load(kind)
	return ok && time.Since(timedOut.(time.Time)) <= timedOutKindBackoff
}
