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

// Package autoscaler publishes the taints of the nodeTaints topology variable to the cluster-autoscaler, as
// an annotation on each MachineDeployment and MachinePool.
//
// A pool with zero replicas has no Node from which the autoscaler could learn its taints. Without the
// annotation, the autoscaler scales such a pool up for Pods that do not tolerate them. The annotation is set
// on the pool's own metadata, not on its Machine template, so it does not cause a rollout.
package pooltaints

import (
	"context"
	"errors"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// ControllerName is the name of the controller in logs and metrics.
const ControllerName = "autoscalertaints"

// Reasons of Events on a MachineDeployment or MachinePool.
const (
	// AutoscalerTaintsFailedEvent: the annotation that tells the cluster-autoscaler about the pool's taints
	// could not be updated. The message contains the error. The update is retried.
	AutoscalerTaintsFailedEvent = "AutoscalerTaintsFailed"
)

// Read the nodeTaints variable from a Cluster's topology.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// Annotate pools with their taints, which the cluster-autoscaler needs to scale them up from zero.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments;machinepools,verbs=list;watch;patch
// Emit a Warning if a pool cannot be annotated.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler maintains the cluster-autoscaler's taints annotation on the pools of a Cluster.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Recorder emits Events on pools.
	Recorder record.EventRecorder
	// WatchFilterValue limits the controller to Clusters whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all Clusters are reconciled.
	WatchFilterValue string
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	log := ctrl.LoggerFrom(ctx).WithValues("controller", ControllerName)
	// Do not filter out status updates of MachineDeployments and MachinePools. If such an update makes this
	// controller's patch fail with a conflict, its watch event must trigger the retry.
	topologyOwned := builder.WithPredicates(predicates.ResourceIsTopologyOwned(mgr.GetScheme(), log))
	return ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName).
		WithOptions(options).
		For(&clusterv1.Cluster{}, builder.WithPredicates(predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, predicate.LabelChangedPredicate{}))).
		Watches(&clusterv1.MachineDeployment{}, handler.EnqueueRequestsFromMapFunc(poolToCluster), topologyOwned).
		Watches(&clusterv1.MachinePool{}, handler.EnqueueRequestsFromMapFunc(poolToCluster), topologyOwned).
		Complete(r)
}

func poolToCluster(_ context.Context, pool client.Object) []ctrl.Request {
	return []ctrl.Request{{NamespacedName: client.ObjectKey{Namespace: pool.GetNamespace(), Name: pool.GetLabels()[clusterv1.ClusterNameLabel]}}}
}

// Reconcile updates the annotation on every MachineDeployment and MachinePool in a Cluster's topology.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	cluster := &clusterv1.Cluster{}
	if err := r.Client.Get(ctx, req.NamespacedName, cluster); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !cluster.Spec.Topology.IsDefined() || !cluster.DeletionTimestamp.IsZero() || !index.Ours(cluster, r.WatchFilterValue) {
		return ctrl.Result{}, nil
	}
	deployments, pools := &clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}
	for _, list := range []client.ObjectList{deployments, pools} {
		err := r.Client.List(ctx, list, client.InNamespace(cluster.Namespace),
			client.MatchingLabels{clusterv1.ClusterNameLabel: cluster.Name}, client.UnsafeDisableDeepCopy)
		if err != nil {
			return ctrl.Result{}, fmt.Errorf("listing the pools of Cluster %s: %w", cluster.Name, err)
		}
	}
	var errs []error
	for i := range deployments.Items {
		md := &deployments.Items[i]
		errs = append(errs, r.annotatePool(ctx, cluster, md, &md.Spec.Template))
	}
	for i := range pools.Items {
		mp := &pools.Items[i]
		errs = append(errs, r.annotatePool(ctx, cluster, mp, &mp.Spec.Template))
	}
	return ctrl.Result{}, errors.Join(errs...)
}

// annotatePool patches the pool if its annotations are out of date. It does not modify its arguments, which
// are shared with the cache.
func (r *Reconciler) annotatePool(ctx context.Context, cluster *clusterv1.Cluster, pool client.Object, template *clusterv1.MachineTemplateSpec) error {
	ref, inTopology := variables.PoolOf(pool)
	// Cluster API copies annotations from the Cluster's topology and the ClusterClass to both the pool and its
	// Machine template. If the template has the annotation, the topology controller would revert any change.
	_, setByTopology := template.Annotations[taintsAnnotation]
	if !inTopology || setByTopology || annotations.IsPaused(cluster, pool) || !pool.GetDeletionTimestamp().IsZero() {
		return nil
	}
	declared, _, err := variables.NodeTaintsOf(cluster, ref)
	if err != nil || len(taints.Validate(declared, nil)) > 0 {
		// The declared taints are invalid, so the Nodes keep their previous taints. Leave the annotation unchanged
		// to match. The NodeTainted condition of the Machines reports the error.
		return nil
	}
	desired := desiredAnnotations(pool.GetAnnotations(), declared)
	if maps.Equal(desired, pool.GetAnnotations()) {
		return nil
	}
	updated := pool.DeepCopyObject().(client.Object)
	updated.SetAnnotations(desired)
	// Use an optimistic lock, so that the patch cannot overwrite an annotation that a user has just set.
	patch := client.MergeFromWithOptions(pool, client.MergeFromWithOptimisticLock{})
	switch err := r.Client.Patch(ctx, updated, patch, client.FieldOwner(v1alpha1.FieldManager)); {
	case status.IsStaleWrite(err):
		return nil
	case err != nil:
		r.Recorder.Eventf(pool, corev1.EventTypeWarning, AutoscalerTaintsFailedEvent,
			"Could not update annotation %s, so the cluster-autoscaler may assume the wrong taints for new Nodes: %v", taintsAnnotation, err)
		return fmt.Errorf("updating annotation %s of %s %s: %w", taintsAnnotation, ref.Kind, pool.GetName(), err)
	}
	ctrl.LoggerFrom(ctx).Info("Updated the pool's annotations for the cluster-autoscaler", ref.Kind, pool.GetName(), "taints", desired[taintsAnnotation])
	return nil
}
