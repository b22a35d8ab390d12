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
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// notRolledOut says what a DaemonSet's Pods wait for; empty: each is Ready, and of the
// present template.
func notRolledOut(ds *appsv1.DaemonSet) string {
	st := ds.Status
	switch {
	case st.ObservedGeneration < ds.Generation:
		return "Kubernetes has not acted upon DaemonSet " + ds.Name + " yet"
	case st.UpdatedNumberScheduled < st.DesiredNumberScheduled:
		return fmt.Sprintf("%d of %d nodes have the new agent", st.UpdatedNumberScheduled, st.DesiredNumberScheduled)
	case st.NumberAvailable < st.DesiredNumberScheduled:
		return fmt.Sprintf("%d of %d nodes have no agent that is Ready", st.DesiredNumberScheduled-st.NumberAvailable, st.DesiredNumberScheduled)
	}
	return ""
}

// notRunning says what a Deployment's Pods wait for.
func notRunning(d *appsv1.Deployment) string {
	st, replicas := d.Status, ptr.Deref(d.Spec.Replicas, 1)
	switch {
	case st.ObservedGeneration < d.Generation:
		return "Kubernetes has not acted upon Deployment " + d.Name + " yet"
	case st.UpdatedReplicas < replicas || st.AvailableReplicas < replicas:
		return fmt.Sprintf("%d of %d guards are new, %d are Ready", st.UpdatedReplicas, replicas, st.AvailableReplicas)
	}
	return ""
}

// report says how the agents and the guard do, and whether the rollout is done with them.
func (r *Reconciler) report(ctx context.Context, s *scope, inv *inventory) {
	ds, agents := inv.agents(), "There is no DaemonSet "+agent.Name
	s.installation.Status.Agents = v1alpha1.AgentCount{}
	if ds != nil {
		agents = notRolledOut(ds)
		if ds.Status.ObservedGeneration > 0 { // Before that Kubernetes has not counted the nodes.
			s.installation.Status.Agents = v1alpha1.AgentCount{Desired: &ds.Status.DesiredNumberScheduled, Ready: &ds.Status.NumberReady}
		}
	}
	r.tell(ctx, s, v1alpha1.AgentsReadyCondition, inv.members[agentsID], agents)

	deployment, guard := inv.guard(), "There is no Deployment "+agent.GuardName
	if deployment != nil {
		guard = notRunning(deployment)
	}
	r.tell(ctx, s, v1alpha1.GuardReadyCondition, inv.members[guardID], guard)

	if ds == nil {
		return
	}
	enough, left := suffices(ds, inv.at)
	s.requeueAfter(left)
	if s.removing { // That takes no guard. What is left to delete once all agents are replaced is gone in a moment.
		s.settled = enough && agents != ""
		return
	}
	s.settled = enough && guard == "" && provedBy(inv.members[guardID]) == sourceHash(ds)
	if s.settled && agents == "" {
		s.set(v1alpha1.AgentsReadyCondition, metav1.ConditionTrue, v1alpha1.RunningReason, r.bypassed(ctx, s))
	}
}

// tell sets the condition of a workload, with the reason of what its Pods wait for.
func (r *Reconciler) tell(ctx context.Context, s *scope, condition string, workload client.Object, problem string) {
	switch {
	case workload == nil:
		s.set(condition, metav1.ConditionFalse, v1alpha1.NotInstalledReason, problem)
	case problem == "":
		r.inquiries.Delete(subject{s.key, workload.GetName()}) // The next one is the first again.
		s.set(condition, metav1.ConditionTrue, v1alpha1.RunningReason, "")
	default:
		why, again := r.why(ctx, s.key, workload)
		s.requeueAfter(again)
		if why == "" {
			why = fmt.Sprintf("in workload cluster %s `kubectl -n %s get pods -o wide` shows which", s.installation.Spec.ClusterName, agent.Namespace)
		}
		s.set(condition, metav1.ConditionFalse, v1alpha1.StartingReason, problem+"; "+why)
	}
}
