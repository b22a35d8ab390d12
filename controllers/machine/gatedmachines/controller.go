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

// Package gatedmachines reports in the condition NodeGated of each Machine whether a NodeGate or Aether keeps Pods
// off its Node. Readiness gates, MachineHealthChecks and the scale-down of pools read the condition.
package gatedmachines

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodes/nodegate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// controllerName is the name of the controller in logs and metrics.
const controllerName = "gatedmachines"

// Report on a Machine whether its Node is gated.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch

// Reconciler maintains the NodeGated condition of Machines.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	Status status.Writer
	// Gates is nil if NodeGates are disabled.
	Gates *nodegate.Reconciler
	// Nodes is used only for Clusters with Aether. NodeGates judge their Nodes themselves.
	Nodes *workload.Nodes
	// WatchFilterValue limits the controller to Clusters whose cluster.x-k8s.io/watch-filter label has this value.
	WatchFilterValue string
}

var ownedStatus = status.OwnedFields[*clusterv1.Machine]{Conditions: []string{v1alpha1.NodeGatedCondition}}

// Reconcile updates the condition of one Machine.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	machine := &clusterv1.Machine{}
	if err := r.Client.Get(ctx, req.NamespacedName, machine); err != nil || !hasRunningNode(machine) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	cluster, err := util.GetClusterByName(ctx, r.Client, machine.Namespace, machine.Spec.ClusterName)
	if err != nil || !index.Ours(cluster, r.WatchFilterValue) || !cluster.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if pause.Forbids(pause.Upkeep, cluster, machine) {
		return ctrl.Result{}, r.write(ctx, machine, conditionWhilePaused(machine))
	}

	ofGates, gatesErr := r.Gates.Judge(ctx, cluster, machine.Status.NodeRef.Name)
	ofAether, aetherErr := r.judgeAether(ctx, cluster, machine)
	verdict := ofGates.Or(ofAether)
	unreadable, err := availability.Split(errors.Join(gatesErr, aetherErr))
	if err != nil {
		return ctrl.Result{}, err
	}
	if unreadable != "" && (verdict.Standing != gate.NoGate || hasReadinessGate(machine)) {
		verdict = verdict.Or(gate.Verdict{Standing: gate.Pending, Message: unreadable})
	}

	var result ctrl.Result
	if verdict.Standing > gate.Passed {
		// No event reports that a Cluster has recovered, or that Aether's agent is Ready on an untainted Node.
		result.RequeueAfter = workload.RetryInterval
	}
	return result, r.write(ctx, machine, conditionFor(machine, verdict))
}

// write sets the condition, or removes it if next is nil. A new generation of the Machine alone causes no request.
func (r *Reconciler) write(ctx context.Context, machine *clusterv1.Machine, next *metav1.Condition) error {
	if isSame(conditionOf(machine), next) {
		return nil
	}
	updated := machine.DeepCopy()
	status.SetOrDelete(updated, v1alpha1.NodeGatedCondition, next)
	return status.Write(ctx, r.Status, ownedStatus, machine, updated)
}
