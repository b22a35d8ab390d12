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

package scaling

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/risks"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// SetupWithManager registers one controller for MachineDeployments and one for MachinePools.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.Init()
	r.PolicyInterval = policyInterval

	b := r.newBuilder(mgr, &clusterv1.MachinePool{}, &clusterv1.MachinePoolList{}).
		Watches(&clusterv1.Machine{}, poolInLabel(clusterv1.MachinePoolNameLabel), builder.WithPredicates(predicate.Or[client.Object](predicate.AnnotationChangedPredicate{}, scaledown.MachineChanged())))
	if _, err := requeue.Build(b.Named("machinepools").WithOptions(options), reconcile.Func(r.reconcileMachinePool)); err != nil {
		return err
	}

	b = r.newBuilder(mgr, &clusterv1.MachineDeployment{}, &clusterv1.MachineDeploymentList{})
	_, err := requeue.Build(b.Named("pools").WithOptions(options).
		Watches(&clusterv1.Machine{}, poolInLabel(clusterv1.MachineDeploymentNameLabel), builder.WithPredicates(predicate.Or(scaledown.MachineChanged(), rolloutChanged()))).
		Watches(&clusterv1.MachineSet{}, poolInLabel(clusterv1.MachineDeploymentNameLabel), builder.WithPredicates(scalingUpChanged())), r)
	return err
}

// newBuilder returns a controller builder with the watches that both kinds of pools need.
func (r *Reconciler) newBuilder(mgr ctrl.Manager, object client.Object, list client.ObjectList) *builder.Builder {
	kind := pool.Of(object).Kind()
	ofSchedule := handler.EnqueueRequestsFromMapFunc(r.poolsUsing(kind))
	return ctrl.NewControllerManagedBy(mgr).
		For(object).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(r.poolsIn(list)), builder.WithPredicates(predicate.Or[client.Object](topologyChanged(), versionChanged(), controlPlaneChanged(), predicate.LabelChangedPredicate{}))).
		Watches(&v1alpha1.ScheduledPool{}, handler.EnqueueRequestsFromMapFunc(r.poolsOf(kind)), builder.WithPredicates(scheduledPoolChanged())).
		Watches(&v1alpha1.SharedSchedule{}, ofSchedule, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&v1alpha1.Booking{}, bookings.EnqueueForCluster(r.poolsIn(list)), builder.WithPredicates(bookings.Changed())).
		Watches(&v1alpha1.ScheduleOverride{}, ofSchedule)
}

// poolsIn maps a Cluster to its pools of one kind. Unlike Cluster API's mapper, it works without the kind's CRD.
func (r *Reconciler) poolsIn(emptyList client.ObjectList) handler.MapFunc {
	return func(ctx context.Context, cluster client.Object) []reconcile.Request {
		list := emptyList.DeepCopyObject().(client.ObjectList)
		err := schedules.ListInCluster(ctx, r.reader(), list, client.ObjectKeyFromObject(cluster))
		if availability.Ignore(err) != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to list the pools of a Cluster", "Cluster", klog.KObj(cluster))
		}
		return object.Requests(object.ItemsOf(list))
	}
}

// poolsOf maps a ScheduledPool to the pools of one kind that it can affect.
func (r *Reconciler) poolsOf(kind string) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		candidates, err := schedules.Candidates(ctx, r.reader(), o.(*v1alpha1.ScheduledPool))
		if err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to list the pools of a ScheduledPool", "ScheduledPool", klog.KObj(o))
		}
		ofKind := slices.DeleteFunc(candidates, func(p pool.Pool) bool { return p.Kind() != kind })
		return object.Requests(ofKind)
	}
}

// poolsUsing maps a SharedSchedule or ScheduleOverride to the pools of one kind that it can affect.
func (r *Reconciler) poolsUsing(kind string) handler.MapFunc {
	return func(ctx context.Context, o client.Object) (requests []reconcile.Request) {
		for _, user := range index.ScheduledPoolsUsing(r.Client)(ctx, o) {
			// The cache fails only for a missing object, which affects no pool.
			if sp := (&v1alpha1.ScheduledPool{}); r.Client.Get(ctx, user.NamespacedName, sp) == nil {
				requests = append(requests, r.poolsOf(kind)(ctx, sp)...)
			}
		}
		return requests
	}
}

// poolInLabel maps a Machine or MachineSet to the pool that one of its labels names.
func poolInLabel(label string) handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []reconcile.Request {
		name := o.GetLabels()[label]
		if name == "" {
			return nil
		}
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: o.GetNamespace(), Name: name}}}
	})
}

// updated returns a predicate that accepts an update only if changed returns true.
func updated[T client.Object](changed func(before, after T) bool) predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return e.ObjectOld.GetUID() != e.ObjectNew.GetUID() || changed(e.ObjectOld.(T), e.ObjectNew.(T))
	}}
}

// topologyChanged accepts a Cluster update if the spec changed, or if Cluster API's topology controller caught
// up with the spec.
func topologyChanged() predicate.Predicate {
	return updated(func(before, after *clusterv1.Cluster) bool {
		return before.Generation != after.Generation || ownership.TopologyObserved(before) != ownership.TopologyObserved(after)
	})
}

// versionChanged accepts a Cluster update if the control plane has another version.
func versionChanged() predicate.Predicate {
	return updated(func(before, after *clusterv1.Cluster) bool { return risks.VersionOf(before) != risks.VersionOf(after) })
}

// controlPlaneChanged accepts a Cluster update that can change whether Cluster API drains its Nodes.
func controlPlaneChanged() predicate.Predicate {
	return updated(func(before, after *clusterv1.Cluster) bool {
		return capi.HasNoControlPlane(before) != capi.HasNoControlPlane(after) || risks.RunsWithoutControlPlaneMachines(before) != risks.RunsWithoutControlPlaneMachines(after)
	})
}

// scheduledPoolChanged accepts the updates that can change the schedule. With startEarly set to auto, the
// schedule depends on the status.
func scheduledPoolChanged() predicate.Predicate {
	return updated(func(before, after *v1alpha1.ScheduledPool) bool {
		pauseChanged := annotations.HasPaused(before) != annotations.HasPaused(after) || pause.Forbids(pause.Upkeep, nil, before) != pause.Forbids(pause.Upkeep, nil, after)
		drainsResume := conditions.IsTrue(before, clusterv1.PausedCondition) && !conditions.IsTrue(after, clusterv1.PausedCondition)
		return before.Generation != after.Generation || pauseChanged || drainsResume || !equality.Semantic.DeepEqual(before.Status.LastStarts, after.Status.LastStarts)
	})
}

// rolloutChanged accepts the events of a Machine on which [Reconciler.checkRollout] depends.
func rolloutChanged() predicate.Predicate {
	changed := predicate.NewPredicateFuncs(func(o client.Object) bool {
		m := o.(*clusterv1.Machine)
		return conditions.Has(m, v1alpha1.NodeGatedCondition) || pool.IsOutdated(m)
	})
	changed.UpdateFunc = func(e event.UpdateEvent) bool {
		before := e.ObjectOld.(*clusterv1.Machine)
		after := e.ObjectNew.(*clusterv1.Machine)
		gateChanged := !equality.Semantic.DeepEqual(conditions.Get(before, v1alpha1.NodeGatedCondition), conditions.Get(after, v1alpha1.NodeGatedCondition))
		becameAvailable := isAvailable(*after) && !isAvailable(*before)
		return gateChanged || becameAvailable || pool.IsOutdated(before) != pool.IsOutdated(after)
	}
	return changed
}

func scalingUpChanged() predicate.Predicate {
	return updated(func(before, after *clusterv1.MachineSet) bool {
		return conditions.GetMessage(before, clusterv1.ScalingUpCondition) != conditions.GetMessage(after, clusterv1.ScalingUpCondition)
	})
}
