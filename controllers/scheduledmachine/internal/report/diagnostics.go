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
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	nodedecide "github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// bootstrapHintDelay is how long bootstrap data may be missing before status suggests checking the
// provider's logs.
const bootstrapHintDelay = 2 * time.Minute

// withProviderError puts the provider's error before a message about the Machine, because that error is the root cause.
func (in Input) withProviderError(message string) string {
	return strings.TrimSpace(in.Findings.Explanation.Cause + "\n" + message)
}

// withDiagnostics appends failure details and troubleshooting hints to the message of a Machine that is not
// Ready, in Cluster API's bullet format. Some hints appear only after a delay, so it also requests a
// reconcile for that time.
func (b *builder) withDiagnostics(message string, measured *v1alpha1.Outcome) string {
	message = b.withProviderError(message) + bullet(b.Findings.Explanation.Remedy) + obstacleHint(b.Snapshot)
	if childDeleted(b.Machine) {
		message += bullet("The bootstrap or infrastructure object was deleted and cannot be recreated for a provisioned Machine" + b.replacementAdvice())
	}

	bootstrapOverdue := bootstrapOverdueAt(b.Snapshot)
	b.scheduleRefresh(bootstrapOverdue)
	if b.HasArrived(timeOrNil(bootstrapOverdue)) {
		config := b.Machine.Spec.Bootstrap.ConfigRef
		message += bullet(fmt.Sprintf("There is no bootstrap data after %.0f minutes: check the status of %s %s, and search the bootstrap provider's logs for its name",
			bootstrapHintDelay.Minutes(), config.Kind, config.Name))
	}

	missing := describeMissingNode(b.Snapshot)
	// The Machine's readiness can already quote NodeTainted, for example in a Cluster without a control plane.
	addsCause := missing != nil && !strings.Contains(message, missing.Message)
	if outcome.Overdue(measured) != nil && addsCause {
		message += bullet(missing.Message)
	}
	return message
}

// replacementAdvice returns a sentence to append to a message, or "" if the Machine is already leaving or the next one may
// not work. It uses killSwitch, because `kubectl delete machine` skips the drain in some Clusters. The wait covers the
// longest timeouts that can be set, and the trap unsets killSwitch even if the wait is interrupted.
func (in Input) replacementAdvice() string {
	valid := ptr.Deref(in.Findings.ObjectsValid, metav1.Condition{})
	mayNotJoin := valid.Reason == v1alpha1.VersionSkewReason || valid.Reason == v1alpha1.ControlPlaneNotStableReason
	nextMayFail := valid.Status == metav1.ConditionFalse || mayNotJoin
	isWanted := in.Want == schedule.On && !in.Node.NeedsDrain
	if !isWanted || nextMayFail {
		return ""
	}
	return fmt.Sprintf(". To drain and replace the Machine now, end any pause, and set killSwitch until the Machine is gone: "+
		"`(trap \"kubectl patch scheduledmachine %[1]s -n %[2]s --type merge -p 'spec: {killSwitch: false}'\" EXIT INT; "+
		"kubectl patch scheduledmachine %[1]s -n %[2]s --type merge -p 'spec: {killSwitch: true}' && "+
		"kubectl wait machine.cluster.x-k8s.io %[1]s -n %[2]s --for=delete --timeout=49h)`", in.ScheduledMachine.Name, in.ScheduledMachine.Namespace)
}

// describeMissingNode names the step of the start that the Machine has not passed. It returns nil if the status shows
// no such step, which does not prove that the Node is Ready.
func describeMissingNode(s state.Snapshot) *status.Problem {
	sm := s.ScheduledMachine
	nodeReason := conditions.GetReason(sm, v1alpha1.NodeTaintedCondition)
	nodeName := s.Machine.Status.NodeRef.Name
	isFound := nodeReason != v1alpha1.NoNodeYetReason && sm.Status.NodeRef != nil
	if nodeName == "" && isFound { // Without a control plane, the manager finds the Node long before Cluster API does.
		nodeName = sm.Status.NodeRef.Name
	}

	switch {
	case state.NeverHadHost(s.Machine) && capi.AwaitsControlPlane(s.Cluster):
		return describeControlPlaneWait(s)
	case state.NeverHadHost(s.Machine) && nodedecide.ReportsUnlinkedNode(sm): // Some providers copy the providerID from the Node.
		return status.NewProblem(v1alpha1.MachineNotReadyReason, conditions.GetMessage(sm, v1alpha1.NodeTaintedCondition))
	case state.NeverHadHost(s.Machine):
		return status.NewProblem(v1alpha1.MachineNotReadyReason, "The infrastructure provider has not provisioned a host: check its logs")
	case nodeReason == v1alpha1.ClusterUnreachableReason:
		return status.NewProblem(nodeReason, "The state of the Node is unknown: check why Cluster "+sm.Spec.ClusterName+" is unreachable")
	case nodeName == "" && nodedecide.ReportsUnlinkedNode(sm):
		return problemOf(s, v1alpha1.NodeTaintedCondition)
	case nodeName == "":
		return status.NewProblem(v1alpha1.NoNodeYetReason, "The host has not joined the cluster: check the infrastructure provider's logs and the host's bootstrap logs")
	case nodeReason == v1alpha1.NodeNotReadyReason:
		return status.NewProblem(nodeReason, "Node "+nodeName+" is not Ready: check its host, its kubelet and its CNI")
	}
	return nil
}

func describeControlPlaneWait(s state.Snapshot) *status.Problem {
	return status.NewProblem(v1alpha1.MachineNotReadyReason, "The Machine cannot start, because "+capi.DescribeControlPlaneWait(s.Cluster))
}

// bullet formats a sentence for the end of a message, in Cluster API's bullet format. It preserves an empty sentence.
func bullet(sentence string) string {
	if sentence == "" {
		return ""
	}
	return "\n* " + sentence
}

// NamesFinalizers reports whether the status needs [state.Findings.Undeleted], because the deletion of the Machine is
// overdue for an unknown reason.
func NamesFinalizers(s state.Snapshot) bool {
	isTerminating := s.Machine != nil && state.IsDeleting(s.Machine)
	waitsForUnknownReason := isTerminating && s.Host.Obstacle == nil
	return waitsForUnknownReason && outcome.IsOverdue(measureOutcome(s), v1alpha1.HostNotDeletedReason)
}

// deletionRemedy returns the remedy for a deletion that does not end. Once it is overdue, there is a hint
// for each bootstrap or infrastructure object that has finalizers. A known obstacle is reported at once.
func (in Input) deletionRemedy(measured *v1alpha1.Outcome) string {
	isOverdue := outcome.IsOverdue(measured, v1alpha1.HostNotDeletedReason)
	isRefused := in.Result.Drain != nil && in.Result.Drain.IsRefused
	switch {
	case in.Machine == nil && isOverdue:
		return finalizerHints(in.ObsoleteChildren()...)
	case in.Machine == nil:
		return ""
	case !state.IsDeleting(in.Machine) && (isOverdue || isRefused):
		return timeoutHint(in.Snapshot)
	case !state.IsDeleting(in.Machine):
		return ""
	case in.Host.Obstacle != nil:
		return obstacleHint(in.Snapshot)
	case isOverdue:
		return timeoutHint(in.Snapshot) + finalizerHints(in.Findings.Undeleted...)
	}
	return bullet(in.Findings.Explanation.Remedy)
}

// timeoutHint names the field that ends the current wait for Pods or volumes, if that wait has no limit.
func timeoutHint(s state.Snapshot) string {
	step := conditions.GetReason(s.Machine, clusterv1.MachineDeletingCondition)
	hasDrainEnded := s.Node.NeedsDrain && !s.CurrentDrain().Ended.IsZero()
	waitsForVolumes := hasDrainEnded || step == clusterv1.MachineDeletingWaitingForVolumeDetachReason
	waitsForPods := !hasDrainEnded && (!state.IsDeleting(s.Machine) || step == clusterv1.MachineDeletingDrainingNodeReason)

	switch {
	case !s.CurrentDrain().Stop.Deadline.IsZero():
	case waitsForVolumes && s.Timeouts().Volumes == 0:
		return bullet("The wait has no time limit: remove its cause, or set spec.nodeVolumeDetachTimeout to delete the host with its volumes attached")
	case waitsForPods && s.Timeouts().Pods == 0 && s.IsReclaimed(): // The reclaim occupies the override.
		return bullet(shutdown.RemedyInField("spec.nodeDrainTimeout"))
	case waitsForPods && s.Timeouts().Pods == 0:
		return bullet(shutdown.DrainRemedy(state.ScheduledMachineKind.Kind, s.ScheduledMachine))
	}
	return ""
}

// obstacleHint describes the obstacle and its remedy in Cluster API's bullet format. It is empty if there is none.
func obstacleHint(s state.Snapshot) string {
	obstacle := s.Host.Obstacle
	switch {
	case obstacle == nil:
		return ""
	case obstacle.Final && state.IsDeleting(s.Machine):
		return bullet(obstacle.Cause+", so its provider cannot delete it") + finalizerHints(obstacle.Object)
	default:
		return bullet(obstacle.Cause + ": " + obstacle.Remedy)
	}
}

func finalizerHints(objects ...*unstructured.Unstructured) (hints string) {
	for _, obj := range objects {
		isTerminating := obj != nil && state.IsDeleting(obj)
		if isTerminating && len(obj.GetFinalizers()) > 0 {
			hints += bullet(stuck.FinalizerHint(obj.GroupVersionKind().GroupKind(), obj))
		}
	}
	return hints
}

// childDeleted reports whether the infrastructure or bootstrap object of a provisioned Machine has been
// deleted.
func childDeleted(machine *clusterv1.Machine) bool {
	return state.IsProvisioned(machine) &&
		(conditions.GetReason(machine, clusterv1.MachineInfrastructureReadyCondition) == clusterv1.MachineInfrastructureDeletedReason ||
			conditions.GetReason(machine, clusterv1.MachineBootstrapConfigReadyCondition) == clusterv1.MachineBootstrapConfigDoesNotExistReason)
}

// bootstrapOverdueAt returns the time at which missing bootstrap data is considered overdue, or the zero
// time if the data exists or cannot exist yet. A deadline is needed because bootstrap providers report some
// failures only in their logs.
func bootstrapOverdueAt(s state.Snapshot) time.Time {
	if !lacksBootstrapData(s.Machine) || capi.AwaitsControlPlane(s.Cluster) {
		return time.Time{}
	}
	return conditions.Get(s.Machine, clusterv1.MachineBootstrapConfigReadyCondition).LastTransitionTime.Add(bootstrapHintDelay)
}

func lacksBootstrapData(machine *clusterv1.Machine) bool {
	return conditions.Has(machine, clusterv1.MachineBootstrapConfigReadyCondition) && !ptr.Deref(machine.Status.Initialization.BootstrapDataSecretCreated, false)
}
