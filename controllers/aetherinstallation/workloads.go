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

package aetherinstallation

import (
	"cmp"
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// nodeProgressDeadline is how long a rollout waits for the last few Nodes. It equals the default progress
// deadline of a Deployment.
const nodeProgressDeadline = 10 * time.Minute

// daemonSetProblem describes why the agent DaemonSet is not rolled out. It returns "" if all Pods are
// up to date and available.
func daemonSetProblem(ds *appsv1.DaemonSet) string {
	st := ds.Status
	switch {
	case st.ObservedGeneration < ds.Generation:
		return "Waiting for Kubernetes to observe the update of DaemonSet " + ds.Name
	case st.UpdatedNumberScheduled < st.DesiredNumberScheduled:
		return fmt.Sprintf("%d of %d Nodes have an up-to-date agent", st.UpdatedNumberScheduled, st.DesiredNumberScheduled)
	case st.NumberAvailable < st.DesiredNumberScheduled:
		return fmt.Sprintf("%d of %d Nodes have no Ready agent", st.DesiredNumberScheduled-st.NumberAvailable, st.DesiredNumberScheduled)
	}
	return ""
}

// deploymentProblem describes why a Deployment is not rolled out. It returns "" if all Pods are up to
// date and available.
func deploymentProblem(d *appsv1.Deployment) string {
	st, replicas := d.Status, ptr.Deref(d.Spec.Replicas, 1)
	switch {
	case st.ObservedGeneration < d.Generation:
		return "Waiting for Kubernetes to observe the update of Deployment " + d.Name
	case st.UpdatedReplicas < replicas || st.AvailableReplicas < replicas:
		return fmt.Sprintf("%d of %d %s Pods are up to date, and %d are Ready", st.UpdatedReplicas, replicas, d.Name, st.AvailableReplicas)
	case st.Replicas > st.UpdatedReplicas: // The available Pods may all be old ones.
		return "Waiting for the new " + d.Name + " Pods to replace the old ones"
	}
	return ""
}

// lastApplied returns when this controller last changed the DaemonSet, by the API server's clock.
func lastApplied(ds *appsv1.DaemonSet) time.Time {
	return cmp.Or(appliedEntry(ds).Time, &ds.CreationTimestamp).Time
}

// enoughAgentsReady reports whether the rollout can stop waiting for the agents: all are Ready, or only
// a few are missing and nodeProgressDeadline has passed. remaining is the time until that deadline.
func enoughAgentsReady(ds *appsv1.DaemonSet, now time.Time) (enough bool, remaining time.Duration) {
	switch {
	case daemonSetProblem(ds) == "":
		return true, 0
	case !fewNodesMissing(ds):
		return false, 0
	}
	remaining = max(lastApplied(ds).Add(nodeProgressDeadline).Sub(now), 0)
	return remaining == 0, remaining
}

// fewNodesMissing reports whether only a few Nodes lack a Ready, up-to-date agent. The limit is one Node
// or 10% of the Nodes, whichever is larger, but never more than half. Such Nodes are probably down or
// full. A broken agent version exceeds the limit, because its rolling update stalls and leaves most Nodes
// outdated.
func fewNodesMissing(ds *appsv1.DaemonSet) bool {
	st := ds.Status
	missing := st.DesiredNumberScheduled - min(st.UpdatedNumberScheduled, st.NumberAvailable)
	return st.ObservedGeneration == ds.Generation && missing <= max(st.DesiredNumberScheduled/10, 1) && 2*missing <= st.DesiredNumberScheduled
}

// reportWorkloads sets status.agents, AgentsReady, GuardReady and PodsBypassed, and decides whether the rollout is
// done with this Cluster. It also continues a rollout that Kubernetes has stopped.
func (r *Reconciler) reportWorkloads(ctx context.Context, s *scope, inv *inventory) {
	guardReady := r.reportGuard(ctx, s, inv.guard())
	ds := inv.agents()
	s.installation.Status.Agents = v1alpha1.AgentCount{}
	if ds == nil {
		s.setCondition(v1alpha1.AgentsReadyCondition, metav1.ConditionFalse, v1alpha1.NotInstalledReason, "DaemonSet "+agent.Name+" does not exist")
		return
	}
	if ds.Status.ObservedGeneration > 0 { // The counts are valid only once the DaemonSet controller has set the status.
		s.installation.Status.Agents = v1alpha1.AgentCount{Desired: &ds.Status.DesiredNumberScheduled, Ready: &ds.Status.NumberReady}
	}
	if err := r.reportBypassedPods(ctx, s, time.Now()); err != nil { // This must not hold up a rollout.
		ctrl.LoggerFrom(ctx).Error(err, "Failed to find the Pods that run without Aether")
		s.requeueAfter(nodeRecheckInterval)
	}

	r.retryMissingPods(ctx, s, ds, time.Now())
	r.continueStalledUpdate(ctx, s, ds)

	enough, remaining := enoughAgentsReady(ds, inv.observedAt)
	s.requeueAfter(remaining)
	// The agents count as verified once a test Pod has started with this agent version. In a cluster without
	// Nodes, that test is postponed until the first Node joins.
	verified := annotatedAgents(inv.guard()) == sourceHash(ds) || ds.Status.DesiredNumberScheduled == 0
	// An update can reach a Cluster just as its last Node goes. The rollout then returns to that Cluster when it wakes.
	lastVerified := annotatedAgents(inv.guard())
	isUntestedUpdate := lastVerified != "" && lastVerified != sourceHash(ds) && !conditions.IsTrue(s.installation, v1alpha1.GuardReadyCondition)
	isDone := guardReady && verified && !isUntestedUpdate
	// During an uninstall, wait only for the DaemonSet, because the guard is deleted and the agents are not
	// tested.
	s.rolloutDone = enough && (s.deleting || isDone)

	awaitingCanary := !verified && !s.deleting && inv.guard() != nil
	if !s.currentRelease {
		// No canary is created or deleted for another release, so report only an existing one that has not started.
		awaitingCanary = awaitingCanary && inv.canary() != nil && inv.lastVerifiedHash(sourceHash(ds)) != sourceHash(ds)
	}
	if reason, message := r.agentsProblem(ctx, s, inv, awaitingCanary); reason != "" {
		s.setCondition(v1alpha1.AgentsReadyCondition, metav1.ConditionFalse, reason, message)
		return
	}
	s.setCondition(v1alpha1.AgentsReadyCondition, metav1.ConditionTrue, v1alpha1.RunningReason, "")
}

// agentsProblem returns the reason and message for the agents' most serious problem, or empty strings
// if they have none.
func (r *Reconciler) agentsProblem(ctx context.Context, s *scope, inv *inventory, awaitingCanary bool) (reason, message string) {
	ds, canary, lost := inv.agents(), inv.canary(), s.state.nodes.lostAgent
	problem := daemonSetProblem(ds)
	if problem == "" {
		delete(s.state.diagnoses, agent.Name)
	}
	if canary == nil {
		delete(s.state.diagnoses, agent.CanaryName)
	}

	switch {
	case awaitingCanary && canary != nil:
		return canaryCondition(r.diagnose(ctx, s, canary))
	case len(lost) > 0 && !s.deleting:
		s.requeueAfter(nodeRecheckInterval)
		return v1alpha1.NodesLostAgentReason, "Some Nodes cannot start Pods, because they have Aether's CNI plugin but their taints or labels now exclude the agent. " +
			"Add their taints to spec.agent.tolerations of the AetherAddon, or revert the change to the Nodes. Nodes: " + status.JoinTruncated(lost)
	case problem != "":
		if ds.Status.NumberReady == 0 {
			s.requeueAfter(nodeRecheckInterval) // No event marks the time at which the verdict becomes a Warning.
		}
		return v1alpha1.StartingReason, problem + "; " + r.diagnose(ctx, s, ds)
	case awaitingCanary:
		return canaryCondition("it has not been created yet")
	}
	return "", ""
}

const managerGuardsMessage = "The manager guards the Nodes, because no Node accepts a new Pod of the guard"

// reportGuard sets GuardReady, and reports whether the guard is rolled out as far as the Nodes allow.
func (r *Reconciler) reportGuard(ctx context.Context, s *scope, guard *appsv1.Deployment) bool {
	if guard == nil {
		s.setCondition(v1alpha1.GuardReadyCondition, metav1.ConditionFalse, v1alpha1.NotInstalledReason, "Deployment "+agent.GuardName+" does not exist")
		return false
	}

	problem := deploymentProblem(guard)
	if problem != "" && s.managerReplacesGuard() {
		delete(s.state.diagnoses, agent.GuardName)
		s.setCondition(v1alpha1.GuardReadyCondition, metav1.ConditionFalse, v1alpha1.ManagerGuardsReason, managerGuardsMessage)
		r.removeOutdatedGuards(ctx, s, guard)
		return true
	}
	if problem != "" {
		s.setCondition(v1alpha1.GuardReadyCondition, metav1.ConditionFalse, v1alpha1.StartingReason, problem+"; "+r.diagnose(ctx, s, guard))
		return false
	}

	delete(s.state.diagnoses, agent.GuardName)
	s.setCondition(v1alpha1.GuardReadyCondition, metav1.ConditionTrue, v1alpha1.RunningReason, "")
	return true
}
