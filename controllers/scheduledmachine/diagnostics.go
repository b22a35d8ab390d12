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

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/stuck"
)

// bootstrapHintDelay is how long bootstrap data may be missing before status suggests checking the
// provider's logs.
const bootstrapHintDelay = 2 * time.Minute

// withProviderError puts the provider's error before a message about the Machine, because that error is the root cause.
func (s *statusBuilder) withProviderError(message string) string {
	return strings.TrimSpace(s.explanation.Cause + "\n" + message)
}

// withDiagnostics appends failure details and troubleshooting hints to the message of a Machine that is not
// Ready, in Cluster API's bullet format. Some hints appear only after a delay, so it also requests a
// reconcile for that time.
func (s *statusBuilder) withDiagnostics(message string) string {
	lines := []string{s.withProviderError(message) + bullets(s.explanation.Remedy) + s.obstacleHint()}
	if childDeleted(s.machine) {
		lines = append(lines, "* The bootstrap or infrastructure object was deleted and cannot be recreated for a provisioned Machine"+s.replacementAdvice())
	}
	bootstrapOverdue := s.bootstrapOverdueAt()
	s.scheduleRefresh(bootstrapOverdue)
	if s.hasPassed(bootstrapOverdue) {
		config := s.machine.Spec.Bootstrap.ConfigRef
		lines = append(lines, fmt.Sprintf("* There is no bootstrap data after %.0f minutes: check the status of %s %s, and search the bootstrap provider's logs for its name",
			bootstrapHintDelay.Minutes(), config.Kind, config.Name))
	}
	missing := s.describeMissingNode()
	if outcome.Overdue(s.sm.Status.Outcome) != nil && missing != nil {
		lines = append(lines, "* "+missing.Message)
	}
	return strings.Join(lines, "\n")
}

// replacementAdvice returns a sentence to append to a message, or "" if the Machine is already leaving or would not be
// replaced. It uses killSwitch, because `kubectl delete machine` skips the drain in some Clusters. The wait covers the
// longest timeouts.
func (o observed) replacementAdvice() string {
	if o.want != schedule.On || o.drainsNode || conditions.IsFalse(o.sm, v1alpha1.ObjectsValidCondition) {
		return ""
	}
	return fmt.Sprintf(". To drain and replace the Machine now, set killSwitch until it is gone: "+
		"`kubectl patch scheduledmachine %[1]s -n %[2]s --type merge -p 'spec: {killSwitch: true}' && "+
		"kubectl wait machine.cluster.x-k8s.io %[1]s -n %[2]s --for=delete --timeout=49h && "+
		"kubectl patch scheduledmachine %[1]s -n %[2]s --type merge -p 'spec: {killSwitch: false}'`", o.sm.Name, o.sm.Namespace)
}

// describeMissingNode names the step of the start that the Machine has not passed, or returns nil if its Node is Ready.
func (o observed) describeMissingNode() *status.Problem {
	nodeReason := conditions.GetReason(o.sm, v1alpha1.NodeTaintedCondition)
	nodeName := o.machine.Status.NodeRef.Name
	isFound := nodeReason != v1alpha1.NoNodeYetReason && o.sm.Status.NodeRef != nil
	if nodeName == "" && isFound { // Without a control plane, the manager finds the Node long before Cluster API does.
		nodeName = o.sm.Status.NodeRef.Name
	}
	switch {
	case neverHadHost(o.machine):
		return status.NewProblem(v1alpha1.MachineNotReadyReason, "The infrastructure provider has not provisioned a host: check its logs")
	case nodeReason == v1alpha1.ClusterUnreachableReason:
		return status.NewProblem(nodeReason, "The state of the Node is unknown: check why Cluster "+o.sm.Spec.ClusterName+" is unreachable")
	case nodeName == "":
		return status.NewProblem(v1alpha1.NoNodeYetReason, "The host has not joined the cluster: check the infrastructure provider's logs and the host's bootstrap logs")
	case nodeReason == v1alpha1.NodeNotReadyReason:
		return status.NewProblem(nodeReason, "Node "+nodeName+" is not Ready: check its host, its kubelet and its CNI")
	}
	return nil
}

// bullets formats the sentences that are not empty for the end of a message, in Cluster API's bullet format.
func bullets(sentences ...string) (text string) {
	for _, sentence := range sentences {
		if sentence != "" {
			text += "\n* " + sentence
		}
	}
	return text
}

// explain asks the provider about a Machine that does not start or does not go away.
func (r *Reconciler) explain(ctx context.Context, s *statusBuilder) {
	s.explanation = r.explainer.Explain(ctx, s.machine)
	s.scheduleRefresh(s.now.Add(s.explanation.RecheckAfter))
	s.deletionRemedy = r.diagnoseDeletion(ctx, s.observed, s.explanation)
}

// diagnoseDeletion returns the remedy for a deletion that does not end. Once it is overdue, there is a hint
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
		return bullets(explanation.Remedy)
	}
	// The hints are optional, so objects that cannot be read are left out.
	o = r.readChildren(ctx, o)
	return finalizerHints(append(o.children.All(), o.previousKindChildren...))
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

// bootstrapOverdueAt returns the time at which missing bootstrap data is considered overdue, or the zero
// time if the data exists. A deadline is needed because bootstrap providers report some failures only in
// their logs.
func (o observed) bootstrapOverdueAt() time.Time {
	if ptr.Deref(o.machine.Status.Initialization.BootstrapDataSecretCreated, false) {
		return time.Time{}
	}
	c := conditions.Get(o.machine, clusterv1.MachineBootstrapConfigReadyCondition)
	if c == nil {
		return time.Time{}
	}
	return c.LastTransitionTime.Add(bootstrapHintDelay)
}
