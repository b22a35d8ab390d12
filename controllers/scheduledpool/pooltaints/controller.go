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

// Package pooltaints stores the merged taints of ScheduledPools on each MachineDeployment and MachinePool. It also
// publishes them, with those of the nodeTaints variable, in one annotation for new Nodes and one for the cluster-autoscaler.
//
// A pool with zero replicas has no Node from which the autoscaler could learn its taints. Without its
// annotation, the autoscaler scales such a pool up for Pods that do not tolerate them. The annotation is set
// on the pool's own metadata, not on its Machine template, so it does not cause a rollout.
package pooltaints

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// controllerName is the name of the controller in logs and metrics.
const controllerName = "autoscalertaints"

// Reasons of Events on a MachineDeployment or MachinePool.
const (
	// AutoscalerTaintsFailedEvent: the annotations that hold the pool's taints for its Nodes and the cluster-autoscaler
	// could not be updated. The message contains the error. The update is retried.
	AutoscalerTaintsFailedEvent = "AutoscalerTaintsFailed"
)

// Read the nodeTaints variable from a Cluster's topology.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// Annotate pools with their taints, which the cluster-autoscaler needs to scale them up from zero.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments;machinepools,verbs=list;watch;patch
// Emit a Warning if a pool cannot be annotated.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler maintains the annotations that hold the taints of a pool.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Recorder emits Events on pools.
	Recorder record.EventRecorder
	// WatchFilterValue limits the controller to Clusters whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all Clusters are reconciled.
	WatchFilterValue string
	// Clock measures the SettlingTime, which delays the removal of a ScheduledPool's taints.
	Clock        clock.PassiveClock
	SettlingTime time.Duration
	// IgnoreVariable makes the controller treat the variable as unset.
	IgnoreVariable bool
}

// SetupWithManager registers the controller with the manager, whose cache must have the indexes of [schedules.AddIndexes].
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	changed := builder.WithPredicates(predicate.Or[client.Object](
		predicate.GenerationChangedPredicate{}, predicate.LabelChangedPredicate{}, predicate.AnnotationChangedPredicate{}))
	b := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		Watches(&clusterv1.MachineDeployment{}, &handler.EnqueueRequestForObject{}, changed).
		Watches(&clusterv1.MachinePool{}, &handler.EnqueueRequestForObject{}, changed).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(r.poolsOf), changed).
		Watches(&v1alpha1.ScheduledPool{}, handler.EnqueueRequestsFromMapFunc(r.poolsOf), changed)
	_, err := requeue.Build(b, r)
	return err
}

// poolsOf maps a ScheduledPool or a Cluster to the pools that it can affect.
func (r *Reconciler) poolsOf(ctx context.Context, o client.Object) []ctrl.Request {
	sp, ok := o.(*v1alpha1.ScheduledPool)
	if !ok {
		sp = &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Namespace: o.GetNamespace()}, Spec: v1alpha1.ScheduledPoolSpec{ClusterName: o.GetName()}}
	}
	candidates, err := schedules.Candidates(ctx, pool.Indexed(r.Client), sp)
	if availability.Ignore(err) != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the pools of a changed object", "object", client.ObjectKeyFromObject(o))
	}
	return object.Requests(candidates)
}

// Reconcile updates the MachineDeployment and the MachinePool of one name.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	md, mp := &clusterv1.MachineDeployment{}, &clusterv1.MachinePool{}
	first, firstErr := r.reconcilePool(ctx, req, pool.Of(md), &md.Spec.Template)
	second, secondErr := r.reconcilePool(ctx, req, pool.Of(mp), &mp.Spec.Template)
	return ctrl.Result{RequeueAfter: requeue.After(r.Clock.Now(), first, second)}, errors.Join(firstErr, secondErr)
}

// staleRetry is the requeue delay after a conflict, because a status update triggers no reconcile.
const staleRetry = 100 * time.Millisecond

// reconcilePool reads a pool into p and template, updates its annotations, and returns when to do so again.
func (r *Reconciler) reconcilePool(ctx context.Context, req ctrl.Request, p pool.Pool, template *clusterv1.MachineTemplateSpec) (next time.Time, err error) {
	if err := r.Client.Get(ctx, req.NamespacedName, p.Object); err != nil || !p.GetDeletionTimestamp().IsZero() {
		return next, availability.Ignore(client.IgnoreNotFound(err))
	}

	cluster, err := util.GetClusterByName(ctx, r.Client, p.GetNamespace(), p.ClusterName())
	if err != nil || !index.Ours(cluster, r.WatchFilterValue) || !cluster.DeletionTimestamp.IsZero() || pause.Forbids(pause.Upkeep, cluster, p) {
		return next, client.IgnoreNotFound(err)
	}

	stored, _ := p.Taints()
	scheduled, desired := stored, map[string]string{}
	maps.Copy(desired, p.GetAnnotations())
	if schedules, err := schedules.Schedules(ctx, pool.Indexed(r.Client), p); err == nil {
		scheduled = p.DecideTaints(schedules, r.Clock.Now(), r.SettlingTime).Taints
		scheduled.SetOn(desired)
		next = ptr.Deref(scheduled, pool.Taints{}).Until
	} else if availability.Ignore(err) != nil {
		return next, err
	}
	if _, inTopology := variables.PoolOf(p.Object); stored != nil || scheduled != nil || (inTopology && !r.IgnoreVariable) {
		desired = r.withAutoscalerTaints(desired, cluster, p, template, scheduled.All())
	}
	r.recordInitialTaints(desired, cluster, p, template, scheduled)
	if maps.Equal(desired, p.GetAnnotations()) {
		return next, nil
	}

	// Use an optimistic lock, so that the patch cannot overwrite an annotation that a user has just set.
	patch := client.MergeFromWithOptions(p.DeepCopyObject().(client.Object), client.MergeFromWithOptimisticLock{})
	p.SetAnnotations(desired)
	switch err := r.Client.Patch(ctx, p.Object, patch, client.FieldOwner(v1alpha1.FieldManager)); {
	case status.IsStaleWrite(err):
		return r.Clock.Now().Add(staleRetry), nil
	case err != nil:
		r.Recorder.Eventf(p.Object, corev1.EventTypeWarning, AutoscalerTaintsFailedEvent,
			"Could not update the pool's annotations, so its Nodes and the cluster-autoscaler may use the wrong taints: %v", err)
		return time.Time{}, fmt.Errorf("storing the taints of %s: %w", p, err)
	}

	ctrl.LoggerFrom(ctx).Info("Stored the taints of a pool", p.Kind(), klog.KObj(p), "Cluster", klog.KObj(cluster), "taints", desired[taintsAnnotation])
	return next, nil
}
