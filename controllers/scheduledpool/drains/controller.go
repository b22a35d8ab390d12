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

// Package drains performs the steps of a ScheduledPool's shutdown that need the workload cluster: it
// counts the Pods on a Node, adds and removes the notice and closing taints, and drains the Node.
// The controller that scales pools requests each step, and reads the result, through an annotation on the Machine.
package drains

import (
	"context"
	"errors"
	"maps"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// controllerName is the name of the controller in logs and metrics.
const controllerName = "poolnodes"

// lastPodsInterval is the interval between counts of the Pods that have outlasted a drain. It is shorter than the time in
// which a volume detaches, so that the end of the last Pod is seen before its host is deleted.
const lastPodsInterval = 3 * time.Second

// Record on the surplus Machines of a pool how many Pods keep their Nodes from being idle.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=get;list;watch;patch

// Reconciler acts on the Nodes of Machines that have scaledown.ShutdownAnnotation.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Nodes reads and writes the Nodes of workload clusters.
	Nodes *workload.Nodes
	// APIReader reads from the management cluster without the cache.
	APIReader client.Reader
	// Recorder emits Events on Machines.
	Recorder record.EventRecorder
	// Clock provides the time at which schedules are evaluated.
	Clock clock.PassiveClock
	// WatchFilterValue limits the controller to Clusters whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, the Machines of all Clusters are reconciled.
	WatchFilterValue string
	// Drainer is set by SetupWithManager.
	Drainer drain.Drainer

	lists shutdown.Lists
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.Drainer.Nodes = r.Nodes
	r.Drainer.ClusterAPI = drain.ClusterAPI{Client: r.Client, APIReader: r.APIReader}
	ofCluster := index.MachinesOfCluster(r.Client, hasPendingStep)
	r.Nodes.Requests = index.MachinesOf(r.Client, func(machine *clusterv1.Machine) bool { return hasPendingStep(machine) })
	return r.Nodes.Build(ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&clusterv1.Machine{}, builder.WithPredicates(predicate.NewPredicateFuncs(hasPendingStep))).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(ofCluster), builder.WithPredicates(index.ClusterLifecycle())),
		r, ofCluster, options.MaxConcurrentReconciles)
}

func hasPendingStep(machine client.Object) bool {
	state := scaledown.ShutdownOf(machine)
	if machine.GetDeletionTimestamp().IsZero() {
		return state.Stage != "" && state.Stage != scaledown.Removing
	}
	if isDrainedByClusterAPI(machine.(*clusterv1.Machine)) {
		return true
	}
	// The Pods that have outlasted a drain can finish while a volume keeps their host.
	step := conditions.GetReason(machine.(*clusterv1.Machine), clusterv1.MachineDeletingCondition)
	return state.TimedOut != "" && !state.OutlivedItsPods() && step == clusterv1.MachineDeletingWaitingForVolumeDetachReason
}

// Reconcile performs the requested step on the Node of one Machine, and stores the result on the Machine.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	machine := &clusterv1.Machine{}
	if err := r.Client.Get(ctx, req.NamespacedName, machine); err != nil || !hasPendingStep(machine) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	cluster, err := util.GetClusterByName(ctx, r.Client, machine.Namespace, machine.Spec.ClusterName)
	if err != nil || !index.Ours(cluster, r.WatchFilterValue) || annotations.IsPaused(cluster, machine) || !cluster.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KObj(cluster)))
	if isDrainedByClusterAPI(machine) {
		return r.endFinishedDrain(ctx, cluster, machine)
	}

	desired := &metav1.ObjectMeta{Annotations: maps.Clone(machine.Annotations)}
	result := r.performStep(ctx, cluster, machine, desired)
	if !maps.Equal(desired.Annotations, machine.Annotations) {
		_, err := status.Metadata(ctx, r.Client, machine, func(m *clusterv1.Machine) { m.Annotations = desired.Annotations })
		result.Err = errors.Join(result.Err, err)
	}
	return result.Requeue()
}

// performStep acts on the Node, and sets the results in the annotations of desired.
func (r *Reconciler) performStep(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine, desired *metav1.ObjectMeta) workload.Result {
	stage := scaledown.ShutdownOf(machine).Stage
	isDrainCancelled := stage != scaledown.Removing && !shutdown.DrainOf(machine).Started.IsZero()
	switch {
	case stage == scaledown.Draining:
		return r.drain(ctx, cluster, machine, desired)
	case isDrainCancelled: // The write of the Machine triggers the step of its stage.
		return r.uncordon(ctx, cluster, machine, desired)
	}

	state, result := r.advance(ctx, cluster, machine)
	state.SetOn(desired)
	return result
}

// advance performs a stage other than Draining on the Node, and returns the state to store on the Machine.
func (r *Reconciler) advance(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) (state scaledown.Shutdown, result workload.Result) {
	state = scaledown.ShutdownOf(machine)
	node := shutdown.Node{
		Nodes: r.Nodes, APIReader: r.APIReader, Lists: &r.lists, Recorder: r.Recorder,
		Object: machine, Cluster: cluster, Machine: machine, Taint: v1alpha1.PoolClosingTaint, Notices: state.Notices,
	}

	var work shutdown.Work
	mayHaveUnlinkedNode := capi.HasNoNode(machine) || len(decide.UnlinkedNodeNames(machine, machine)) > 0
	switch {
	case state.Stage == scaledown.Reopening && capi.HasNoNode(machine):
		state.Stage = ""
	case state.Stage == scaledown.Closing && mayHaveUnlinkedNode: // Its host may have joined without a providerID.
		in := decide.Input{Object: machine, Machine: machine}
		work, result = node.CountUnlinked(ctx, r.Clock.Now(), in.LikelyNodeNames())
	case !machine.Status.NodeRef.IsDefined():
	case state.Stage == scaledown.Counting:
		work, result = node.Count(ctx, r.Clock.Now())
	case state.Stage == scaledown.Removing:
		work, result = node.Count(ctx, r.Clock.Now())
		if result.Outcome == workload.Done {
			result.RetryAfter = lastPodsInterval
		}
	case state.Stage == scaledown.Notified:
		result = node.Reopen(ctx)
	case state.Stage == scaledown.Closing:
		work, result = node.Close(ctx, r.Clock.Now())
	case state.Stage == scaledown.Reopening:
		if result = node.Reopen(ctx); result.Outcome == workload.Done {
			state.Stage = ""
		}
	}

	// Waiting must not clear the problem, because that write would trigger a retry without backoff.
	if result.Outcome == workload.Done || result.Failed() {
		state.Pods = work.Pods
		state.Example = work.Example
		state.Protected = work.Protected
		state.Problem = result.Message
	}
	return state, result
}
