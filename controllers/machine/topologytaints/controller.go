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

// Package topologytaints applies the taints of ScheduledPools and of the ClusterClass variable nodeTaints to the Nodes of a Cluster's
// MachineDeployments, MachinePools and control plane. Nodes are updated in place, so changing a taint replaces no
// Machine. The package also releases the Nodes of a pool that has the pending taint in its Machines' spec.taints.
//
// The result is reported in the Machine conditions NodeTainted, TaintOwnershipConflict and NodeHeld. Cluster API
// preserves these conditions. NodeTainted can be used as a readiness gate, so that a Machine becomes Ready only
// after its Node is tainted.
package topologytaints

import (
	"context"
	"errors"
	"fmt"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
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
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// ControllerName is the name of the controller in logs and metrics.
const ControllerName = "topologytaints"

// Read the taints declared in a Cluster's topology, and find the Nodes of its Machines.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters;machines,verbs=get;list;watch
// Report the state of a Node's taints in the conditions of its Machine.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch

// Reconciler applies the taints of ScheduledPools and of a Cluster's topology to the Node of each Machine.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Nodes reads and writes the Nodes of workload clusters.
	Nodes *nodes.Keeper
	// WatchFilterValue limits the controller to objects whose cluster.x-k8s.io/watch-filter label has this value. If
	// it is empty, all objects are reconciled.
	WatchFilterValue string
	// IgnoreVariable makes the controller add no taints from the variable. It keeps those that it applied earlier.
	IgnoreVariable bool
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), ctrl.LoggerFrom(ctx).WithValues("controller", ControllerName), r.WatchFilterValue)
	r.Nodes.Requests = index.MachinesOf(r.Client, isInPool)
	ofCluster := index.MachinesOfCluster(r.Client, isEligibleMachine)
	mayInherit := predicate.NewPredicateFuncs(func(o client.Object) bool { return r.mayInheritTaints(ctx, o) })
	b := ctrl.NewControllerManagedBy(mgr)
	for _, kind := range []client.Object{&clusterv1.MachineDeployment{}, &clusterv1.MachinePool{}} {
		b = b.Watches(kind, handler.EnqueueRequestsFromMapFunc(r.machinesOf), builder.WithPredicates(declared.PoolChanged))
	}
	return r.Nodes.Build(b.
		Named(ControllerName).
		WithOptions(options).
		For(&clusterv1.Machine{}, builder.WithPredicates(predicate.Or(index.MachineChanged(), holdRequestChanged, r.createdInTaintedPool(ctx)), mayInherit)).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(ofCluster), builder.WithPredicates(filter, predicate.GenerationChangedPredicate{})).
		// A ScheduledMachine has the same name as its Machine, so its key can be enqueued directly.
		Watches(&v1alpha1.ScheduledMachine{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(filter, mayInherit)),
		r, ofCluster, options.MaxConcurrentReconciles)
}

// Reconcile updates the taints of one Machine's Node to match those declared for its pool, and reports the result
// in the Machine's conditions.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	machine, cluster := &clusterv1.Machine{}, &clusterv1.Cluster{}
	if err := r.Client.Get(ctx, req.NamespacedName, machine); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	sources, err := r.readSources(ctx, machine)
	hasPool := sources.Pool.Object != nil
	isWatched := index.Ours(machine, r.WatchFilterValue) || (hasPool && index.Ours(sources.Pool, r.WatchFilterValue))
	if err != nil || !isWatched {
		return ctrl.Result{}, err
	}

	err = r.Client.Get(ctx, client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}, cluster)
	if err != nil || isPausedOrDeleting(cluster, machine) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	sources.Cluster = cluster
	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KObj(cluster), "cluster", cluster.Name))

	_, inTopology := variables.PoolOf(machine)
	usesVariables := cluster.Spec.Topology.IsDefined() && !r.IgnoreVariable
	switch {
	case usesVariables && index.OfScheduledMachine(machine):
		before := machine.DeepCopy()
		return ctrl.Result{}, errors.Join(r.mirrorConditions(ctx, cluster, machine), r.writeStatus(ctx, before, machine))
	case hasPool || (usesVariables && inTopology):
		return r.reconcileMember(ctx, req, machine, sources)
	}
	return ctrl.Result{}, nil
}

// reconcileMember applies the taints of a pool to the Node of one of its Machines.
func (r *Reconciler) reconcileMember(ctx context.Context, req ctrl.Request, machine *clusterv1.Machine, sources declared.Sources) (ctrl.Result, error) {
	ofPool := declared.TaintsOf(sources)
	isDeclared := ofPool.HasVariable || ofPool.Scheduled != nil
	wantsHold := asksForHold(machine, sources)
	isManaged := isDeclared || wantsHold
	hasCondition := conditions.Has(machine, v1alpha1.NodeTaintedCondition)
	if !isManaged && !hasCondition {
		return ctrl.Result{}, nil
	}

	ref, inTopology := variables.PoolOf(machine)
	expectHold := inTopology && expectsHold(sources.Cluster, ref, machine)

	before := machine.DeepCopy()
	if !hasCondition {
		// Set NodeTainted on the Machine before applying any taint to its Node. A Machine without the condition is
		// then known to have no taints to clean up, even after a crash.
		reason, message := v1alpha1.NoNodeYetReason, decide.NoNodeMessage
		if machine.Status.NodeRef.IsDefined() { // A later attempt must also know that the Node has not just joined.
			reason, message = v1alpha1.TaintsNotObservedReason, "The Node has not been checked yet"
		}
		conditions.Set(machine, metav1.Condition{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionUnknown, Reason: reason, Message: message})
		if err := r.writeStatus(ctx, before, machine); err != nil {
			return ctrl.Result{}, err
		}
		before = machine.DeepCopy()
	}

	in := decide.Input{
		Object:           machine,
		Cluster:          sources.Cluster,
		Machine:          machine,
		Clashes:          ofPool.Clashes,
		HoldUntilTainted: expectHold,
		Notices:          scaledown.ShutdownOf(machine).Notices,
	}
	if ofPool.Scheduled != nil {
		in.AppliedMessage = ofPool.Scheduled.Applied()
	}
	if sources.Pool.Object != nil {
		in.Initial = initial.RecordedOn(sources.Pool)
	}
	in.AddPoolTaints(ofPool)
	in.ProtectControlPlane(machine.Labels)

	if wantsHold && !isDeclared {
		in.HoldBecause = awaitedTaints(sources, ofPool)
	}

	isOutdated := func(ctx context.Context) (bool, error) { return r.isCacheOutdated(ctx, sources.Cluster, machine) }
	node, err := nodes.Reconcile(ctx, r.Nodes, req, in, isOutdated)
	node.SetConditions(machine)

	if !isManaged && err == nil && node.Seen && isCleanedUp(in, node) {
		err = r.stopManaging(ctx, sources.Cluster, machine)
	}
	return ctrl.Result{RequeueAfter: node.RequeueAfter}, errors.Join(err, r.writeStatus(ctx, before, machine))
}

// ownedStatus lists the Machine conditions that this controller writes. It emits no Events for the Machine of a
// ScheduledMachine, because the nodetaints controller emits them on the ScheduledMachine.
var ownedStatus = status.OwnedFields[*clusterv1.Machine]{
	Conditions: report.Conditions,
	Events: func(before, after *clusterv1.Machine, emit status.EmitFunc) {
		if !index.OfScheduledMachine(after) {
			report.EmitWarnings(before, after, emit)
		}
	},
}

func (r *Reconciler) writeStatus(ctx context.Context, before, machine *clusterv1.Machine) error {
	return status.Write(ctx, status.Writer{Client: r.Client, Live: r.Nodes.APIReader, Cache: r.Nodes.StatusCache, Recorder: r.Nodes.Recorder}, ownedStatus, before, machine)
}

// isPausedOrDeleting reports whether the Machine or its Cluster is paused or being deleted. The Node's taints are
// not changed in that case.
func isPausedOrDeleting(cluster *clusterv1.Cluster, machine *clusterv1.Machine) bool {
	return !machine.DeletionTimestamp.IsZero() || !cluster.DeletionTimestamp.IsZero() || annotations.IsPaused(cluster, machine)
}

// isCleanedUp reports whether the controller can stop managing the Machine's Node: the Node has neither
// applied taints nor the pending taint, or it was deleted. A Node may still get the pending taint until it has joined
// and Cluster API has initialized it. A notice must be gone too, because this reconcile may have restored it from a
// stale Machine.
func isCleanedUp(in decide.Input, node report.Report) bool {
	tainted := conditions.Get(in.Machine, v1alpha1.NodeTaintedCondition)
	nodeDeleted := tainted.Reason == v1alpha1.NoNodeYetReason && in.Machine.Status.NodeRef.IsDefined()
	hasTaints := len(node.Applied)+len(in.Notices) > 0
	mayBeHeld := node.Uninitialized || conditions.IsTrue(in.Machine, v1alpha1.NodeHeldCondition)
	return !hasTaints && !mayBeHeld && (tainted.Status == metav1.ConditionTrue || nodeDeleted)
}

// stopManaging removes the conditions of a Machine that is cleaned up. They stay if its Node is missing only from the
// cache, because a new Node may be held. The update of the cache then triggers another reconcile.
func (r *Reconciler) stopManaging(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) error {
	if conditions.GetReason(machine, v1alpha1.NodeTaintedCondition) == v1alpha1.NoNodeYetReason {
		name := machine.Status.NodeRef.Name
		err := r.Nodes.Clusters.Do(ctx, client.ObjectKeyFromObject(cluster), func(live client.Client) error {
			return live.Get(ctx, client.ObjectKey{Name: name}, &corev1.Node{})
		})
		if err == nil {
			return nil
		}
		if !apierrors.IsNotFound(err) {
			return fmt.Errorf("checking that Node %s was deleted: %w", name, err)
		}
	}

	removeConditions(machine)
	return nil
}

// removeConditions removes this controller's conditions from a Machine whose taints it no longer manages.
func removeConditions(machine *clusterv1.Machine) {
	for _, t := range report.Conditions {
		conditions.Delete(machine, t)
	}
}

// mirrorConditions copies the taint conditions of a ScheduledMachine to its Machine. The nodetaints controller
// applies both the ScheduledMachine's and the Cluster's taints, so that only one controller writes the Node.
func (r *Reconciler) mirrorConditions(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) error {
	_, hasVariable, _ := variables.NodeTaintsOf(cluster, variables.Pool{})
	if !hasVariable {
		removeConditions(machine)
		return nil
	}

	sm := &v1alpha1.ScheduledMachine{}
	if err := r.Client.Get(ctx, client.ObjectKeyFromObject(machine), sm); err != nil {
		return client.IgnoreNotFound(err)
	}

	for _, t := range report.Conditions {
		if c := conditions.Get(sm, t); c != nil {
			conditions.Set(machine, *c)
		} else if t == v1alpha1.NodeHeldCondition {
			conditions.Delete(machine, t)
		}
	}
	return nil
}

// isCacheOutdated reads the Cluster and the Machine from the API server. It reports whether the Cluster's spec has
// changed, or either object was deleted or paused, since they were cached.
func (r *Reconciler) isCacheOutdated(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) (bool, error) {
	liveCluster, liveMachine := &clusterv1.Cluster{}, &clusterv1.Machine{}
	reads, ctx := errgroup.WithContext(ctx)
	reads.Go(func() error { return r.Nodes.APIReader.Get(ctx, client.ObjectKeyFromObject(cluster), liveCluster) })
	reads.Go(func() error { return r.Nodes.APIReader.Get(ctx, client.ObjectKeyFromObject(machine), liveMachine) })
	if err := reads.Wait(); err != nil {
		return true, client.IgnoreNotFound(err)
	}
	return liveCluster.UID != cluster.UID || liveCluster.Generation != cluster.Generation ||
		liveMachine.UID != machine.UID || isPausedOrDeleting(liveCluster, liveMachine), nil
}
