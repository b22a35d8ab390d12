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

package preflight

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

// minRepeatInterval is the shortest time between two failing dry runs of the same spec.
const minRepeatInterval = 2 * time.Second

// Checker holds the in-memory state of the preflight checks, which create the next Machine's objects in
// a dry run. The zero value is ready to use and safe for concurrent use.
type Checker struct {
	// results maps the key of each ScheduledMachine to its latest *checkResult.
	results sync.Map
	// timeouts maps a dryRunClass to the time at which such a dry run last timed out.
	timeouts sync.Map
	// running is the number of preflight checks in progress.
	running atomic.Int32
	// accepted holds the recent dry runs that have succeeded, by the hash of their object without its name.
	accepted memo.Reads[string, struct{}]
	// controlPlanes holds the recently read versions of control planes.
	controlPlanes controlPlaneCache
}

// checkResult is the latest ObjectsValid condition of a ScheduledMachine. It is kept in memory because
// the informer cache may not contain the condition yet. A reconcile would then drop the condition from
// status, which could make Ready True by mistake and, under load, cause an endless series of status writes.
type checkResult struct {
	condition metav1.Condition
	uid       types.UID
	specHash  string
	// poolHash identifies the values that the pool supplied.
	poolHash string
	// findings describes the errors and warnings in the condition that did not come from the dry run.
	findings string
	// errs holds all errors and warnings of the dry run and of those findings.
	errs []error
	// templates are those that the dry run has used.
	templates templateVersions
	// realTime is the real time of the check.
	realTime time.Time
	// checked is the time of the check, and pollAt that of the next poll, both on the injected clock.
	checked, pollAt time.Time
	// isExpired is true if the next check must neither reuse this result nor the shared reads of templates.
	isExpired bool
}

// isDue reports whether the check must run again. The receiver is nil if there is no result for the current spec.
func (r *checkResult) isDue(ctx context.Context, s Subject, findings []error) bool {
	switch {
	case r == nil:
		return true
	case r.findings != fmt.Sprint(findings) || r.poolHash != s.poolHash():
		return true
	case !r.isSuccess():
		// Do not repeat a dry run that has only just failed. Writing its result to the status triggers another
		// reconcile, which would otherwise repeat it immediately.
		return time.Since(r.realTime) > minRepeatInterval
	case !r.coversEdits(s):
		return true
	}

	isPollDue := !s.Now.Before(r.pollAt)
	return isPollDue && !r.renew(ctx, s)
}

func (r *checkResult) isSuccess() bool { return r != nil && r.condition.Status == metav1.ConditionTrue }

func (r *checkResult) coversEdits(s Subject) bool {
	return !slices.ContainsFunc(s.Sources.All(), func(c providers.Source) bool {
		edited := s.EditedTemplates.Get(c.Role)
		return edited != "" && edited != r.templates.Get(c.Role)
	})
}

// AcceptsEdits reports whether the latest check has used the current values of the pool and the edited templates, and
// has not failed. ObjectsValid does not show that, because neither changes the ScheduledMachine's generation.
func (r *Checker) AcceptsEdits(s Subject) bool {
	last := r.lastResult(s.ScheduledMachine)
	if last == nil || last.condition.Status == metav1.ConditionFalse {
		return false
	}
	return last.poolHash == s.poolHash() && last.coversEdits(s)
}

func (s Subject) poolHash() string { return providers.HashJSON(s.FromPool) }

func (r *checkResult) hasFindings() bool { return r.findings != fmt.Sprint([]error{}) }

// renew keeps a successful result until the next poll, and reports false if it has expired or its inputs have changed.
func (r *checkResult) renew(ctx context.Context, s Subject) bool {
	// Removing a label or an owner ends this warning, but does not change the version of the template.
	warnsAboutTemplate := r.condition.Reason == v1alpha1.TemplateWillGoReason
	isRenewable := !warnsAboutTemplate && s.Now.Before(s.expiryOf(r.checked))
	if !isRenewable || !s.hasSameInputs(ctx, r.templates) {
		return false
	}

	r.pollAt = s.nextPoll(r.checked)
	return true
}

// record stores the current ObjectsValid condition as the result of a preflight check.
func (r *Checker) record(s Subject, findings []error) *checkResult {
	result := &checkResult{
		condition: *Current(s.ScheduledMachine), uid: s.ScheduledMachine.UID, specHash: hashWithoutTaints(s.ScheduledMachine.Spec), findings: fmt.Sprint(findings),
		realTime: time.Now(), checked: s.Now, pollAt: s.nextPoll(s.Now), poolHash: s.poolHash(),
	}
	r.results.Store(client.ObjectKeyFromObject(s.ScheduledMachine), result)
	return result
}

// lastResult returns the stored preflight result if it applies to the current spec, and nil otherwise.
func (r *Checker) lastResult(sm *v1alpha1.ScheduledMachine) *checkResult {
	stored, _ := r.results.Load(client.ObjectKeyFromObject(sm))
	last, ok := stored.(*checkResult)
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
	return providers.HashJSON(spec)
}

// NotePause has the check repeated after a pause if the spec refers to templates. A restore pauses the Cluster and can
// remove their owner references, without which `clusterctl move` leaves them behind.
func (r *Checker) NotePause(sm *v1alpha1.ScheduledMachine) {
	hasOwnTemplate := sm.Spec.BootstrapRef != nil || sm.Spec.InfrastructureRef != nil
	last := r.lastResult(sm)
	if last != nil && hasOwnTemplate {
		last.isExpired = true
	}
}

// Forget drops the stored result of a ScheduledMachine that this controller no longer reconciles.
func (r *Checker) Forget(key client.ObjectKey) { r.results.Delete(key) }

// runIfBelowLimit calls check unless maxConcurrentPreflights checks are already in progress.
func (r *Checker) runIfBelowLimit(check func()) {
	defer r.running.Add(-1)
	if r.running.Add(1) <= maxConcurrentPreflights {
		check()
	}
}

// dryRunClass identifies the dry runs that pass through the same webhooks. A webhook can select namespaces.
type dryRunClass struct {
	kind      schema.GroupKind
	namespace string
}

// backOff suspends the dry runs of a class for timedOutKindBackoff.
func (r *Checker) backOff(class dryRunClass) { r.timeouts.Store(class, time.Now()) }

// isBackingOff reports whether the dry runs of a class are suspended after a recent timeout.
func (r *Checker) isBackingOff(class dryRunClass) bool {
	timedOut, ok := r.timeouts.Load(class)
	return ok && time.Since(timedOut.(time.Time)) <= timedOutKindBackoff
}
