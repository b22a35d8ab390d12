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

package gatedmachines

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
)

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.Nodes.Requests = index.MachinesOf(r.Client, hasRunningNode)
	ofCluster := index.MachinesOfCluster(r.Client, func(o client.Object) bool { return hasRunningNode(o.(*clusterv1.Machine)) })
	selectionChanged := builder.WithPredicates(predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, predicate.LabelChangedPredicate{}))
	mayBeGated := predicate.NewPredicateFuncs(func(o client.Object) bool { return r.mayNeedCondition(ctx, o.(*clusterv1.Machine)) })
	b := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&clusterv1.Machine{}, builder.WithPredicates(predicate.Funcs{UpdateFunc: machineChanged}, mayBeGated)).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(ofCluster), selectionChanged).
		// An AetherInstallation has the same name as its Cluster.
		Watches(&v1alpha1.AetherInstallation{}, handler.EnqueueRequestsFromMapFunc(ofCluster), selectionChanged)
	if r.Gates != nil {
		b = b.Watches(&v1alpha1.NodeGate{}, handler.EnqueueRequestsFromMapFunc(r.machinesInNamespace), selectionChanged).
			WatchesRawSource(source.Func(r.listenToGates))
	}
	return r.Nodes.Build(b, r, ofCluster, options.MaxConcurrentReconciles)
}

func hasRunningNode(machine *clusterv1.Machine) bool {
	return machine.Status.NodeRef.IsDefined() && machine.DeletionTimestamp.IsZero()
}

// mayNeedCondition reports false only if a reconcile would find nothing to do. A NodeGate or an AetherInstallation that
// is created later enqueues its Machines itself.
func (r *Reconciler) mayNeedCondition(ctx context.Context, machine *clusterv1.Machine) bool {
	if !hasRunningNode(machine) {
		return false
	}
	if conditionOf(machine) != nil || hasReadinessGate(machine) {
		return true
	}

	cluster := capi.ClusterKey(machine)
	err := r.Client.Get(ctx, cluster, &v1alpha1.AetherInstallation{}, client.UnsafeDisableDeepCopy)
	mayHaveAether := !apierrors.IsNotFound(err)
	if mayHaveAether || r.Gates == nil {
		return mayHaveAether
	}

	gates := &v1alpha1.NodeGateList{}
	err = r.Client.List(ctx, gates, client.InNamespace(machine.Namespace), client.UnsafeDisableDeepCopy)
	return err != nil || len(gates.Items) > 0
}

// machineChanged also accepts a change of the condition, because the last reconcile may have read an outdated one.
func machineChanged(e event.UpdateEvent) bool {
	before := e.ObjectOld.(*clusterv1.Machine)
	after := e.ObjectNew.(*clusterv1.Machine)
	return before.UID != after.UID ||
		before.Status.NodeRef != after.Status.NodeRef ||
		hasReadinessGate(before) != hasReadinessGate(after) ||
		annotations.HasPaused(before) != annotations.HasPaused(after) ||
		!isSame(conditionOf(before), conditionOf(after))
}

// listenToGates enqueues the Machine of each Node that the NodeGates evaluate.
func (r *Reconciler) listenToGates(ctx context.Context, requests workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	r.Gates.SetListener(func(cluster client.ObjectKey, name string) {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}
		for _, req := range r.Nodes.Requests(cluster)(ctx, node) {
			requests.Add(req)
		}
	})
	return nil
}

func (r *Reconciler) machinesInNamespace(ctx context.Context, o client.Object) []reconcile.Request {
	machines := &clusterv1.MachineList{}
	if err := r.Client.List(ctx, machines, client.InNamespace(o.GetNamespace()), client.UnsafeDisableDeepCopy); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the Machines that a NodeGate can affect", "NodeGate", klog.KObj(o))
		return nil
	}
	return object.RequestsForItems(machines.Items, nil)
}
