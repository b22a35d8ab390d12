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
	"context"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/stuck"
)

// bootstrapHintDelay is how long bootstrap data may be missing before status suggests checking the
// provider's logs.
const bootstrapHintDelay = 2 * time.Minute

// withDiagnostics appends failure details and troubleshooting hints to the message of a Machine that is not
// Ready, in Cluster API's bullet format. Some hints appear only after a delay, so it also requests a
// reconcile for that time.
func (s *statusBuilder) withDiagnostics(message string) string {
	lines := []string{message + bullets(s.explanation.Sentences()...) + s.obstacleHint()}
	if childDeleted(s.machine) {
		lines = append(lines, fmt.Sprintf("* The bootstrap or infrastructure object was deleted and cannot be recreated for a provisioned Machine. Delete the Machine to replace it: "+
			"kubectl delete machine %s --namespace %s", s.machine.Name, s.machine.Namespace))
	}
	bootstrapOverdue, nodeLost := s.bootstrapOverdueAt(), s.nodeLostAt()
	s.scheduleRefresh(bootstrapOverdue)
	s.scheduleRefresh(nodeLost)
	if s.hasPassed(bootstrapOverdue) {
		config := s.machine.Spec.Bootstrap.ConfigRef
		lines = append(lines, fmt.Sprintf("* There is no bootstrap data after %.0f minutes: check the status of %s %s, and search the bootstrap provider's logs for its name",
			bootstrapHintDelay.Minutes(), config.Kind, config.Name))
	}
	if outcome.Overdue(s.sm.Status.Outcome) != nil && !s.machine.Status.NodeRef.IsDefined() {
		lines = append(lines, "* "+describeMissingNode(s.machine))
		if !conditions.Has(s.machine, clusterv1.MachineHealthCheckSucceededCondition) {
			lines = append(lines, "* Without a MachineHealthCheck, the Machine will not be replaced automatically. Delete the Machine to replace it. "+
				"To replace such Machines automatically, apply this manifest: "+healthCheckManifest(s.machine, s.earlyStart()))
		}
	}
	if s.hasPassed(nodeLost) {
		lines = append(lines, fmt.Sprintf("* The Node is lost, and no MachineHealthCheck covers this Machine, so it will not be replaced automatically. Delete the Machine to replace it. "+
			"To replace lost Nodes automatically, apply this manifest: %s", healthCheckManifest(s.machine, s.earlyStart())))
	}
	return strings.Join(lines, "\n")
}

func describeMissingNode(machine *clusterv1.Machine) string {
	if neverHadHost(machine) {
		return "The infrastructure provider has not provisioned a host: check its logs"
	}
	return "The host has not joined the cluster: check the infrastructure provider's logs and the host's bootstrap logs"
}

// bullets formats sentences for the end of a message in Cluster API's bullet format.
func bullets(sentences ...string) string {
	if len(sentences) == 0 {
		return ""
	}
	return "\n* " + strings.Join(sentences, "\n* ")
}

// explain asks the provider about a Machine that does not start or does not go away.
func (r *Reconciler) explain(ctx context.Context, s *statusBuilder) {
	s.explanation = r.explainer.Explain(ctx, s.machine)
	s.scheduleRefresh(s.now.Add(s.explanation.RecheckAfter))
	s.deletionRemedy = r.diagnoseDeletion(ctx, s.observed, s.explanation)
}

// diagnoseDeletion returns the cause and the remedy of a deletion that does not end. Once it is overdue, there is a hint
// for each bootstrap or infrastructure object that has finalizers. A known obstacle is reported at once.
func (r *Reconciler) diagnoseDeletion(ctx context.Context, o observed, explanation stuck.Explanation) string {
	overdue := outcome.Overdue(o.measureOutcome())
	isOverdue := overdue != nil && overdue.Reason == v1alpha1.HostNotDeletedReason
	switch {
	case o.machine == nil && isOverdue:
		return finalizerHints(o.obsoleteChildren())
	case o.machine == nil, !isDeleting(o.machine):
		return ""
	case o.obstacle != nil:
		return o.obstacleHint()
	case !isOverdue:
		return bullets(explanation.Sentences()...)
	}
	// The hints are optional, so objects that cannot be read are left out.
	o = r.readChildren(ctx, o)
	explanation.Remedy = ""
	return bullets(explanation.Sentences()...) + finalizerHints(append(o.children.All(), o.previousKindChildren...))
}

func finalizerHints(objects []*unstructured.Unstructured) string {
	var hints []string
	for _, obj := range objects {
		if obj != nil && isDeleting(obj) && len(obj.GetFinalizers()) > 0 {
			hints = append(hints, stuck.FinalizerHint(obj.GroupVersionKind().GroupKind(), obj))
		}
	}
	return bullets(hints...)
}

// childDeleted reports whether the infrastructure or bootstrap object of a provisioned Machine has been
// deleted.
func childDeleted(machine *clusterv1.Machine) bool {
	return isProvisioned(machine) &&
		(conditions.GetReason(machine, clusterv1.MachineInfrastructureReadyCondition) == clusterv1.MachineInfrastructureDeletedReason ||
			conditions.GetReason(machine, clusterv1.MachineBootstrapConfigReadyCondition) == clusterv1.MachineBootstrapConfigDoesNotExistReason)
}

// nodeLostDelay is how long a Node may be not Ready, for example during a reboot, before status reports it
// as lost.
const nodeLostDelay = 5 * time.Minute

// nodeLostAt returns the time at which a Node that is not Ready is considered lost. It returns the zero
// time if the Node is Ready or a MachineHealthCheck covers the Machine.
func (s *statusBuilder) nodeLostAt() time.Time {
	if !s.machine.Status.NodeRef.IsDefined() || conditions.Has(s.machine, clusterv1.MachineHealthCheckSucceededCondition) {
		return time.Time{}
	}
	c := conditions.Get(s.machine, clusterv1.MachineNodeReadyCondition)
	if c == nil || c.Status == metav1.ConditionTrue || c.Reason == clusterv1.MachineNodeConnectionDownReason || c.Reason == clusterv1.MachineNodeInternalErrorReason {
		return time.Time{} // The Node is Ready, or Cluster API cannot determine its state.
	}
	return c.LastTransitionTime.Add(nodeLostDelay)
}

// healthCheckManifest returns a MachineHealthCheck, as one line of YAML, that covers all scheduled
// Machines in the given Machine's Cluster. Its startup timeout allows for a host that needs the whole early start.
func healthCheckManifest(machine *clusterv1.Machine, earlyStart time.Duration) string {
	const unhealthy = `{type: Ready, status: "%s", timeoutSeconds: 300}`
	return fmt.Sprintf(`{apiVersion: %s, kind: MachineHealthCheck, metadata: {name: %s-scheduled, namespace: %s}, spec: {clusterName: %s, `+
		`selector: {matchExpressions: [{key: %s, operator: Exists}]}, checks: {nodeStartupTimeoutSeconds: %.0f, unhealthyNodeConditions: [`+unhealthy+`, `+unhealthy+`]}}}`,
		clusterv1.GroupVersion, machine.Spec.ClusterName, machine.Namespace, machine.Spec.ClusterName, v1alpha1.ScheduledMachineLabel,
		(outcome.ProgressDeadline + earlyStart).Seconds(), "Unknown", "False")
}

// bootstrapOverdueAt returns the time at which missing bootstrap data is considered overdue, or the zero
// time if the data exists. A deadline is needed because bootstrap providers report some failures only in
// their logs.
func (s *statusBuilder) bootstrapOverdueAt() time.Time {
	if ptr.Deref(s.machine.Status.Initialization.BootstrapDataSecretCreated, false) {
		return time.Time{}
	}
	c := conditions.Get(s.machine, clusterv1.MachineBootstrapConfigReadyCondition)
	if c == nil {
		return time.Time{}
	}
	return c.LastTransitionTime.Add(bootstrapHintDelay)
}
