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
	"cmp"
	"context"

	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/act"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/observe"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const controllerName = "scheduledmachine"

// Watch ScheduledMachines, and update their finalizer, annotations, owner references and status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines/status,verbs=patch
// Delete a ScheduledMachine after its Cluster has been deleted. The OwnerReferencesPermissionEnforcement admission plugin, which OpenShift enables, also requires this permission to change owner references.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines,verbs=delete
// Set blockOwnerDeletion on owner references to a ScheduledMachine if OwnerReferencesPermissionEnforcement is enabled.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines/finalizers,verbs=update
// Watch ScheduleOverrides, record their ScheduledMachine, and delete them with it or when they expire.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduleoverrides,verbs=get;list;watch;patch;delete
// Watch the SharedSchedules that ScheduledMachines refer to.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=sharedschedules,verbs=get;list;watch
// Check whether the Cluster exists, is paused or is being deleted.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// Read the Machine template of the pool in spec.templatesFrom.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments,verbs=list;watch
// Create and delete Machines on schedule, and keep their metadata up to date.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=get;list;watch;create;patch;delete
// Read the Cluster API contract labels on the CRDs of bootstrap and infrastructure kinds. Only metadata is read.
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=get;list;watch
// Check that no unrelated Secret has the name that the bootstrap provider will use for bootstrap data.
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get
// Emit Events on ScheduledMachines.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch
// Wait for the previous Machine's Metal3DataClaim to be deleted before creating a Metal3Machine with the same name.
// +kubebuilder:rbac:groups=infrastructure.cluster.x-k8s.io,resources=metal3dataclaims,verbs=get
// Set the UpToDate condition, which Cluster API leaves to the owner of a Machine.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	log := ctrl.LoggerFrom(ctx).WithValues("controller", controllerName)
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue)
	// spec.priority is implemented as the priority in the work queue.
	options.UsePriorityQueue = ptr.To(true)
	r.connectParts()
	r.actor.Writes.Workers = cmp.Or(options.MaxConcurrentReconciles, mgr.GetControllerOptions().MaxConcurrentReconciles)

	if options.LogConstructor == nil {
		options.LogConstructor = logConstructor(mgr.GetLogger())
	}

	reconciler := overrides.DeletingOrphans(r, r.Client, r.APIReader, &v1alpha1.ScheduledMachine{})
	c, err := requeue.Build(ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		Watches(&v1alpha1.ScheduledMachine{}, enqueueByPriority, builder.WithPredicates(filter, predicate.Funcs{UpdateFunc: r.isNews})).
		Watches(&clusterv1.Machine{}, r.enqueueOwner(), builder.WithPredicates(r.observer.Expectations.ClearOnMachineEvents(), ignoreResync)).
		Watches(&clusterv1.Machine{}, r.watchHostDeletions()).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(index.ScheduledMachinesOf(r.Client)),
			builder.WithPredicates(filter, predicate.Or[client.Object](index.ClusterLifecycle(), preflight.ClusterChanged, workload.ControlPlaneInitialized()))).
		Watches(&clusterv1.MachineDeployment{}, handler.EnqueueRequestsFromMapFunc(index.PoolFollowers(r.Client)), builder.WithPredicates(templates.PoolChanged)).
		Watches(&v1alpha1.ScheduleOverride{}, handler.EnqueueRequestsFromMapFunc(overrides.MapToTarget(v1alpha1.ScheduledMachineOverrideSuffix))).
		Watches(&v1alpha1.ScheduleOverride{}, enqueueScheduleUsers(r.Client)).
		Watches(&v1alpha1.Booking{}, bookings.EnqueueMachine()).
		Watches(&v1alpha1.SharedSchedule{}, enqueueScheduleUsers(r.Client), builder.WithPredicates(predicate.GenerationChangedPredicate{})), reconciler)
	if err != nil {
		return err
	}

	r.observer.Objects.Watcher.Start = func(kind client.Object) error {
		return c.Watch(source.Kind(mgr.GetCache(), kind, r.enqueueOwner(), metadataChanged(), predicates.ResourceNotPaused(mgr.GetScheme(), log)))
	}

	r.Nodes.NodeChanged = shutdown.CordonChanged
	r.Nodes.Requests = index.MachinesOf(r.Client, func(m *clusterv1.Machine) bool { return shutdown.StageOf(m) == shutdown.Draining })
	return r.Nodes.Attach(c, r.actor.Writes.Workers)
}

// connectParts passes the exported fields to the parts that use them.
func (r *Reconciler) connectParts() {
	r.observer = observe.Observer{
		Objects:          providers.Client{Client: r.Client, APIReader: r.APIReader, Cache: r.Cache, Watcher: &providers.Watcher{}, Shared: &providers.SharedReads{}},
		Drainer:          &closing.Drainer{Nodes: r.Nodes, ClusterAPI: handover.ClusterAPI{Client: r.Client, APIReader: r.APIReader}},
		Explainer:        stuck.NewExplainer(r.Client, r.APIReader),
		WatchFilterValue: r.WatchFilterValue,
	}

	r.actor = act.Actor{
		Observer: &r.observer, Client: r.Client, Recorder: r.Recorder, Clock: r.Clock, StoreFailure: r.storeFailure,
		Answers: r.Answers, DeletePredecessorNodes: r.DeletePredecessorNodes, RecordInitialTaints: r.RecordInitialTaints, Nodes: r.Nodes,
	}
}

// logConstructor adds the key ScheduledMachine to controller-runtime's usual keys. The builder adds it only with For,
// which cannot set the priority of a request.
func logConstructor(log klog.Logger) func(*ctrl.Request) klog.Logger {
	log = log.WithValues("controller", controllerName)
	return func(req *ctrl.Request) klog.Logger {
		if req == nil {
			return log
		}
		return log.WithValues("ScheduledMachine", klog.KRef(req.Namespace, req.Name), "namespace", req.Namespace, "name", req.Name)
	}
}
