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

// Package adoptednodes removes the taint of a Node that was left behind once any Machine refers to that Node. The object
// that added the taint may have been deleted, or may no longer be linked to the Node.
package adoptednodes

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// ControllerName identifies the [Reconciler] in logs and metrics.
const ControllerName = "adoptednodes"

// Reconciler acts on all Machines of the Clusters that other controllers have connected to.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Reader
	Closer leftbehind.Closer
	// Peek returns a cached Node or nil, and never connects to a Cluster. Only watched Clusters have a connection, so the
	// controller needs no watch filter.
	Peek func(cluster client.ObjectKey, name string) *corev1.Node
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	hasClosedNode := func(machine *clusterv1.Machine) bool { return r.closedNodeOf(machine) != nil }
	wanted := func(o client.Object) bool { return hasClosedNode(o.(*clusterv1.Machine)) }
	r.Closer.Nodes.Requests = index.MachinesOf(r.Client, hasClosedNode)
	b := ctrl.NewControllerManagedBy(mgr).Named(ControllerName).WithOptions(options).
		For(&clusterv1.Machine{}, builder.WithPredicates(predicate.NewPredicateFuncs(wanted)))
	return r.Closer.Nodes.Build(b, r, index.MachinesOfCluster(r.Client, wanted), options.MaxConcurrentReconciles)
}

// closedNodeOf returns the Node of a Machine if it has to be reopened, or nil.
func (r *Reconciler) closedNodeOf(machine *clusterv1.Machine) *corev1.Node {
	if !machine.Status.NodeRef.IsDefined() || !machine.DeletionTimestamp.IsZero() {
		return nil
	}

	node := r.Peek(client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}, machine.Status.NodeRef.Name)
	if node == nil || !taints.IsLeftBehind(node) {
		return nil
	}
	// The request that adds the declared taints also reopens a Node, so no Pod gets in between. It waits until the Node is
	// Ready, which the taint can prevent.
	if awaitsTaints(machine) && util.IsNodeReady(node) {
		return nil
	}
	return node
}

func awaitsTaints(machine *clusterv1.Machine) bool {
	tainted := conditions.Get(machine, v1alpha1.NodeTaintedCondition)
	return index.OfScheduledMachine(machine) || (tainted != nil && tainted.Status != metav1.ConditionTrue)
}

// Reconcile reopens the Node of one Machine.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	machine := &clusterv1.Machine{}
	if err := r.Client.Get(ctx, req.NamespacedName, machine); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	node := r.closedNodeOf(machine)
	if node == nil {
		return ctrl.Result{}, nil
	}

	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KRef(machine.Namespace, machine.Spec.ClusterName)))

	cluster := &clusterv1.Cluster{}
	if err := r.Client.Get(ctx, client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}, cluster); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if annotations.IsPaused(cluster, machine) {
		return ctrl.Result{RequeueAfter: leftbehind.RecheckInterval}, nil
	}
	return r.Closer.Reopen(ctx, machine, cluster, node).Requeue()
}
