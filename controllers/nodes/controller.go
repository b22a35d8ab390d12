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

package nodes

import (
	"context"
	"errors"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// ControllerName identifies the controller in logs and metrics.
const ControllerName = "nodetaints"

// Find the Node and the workload cluster of each Machine, and read the taints declared in a Cluster's topology.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines;clusters,verbs=get;list;watch
// Read the CLUSTER-kubeconfig Secrets to connect to workload clusters. Only Secrets with the cluster-name label are cached.
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch
// Emit Events about taint changes, taint conflicts and held Nodes.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler writes the Node of each Machine, and corrects drift.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Nodes reads and writes the Nodes of workload clusters.
	Nodes *Keeper
	// Clock provides the time at which schedules are evaluated.
	Clock clock.PassiveClock
	// WatchFilterValue limits the controller to objects whose cluster.x-k8s.io/watch-filter label has this value. If
	// it is empty, all objects are reconciled.
	WatchFilterValue string
	// IgnoreVariable makes the controller add no taints from the variable nodeTaints. A pool's Node keeps those that it has.
	IgnoreVariable bool

	progress status.Combiner
}

// Reconcile handles the ScheduledMachine and the Machine of one name. Either can be missing.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	sm, smErr := object.Find[v1alpha1.ScheduledMachine](ctx, r.Client, req.NamespacedName)
	machine, machineErr := object.Find[clusterv1.Machine](ctx, r.Client, req.NamespacedName)
	if err := errors.Join(availability.Ignore(smErr), machineErr); err != nil {
		return ctrl.Result{}, err
	}

	var ofHost, ofPool ctrl.Result
	var hostErr, poolErr error
	if sm != nil && index.Ours(sm, r.WatchFilterValue) {
		ofHost, hostErr = r.reconcileHost(ctx, req, sm, machine)
	} else {
		r.progress.Forget(req.NamespacedName)
	}

	if machine != nil && !index.OfScheduledMachine(machine) && (sm == nil || !hasHostLabel(machine)) {
		ofPool, poolErr = r.reconcileMember(ctx, req, machine)
	}
	return util.LowestNonZeroResult(ofHost, ofPool), errors.Join(hostErr, poolErr)
}

// hasHostLabel is also true while a Machine lacks the owner reference to its ScheduledMachine, as after a restore.
func hasHostLabel(machine *clusterv1.Machine) bool {
	return metav1.HasLabel(machine.ObjectMeta, v1alpha1.ScheduledMachineLabel)
}

// cordonOf returns the cordon for a Machine's drain, or nil to keep the Node as it is. isDrainWanted is false if the owner
// has cancelled a stored drain.
func (r *Reconciler) cordonOf(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine, isDrainWanted bool) *shutdown.Cordon {
	progress := shutdown.DrainOf(machine)
	switch {
	case !machine.DeletionTimestamp.IsZero():
		return nil
	case progress.Started.IsZero() || !isDrainWanted:
		return &shutdown.Cordon{}
	case closing.NeedsCordon(ctx, handover.ClusterAPI{Client: r.Client, APIReader: r.Nodes.APIReader}, cluster, machine):
		return new(progress.Cordon())
	default:
		return nil
	}
}

// readLive reads a Machine and the object that declares its taints from the API server, the latter into liveOwner. It returns
// nil if one of them was deleted or recreated, or the spec of the owner has changed.
func (r *Reconciler) readLive(ctx context.Context, owner, liveOwner client.Object, machine *clusterv1.Machine) (*clusterv1.Machine, error) {
	liveMachine := &clusterv1.Machine{}
	reads, ctx := errgroup.WithContext(ctx)
	reads.Go(func() error { return r.Nodes.APIReader.Get(ctx, client.ObjectKeyFromObject(owner), liveOwner) })
	reads.Go(func() error { return r.Nodes.APIReader.Get(ctx, client.ObjectKeyFromObject(machine), liveMachine) })
	err := reads.Wait()

	hasSameOwner := liveOwner.GetUID() == owner.GetUID() && liveOwner.GetGeneration() == owner.GetGeneration()
	if err != nil || !hasSameOwner || liveMachine.UID != machine.UID {
		return nil, client.IgnoreNotFound(err)
	}
	return liveMachine, nil
}

func (r *Reconciler) statusWriter() status.Writer {
	return status.Writer{Client: r.Client, Live: r.Nodes.APIReader, Cache: r.Nodes.StatusCache, Recorder: r.Nodes.Recorder}
}

func withCluster(ctx context.Context, namespace, name string) context.Context {
	return ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KRef(namespace, name), "cluster", name))
}

// isShutdownProblem reports whether a failure belongs in the report of a shutdown. A drain reports an outage itself.
func isShutdownProblem(in decide.Input, result workload.Result) bool {
	needsCluster := in.CountsWork || in.NeedsFreshNode || len(in.Notices) > 0 && !in.WantsCordon()
	return result.Outcome == workload.Refused || result.Failed() && needsCluster
}

// isFrozen reports whether a Machine or its Cluster is paused or being deleted. cluster may be nil.
func isFrozen(cluster *clusterv1.Cluster, machine *clusterv1.Machine) bool {
	isGoing := cluster == nil || !cluster.DeletionTimestamp.IsZero() || !machine.DeletionTimestamp.IsZero()
	return isGoing || pause.Forbids(pause.Upkeep, cluster, machine)
}

// peek returns the cached Node in a Machine's nodeRef, or nil. It never connects to a Cluster.
func (r *Reconciler) peek(machine *clusterv1.Machine) *corev1.Node {
	return r.Nodes.Clusters.Peek(capi.ClusterKey(machine), machine.Status.NodeRef.Name)
}
