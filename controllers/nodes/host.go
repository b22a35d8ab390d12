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
	"fmt"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const controllerName = "nodetaints"

// Read the declared taints of ScheduledMachines, and report the state of their Nodes in the status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines,verbs=get;list;watch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines/status,verbs=patch
// Evaluate overrides and shared schedules to find out whether a Machine is shutting down.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduleoverrides;sharedschedules,verbs=get;list;watch
// Find the Node and the workload cluster of each ScheduledMachine.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines;clusters,verbs=get;list;watch
// Read the CLUSTER-kubeconfig Secrets to connect to workload clusters. Only Secrets with the cluster-name label are cached.
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch
// Emit Events about taint changes, taint conflicts and held Nodes.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler applies the declared taints of a ScheduledMachine to its Node and corrects drift.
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
	// Inherited returns the taints that a Cluster declares for all its Nodes, and their validation errors. If it is
	// nil, the variable nodeTaints is ignored, also in a pool that a ScheduledMachine follows.
	Inherited func(*clusterv1.Cluster) ([]v1alpha1.NodeTaint, field.ErrorList)

	lists shutdown.Lists

	progress status.Combiner
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), ctrl.LoggerFrom(ctx).WithValues("controller", controllerName), r.WatchFilterValue)
	r.Nodes.Requests = r.requestsForNodesOf

	b := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&v1alpha1.ScheduledMachine{}, builder.WithPredicates(filter, predicate.Funcs{UpdateFunc: index.ScheduledMachineChanged})).
		// Deletions.Watch filters nothing. It records when Machines end, for the cleanup of their Nodes.
		Watches(&clusterv1.Machine{},
			handler.EnqueueRequestForOwner(mgr.GetScheme(), mgr.GetRESTMapper(), &v1alpha1.ScheduledMachine{}, handler.OnlyControllerOwner()),
			builder.WithPredicates(r.Nodes.Deletions.Watch(), index.MachineChanged())).
		Watches(&clusterv1.MachineDeployment{}, handler.EnqueueRequestsFromMapFunc(r.requestsForPool), builder.WithPredicates(declared.PoolChanged)).
		Watches(&v1alpha1.Booking{}, bookings.EnqueueMachine()).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(index.ScheduledMachinesOf(r.Client)),
			builder.WithPredicates(filter, predicate.GenerationChangedPredicate{}))

	// Build adds the watches for kubeconfig Secrets and connections. The Nodes of a Cluster are watched from its first use.
	return r.Nodes.Build(b, r, index.ScheduledMachinesOf(r.Client), options.MaxConcurrentReconciles)
}

// Reconcile updates the taints of one ScheduledMachine's Node to match the spec, and reports the result in the
// status. It also uncordons the Node after a cancelled drain.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	sm := &v1alpha1.ScheduledMachine{}
	err := r.Client.Get(ctx, req.NamespacedName, sm)
	if err != nil || !index.Ours(sm, r.WatchFilterValue) {
		r.progress.Forget(req.NamespacedName)
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	objects, err := r.readObjects(ctx, sm)
	if err != nil {
		return ctrl.Result{}, err
	}

	// The scheduledmachine controller writes the first status of a new object. Wait for that, to avoid write conflicts.
	awaitsFirstStatus := objects.Machine == nil && !conditions.Has(sm, v1alpha1.ReadyCondition)
	if isFrozenOrDeleting(objects) || awaitsFirstStatus {
		return ctrl.Result{}, nil
	}

	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KRef(sm.Namespace, sm.Spec.ClusterName), "cluster", sm.Spec.ClusterName))
	var uncordoned workload.Result
	cordoned := r.nodeOfCancelledDrain(objects)
	if cordoned != nil {
		uncordoned = r.uncordon(ctx, req, objects, cordoned)
		// The cached Node still has the cordon. Report it only if the cluster is unreachable or has rejected the write.
		isDoneOrPending := !uncordoned.Failed()
		if isDoneOrPending {
			return uncordoned.Requeue()
		}
	}

	// The taints of spec.shutdownNotice announce a drain. Its time is stored on the Machine, so that the notice stays
	// if the schedule becomes missing or invalid.
	dueNotice := r.noticeOf(objects)
	result, err := r.reconcileTaints(ctx, req, objects, dueNotice.keys)
	result = r.requeueAt(result, dueNotice.changesAt)
	annotateErr := r.annotateMachine(ctx, objects, dueNotice)
	return result, errors.Join(uncordoned.Err, err, annotateErr)
}

// reconcileTaints gives the Node of a running Machine its declared taints, and writes the status. In the grace period, a
// Node that was already tainted gets only the shutdown taints. The Node of a terminating Machine stays unchanged.
// notices holds the keys of the shutdownNotice taints that are due. Without a Machine, the stage is [running].
func (r *Reconciler) reconcileTaints(ctx context.Context, req ctrl.Request, objects inputs.Objects, notices []string) (ctrl.Result, error) {
	stage := r.stageOf(objects)
	if stage != running {
		return r.reconcileShutdown(ctx, req, objects, stage, notices)
	}

	sm := objects.ScheduledMachine
	original := sm.DeepCopy()
	in := r.newInput(ctx, objects, running, notices)
	nodeReport, err := r.taintNodeOrDeleteOrphan(ctx, req, objects, in)
	setNodeStatus(sm, nodeReport)
	clearIdleCheck(sm)
	reportCordon(sm, nodeReport)
	reportStartupTaint(sm, nodeReport)

	// The Nodes of earlier Machines are tainted against new Pods, or deleted.
	leftBehindResult, leftBehindErr := r.reconcileLeftNodes(ctx, sm, in)
	result := util.LowestNonZeroResult(ctrl.Result{RequeueAfter: nodeReport.RequeueAfter}, leftBehindResult)

	// A status that only reports progress can be postponed, to be written together with the next change.
	result, statusErr := status.WriteCombined(ctx, r.statusWriter(), &r.progress, ownedStatus, original, sm, result)
	return result, errors.Join(err, leftBehindErr, statusErr)
}

func (r *Reconciler) writeStatus(ctx context.Context, before, after *v1alpha1.ScheduledMachine) error {
	return status.Write(ctx, r.statusWriter(), ownedStatus, before, after)
}

func (r *Reconciler) statusWriter() status.Writer {
	return status.Writer{Client: r.Client, Live: r.Nodes.APIReader, Cache: r.Nodes.StatusCache, Recorder: r.Nodes.Recorder}
}

// ownedStatus lists the ScheduledMachine status fields that this controller writes. The scheduledmachine
// controller writes the others.
var ownedStatus = status.OwnedFields[*v1alpha1.ScheduledMachine]{
	Conditions: append([]string{v1alpha1.NodeCordonedCondition, v1alpha1.NodeGatedCondition, v1alpha1.NodeLeftBehindCondition, v1alpha1.IdleCheckFailedCondition}, report.Conditions...),
	Copy: func(from, to *v1alpha1.ScheduledMachine) {
		to.Status.NodeRef = from.Status.NodeRef
		to.Status.AppliedNodeTaints = from.Status.AppliedNodeTaints
		to.Status.NodeWork = from.Status.NodeWork
		to.Status.LastNodeName = from.Status.LastNodeName
	},
	Preserve: func(read, stored, merged *v1alpha1.ScheduledMachine) {
		merged.Status.LastNodeName = status.Merged(read.Status.LastNodeName, stored.Status.LastNodeName, merged.Status.LastNodeName)
	},
	Events: emitWarnings,
}

// newInput builds the desired state of the Node from the ScheduledMachine's taints, and from those of the pool
// that its Machine follows. Without such a pool, it adds the taints that the Cluster declares for every Node.
func (r *Reconciler) newInput(ctx context.Context, objects inputs.Objects, stage machineStage, notices []string) decide.Input {
	sm := objects.ScheduledMachine
	in := decide.Input{
		Object:      sm,
		Cluster:     objects.Cluster,
		Machine:     objects.Machine,
		LastNodeRef: sm.Status.NodeRef,
		LastApplied: sm.Status.AppliedNodeTaints,

		Taints:            sm.Spec.NodeTaints,
		Invalid:           taints.Validate(sm.Spec.NodeTaints, field.NewPath("spec", "nodeTaints")),
		Copied:            templates.CopiedTaints(sm, objects.Machine),
		Notices:           notices,
		HoldUntilTainted:  sm.Spec.HoldUntilTainted,
		BootstrapFromPool: sm.Spec.BootstrapSpec == nil && sm.Spec.BootstrapRef == nil,
		InGracePeriod:     stage == inGracePeriod,
		Closing:           stage == inGracePeriod && sm.Spec.ShutdownWhenIdle,
	}

	if objects.Machine != nil {
		in.Initial = initial.RecordedOn(objects.Machine)
	}

	followed := templates.RecordedOn(objects.Machine).Pool
	hasTopology := objects.Cluster != nil && objects.Cluster.Spec.Topology.IsDefined()
	switch {
	case followed != "":
		r.addPoolTaints(ctx, objects, followed, &in)
	case hasTopology && r.Inherited != nil:
		inherited, invalid := r.Inherited(objects.Cluster)
		in.Taints, in.Clashes = taints.Merge(in.Taints, inherited)
		in.Invalid = append(in.Invalid, invalid...)
	}

	in.ProtectControlPlane(decide.MachineLabels(sm, objects.Machine)) // A control plane Node gets no NoExecute taints.
	return in
}

func (r *Reconciler) taintNodeOrDeleteOrphan(ctx context.Context, req ctrl.Request, objects inputs.Objects, in decide.Input) (report.Report, error) {
	switch {
	case objects.Cluster == nil:
		return report.NoNode(in, fmt.Sprintf("Cluster %s does not exist", objects.ScheduledMachine.Spec.ClusterName)), nil
	case objects.Machine == nil:
		problem, result := leftbehind.DeleteLastNode(ctx, CloserOf(r.Nodes), req, in.Cluster, in.Object, in.LastNodeRef)
		return report.OfCleanup(in, problem, result), result.Err
	default:
		return r.taintNode(ctx, req, objects, running, in)
	}
}

// taintNode applies the declared taints, unless the cached objects turn out to be stale or the Machine has left the stage.
func (r *Reconciler) taintNode(ctx context.Context, req ctrl.Request, objects inputs.Objects, stage machineStage, in decide.Input) (report.Report, error) {
	isOutdated := func(ctx context.Context) (bool, error) { return r.isCacheOutdated(ctx, objects, stage) }
	return Reconcile(ctx, r.Nodes, req, in, isOutdated)
}

// readObjects reads the inputs of the schedule from the cache, and adds the Machine if the ScheduledMachine controls it.
func (r *Reconciler) readObjects(ctx context.Context, sm *v1alpha1.ScheduledMachine) (inputs.Objects, error) {
	objects, err := inputs.Read(ctx, r.Client, sm)
	if err != nil || objects.Cluster == nil {
		return objects, err
	}

	machine, err := object.Find[clusterv1.Machine](ctx, r.Client, client.ObjectKeyFromObject(sm))
	if err != nil {
		return objects, fmt.Errorf("reading Machine %s: %w", sm.Name, err)
	}

	isOwnMachine := machine != nil && metav1.IsControlledBy(machine, sm)
	// Ignore a Machine of another Cluster: its Node name could match an unrelated Node in this Cluster.
	if isOwnMachine && machine.Spec.ClusterName == objects.Cluster.Name {
		objects.Machine = machine
	}
	return objects, nil
}

// isFrozenOrDeleting reports whether the ScheduledMachine is being deleted, or a pause forbids changes to its Nodes.
// The pause of `kubectl 5spot pause` does not forbid them while there is a Machine.
func isFrozenOrDeleting(objects inputs.Objects) bool {
	sm := objects.ScheduledMachine
	switch {
	case !sm.DeletionTimestamp.IsZero() || pause.Freezes(objects.Cluster, sm):
		return true
	case objects.Machine == nil:
		// Every kind of pause counts here. A Node without a Machine may be a leftover to clean up, or its Machine may be
		// missing after a restore from a backup. Only the status shows which, and a pause stops the updates of that status.
		return annotations.HasPaused(sm)
	default:
		return annotations.HasPaused(objects.Machine)
	}
}

// isCacheOutdated reads the ScheduledMachine and its Machine from the API server, and reports whether they
// differ from the cached versions in a way that affects the Node's taints. For example, an administrator may
// set killSwitch and then remove a taint. If the Node event arrives first, the controller would wrongly
// restore that taint.
func (r *Reconciler) isCacheOutdated(ctx context.Context, objects inputs.Objects, stage machineStage) (bool, error) {
	live := objects
	live.ScheduledMachine = &v1alpha1.ScheduledMachine{}
	live.Machine = &clusterv1.Machine{}
	reads, ctx := errgroup.WithContext(ctx)
	for _, obj := range []client.Object{live.ScheduledMachine, live.Machine} {
		reads.Go(func() error {
			return r.Nodes.APIReader.Get(ctx, client.ObjectKeyFromObject(objects.ScheduledMachine), obj)
		})
	}

	if err := reads.Wait(); err != nil {
		return true, client.IgnoreNotFound(err)
	}

	wasRecreated := live.ScheduledMachine.UID != objects.ScheduledMachine.UID
	wasEdited := live.ScheduledMachine.Generation != objects.ScheduledMachine.Generation
	hasOtherMachine := live.Machine.UID != objects.Machine.UID
	if wasRecreated || wasEdited || hasOtherMachine {
		return true, nil
	}
	return isFrozenOrDeleting(live) || r.stageOf(live) != stage, nil
}
