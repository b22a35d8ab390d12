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

// Package drains drains the Nodes of a pool. The controller that scales pools requests a drain, and reads its result, through an
// annotation on the Machine. This controller also ends Cluster API's drain of any scheduled Machine whose Pods have finished.
package drains

import (
	"context"
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// ControllerName is the name of the controller in logs and metrics.
const ControllerName = "pooldrains"

// Record on the surplus Machines of a pool how far their drains have come.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=get;list;watch;patch

// Reconciler drains the Nodes of Machines in the stage [shutdown.Draining].
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Nodes reads the Nodes of workload clusters.
	Nodes *workload.Nodes
	// APIReader reads from the management cluster without the cache.
	APIReader client.Reader
	// Recorder emits Events on pools.
	Recorder record.EventRecorder
	// WatchFilterValue limits the controller to Clusters whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, the Machines of all Clusters are reconciled.
	WatchFilterValue string
	// Confirm asks the controller that scales pools for the present limit of a Machine's drain. It returns nil if that drain is
	// no longer due.
	Confirm func(ctx context.Context, machine *clusterv1.Machine, withoutCache bool) (*shutdown.DrainLimit, error)
	// Drainer is set by SetupWithManager.
	Drainer closing.Drainer
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.Drainer.Nodes = r.Nodes
	r.Drainer.ClusterAPI = handover.ClusterAPI{Client: r.Client, APIReader: r.APIReader}
	ofCluster := index.MachinesOfCluster(r.Client, hasPendingStep)
	r.Nodes.Requests = index.MachinesOf(r.Client, func(machine *clusterv1.Machine) bool { return hasPendingStep(machine) })
	r.Nodes.NodeChanged = predicate.Or(workload.TaintsChanged(), shutdown.CordonChanged)
	return r.Nodes.Build(ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName).
		WithOptions(options).
		For(&clusterv1.Machine{}, builder.WithPredicates(predicate.NewPredicateFuncs(hasPendingStep))).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(ofCluster), builder.WithPredicates(index.ClusterLifecycle())),
		r, ofCluster, options.MaxConcurrentReconciles)
}

func hasPendingStep(machine client.Object) bool {
	m := machine.(*clusterv1.Machine)
	isOfPool := metav1.HasAnnotation(m.ObjectMeta, shutdown.PoolAnnotation) // A ScheduledMachine makes its own attempts.
	return isOfPool && shutdown.StageOf(m) == shutdown.Draining || isDrainedByClusterAPI(m)
}

// Reconcile makes one attempt to drain the Node of one Machine, and stores the result on the Machine.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	machine := &clusterv1.Machine{}
	if err := r.Client.Get(ctx, req.NamespacedName, machine); err != nil || !hasPendingStep(machine) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	cluster, err := util.GetClusterByName(ctx, r.Client, machine.Namespace, machine.Spec.ClusterName)
	if err != nil || !index.Ours(cluster, r.WatchFilterValue) || pause.Forbids(pause.Lifecycle, cluster, machine) || !cluster.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KObj(cluster)))
	if isDrainedByClusterAPI(machine) {
		return r.endFinishedDrain(ctx, cluster, machine)
	}

	desired := &metav1.ObjectMeta{Annotations: maps.Clone(machine.Annotations)}
	result, err := r.drain(ctx, cluster, machine, desired)
	if err == nil && !maps.Equal(desired.Annotations, machine.Annotations) {
		_, err = status.Metadata(ctx, r.Client, machine, func(m *clusterv1.Machine) { m.Annotations = desired.Annotations })
	}
	return result, err
}
