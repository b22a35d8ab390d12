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

// Package stuck explains a Machine that does not start or does not go away, in the words of its infrastructure provider.
// A Machine mirrors only the Ready condition of its infrastructure object, and most providers report errors elsewhere.
package stuck

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
)

// A Machine is not examined during the first seconds of its start or deletion, so most Machines cost no request.
const startDelay, deletionDelay = 10 * time.Second, 30 * time.Second

// deletionLimit is how long a provider may take to terminate or deprovision a host. It also applies to a Machine without
// a provider ID, because some providers claim a host long before they set that ID.
const deletionLimit = outcome.ProgressDeadline

// Explainer reads infrastructure objects for one controller. It is safe for concurrent use. A nil Explainer reports only
// what the Machine itself says.
type Explainer struct {
	reader client.Reader
	// clock is the real one, because its times are compared with those of Cluster API.
	clock  clock.PassiveClock
	memory memory
}

// NewExplainer returns an Explainer that reads the metadata of CRDs from cached, and infrastructure objects from live.
func NewExplainer(cached, live client.Reader) *Explainer {
	return &Explainer{reader: capi.ProviderReader{Reader: live, CRDs: cached}, clock: clock.RealClock{}}
}

// Explanation describes why a Machine is stuck. It is empty if the Machine is not.
type Explanation struct {
	// Cause quotes the provider on one line. It is empty if the provider reports nothing.
	Cause string
	// IsError is true if the provider reports a failure, and not only its progress.
	IsError bool
	// Remedy is the command that ends a deletion, or the permission that the manager needs to find the cause.
	Remedy string
	// IsSlowDeletion is true from the time that [SlowAt] returns.
	IsSlowDeletion bool
	// RecheckAfter is the time after which the explanation can change without an event of the Machine, or zero.
	RecheckAfter time.Duration
}

// Explain returns the explanation for a Machine, which may be nil. It never fails: if a read does, it returns what it last knew.
func (e *Explainer) Explain(ctx context.Context, machine *clusterv1.Machine) Explanation {
	return e.explain(ctx, machine, startDelay)
}

// ExplainRoutine is like [Explainer.Explain] for a Machine that may be one of many that start at once. Its first read
// waits as long as the later ones.
func (e *Explainer) ExplainRoutine(ctx context.Context, machine *clusterv1.Machine) Explanation {
	return e.explain(ctx, machine, interval)
}

func (e *Explainer) explain(ctx context.Context, machine *clusterv1.Machine, firstRead time.Duration) Explanation {
	if machine == nil {
		return Explanation{}
	}

	explanation := Explanation{Cause: TerminalFailure(machine)}
	explanation.IsError = explanation.Cause != ""
	isDeleting := !machine.DeletionTimestamp.IsZero()
	if e == nil || (!isDeleting && !WaitsForHost(machine)) {
		return explanation
	}

	now := e.clock.Now()
	due := machine.CreationTimestamp.Add(firstRead)
	if isDeleting {
		due = machine.DeletionTimestamp.Add(deletionDelay)
	}
	if now.Before(due) {
		explanation.RecheckAfter = due.Sub(now)
		return explanation
	}

	slowAt := SlowAt(machine)
	explanation.IsSlowDeletion = !slowAt.IsZero() && !now.Before(slowAt)
	if isDeleting && !waitsForHostDeletion(machine) {
		explanation.RecheckAfter = max(slowAt.Sub(now), 0)
		return explanation // Cluster API reports the drain and the hooks itself.
	}

	ref := machine.Spec.InfrastructureRef
	seen := e.read(ctx, machine, now)
	explanation.RecheckAfter = e.memory.untilNextRead(machine.UID, now)
	explanation.IsError = explanation.IsError || seen.isError
	if seen.quote != "" {
		explanation.Cause = sentences.Join(explanation.Cause, fmt.Sprintf("%s %s reports %s", ref.Kind, ref.Name, seen.quote))
	}

	switch {
	case isDeleting && !seen.isGone && isHopeless(machine, seen, now):
		object := &metav1.ObjectMeta{Namespace: machine.Namespace, Name: ref.Name, Finalizers: seen.finalizers}
		explanation.Remedy = FinalizerHint(ref.GroupKind(), object)
	case seen.isForbidden:
		explanation.Remedy = fmt.Sprintf("The manager may not read %s %s: check its status, or grant the manager get on that kind", ref.Kind, ref.Name)
	}
	return explanation
}

// WaitsForHost reports whether the provider has not provisioned a Machine's host, or reports that it is not ready.
func WaitsForHost(machine *clusterv1.Machine) bool {
	return machine.Spec.ProviderID == "" || conditions.IsFalse(machine, clusterv1.MachineInfrastructureReadyCondition)
}

func waitsForHostDeletion(machine *clusterv1.Machine) bool {
	return conditions.GetReason(machine, clusterv1.MachineDeletingCondition) == clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason
}

// SlowAt returns the time from which the deletion of a Machine counts as slow. It is zero until the drain has ended,
// because a drain takes as long as its Pods need.
func SlowAt(machine *clusterv1.Machine) time.Time {
	stage := conditions.GetReason(machine, clusterv1.MachineDeletingCondition)
	if machine.DeletionTimestamp.IsZero() || !slices.Contains(stagesAfterDrain, stage) {
		return time.Time{}
	}
	return drainEnd(machine).Add(deletionLimit)
}

var stagesAfterDrain = []string{
	clusterv1.MachineDeletingWaitingForVolumeDetachReason,
	clusterv1.MachineDeletingWaitingForPreTerminateHookReason,
	clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason,
	clusterv1.MachineDeletingWaitingForBootstrapDeletionReason,
	clusterv1.MachineDeletingDeletingNodeReason,
}

// drainEnd returns the start of the step that follows the drain, or that of the deletion if Cluster API skipped this step.
func drainEnd(machine *clusterv1.Machine) time.Time {
	steps := machine.Status.Deletion
	if steps == nil || steps.WaitForNodeVolumeDetachStartTime.IsZero() {
		return machine.DeletionTimestamp.Time
	}
	return steps.WaitForNodeVolumeDetachStartTime.Time
}

// isHopeless reports whether the provider has used up the limit. Its time counts from the deletion of its own object,
// which follows the volume wait and the hooks.
func isHopeless(machine *clusterv1.Machine, seen reading, now time.Time) bool {
	since := drainEnd(machine)
	if seen.deleted != nil {
		since = seen.deleted.Time
	}
	return now.Sub(since) >= deletionLimit
}

// FinalizerHint returns the remedy for a provider's object whose deletion does not end.
func FinalizerHint(kind schema.GroupKind, o metav1.Object) string {
	finalizers := cmp.Or(strings.Join(o.GetFinalizers(), ", "), "of its provider")
	return fmt.Sprintf("%s %s is blocked by finalizers %s: check its provider's logs. "+
		"Removing them can leak a host, even without a provider ID. If none exists or is reserved, run "+
		"`kubectl patch %s %s --namespace %s --type merge --patch '{\"metadata\":{\"finalizers\":null}}'`",
		kind.Kind, o.GetName(), finalizers, strings.ToLower(kind.String()), o.GetName(), o.GetNamespace())
}

// TerminalFailure returns the Machine's failureMessage. Cluster API copies it from bootstrap and infrastructure objects
// that implement the v1beta1 contract.
//
//nolint:staticcheck // The field is deprecated, but v1beta1 providers still use it.
func TerminalFailure(machine *clusterv1.Machine) string {
	deprecated := machine.Status.Deprecated
	if deprecated == nil || deprecated.V1Beta1 == nil {
		return ""
	}
	return plainText(ptr.Deref(deprecated.V1Beta1.FailureMessage, ""))
}
