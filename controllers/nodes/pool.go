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

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// Report the state of a Node's taints in the conditions of its Machine.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch

// reconcileMember handles a Machine that belongs to no ScheduledMachine, usually one of a pool. It reports the declared taints in
// the conditions NodeTainted, TaintOwnershipConflict and NodeHeld, which Cluster API preserves, so they can be readiness gates.
func (r *Reconciler) reconcileMember(ctx context.Context, req ctrl.Request, machine *clusterv1.Machine) (ctrl.Result, error) {
	cluster, err := util.GetClusterByName(ctx, r.Client, machine.Namespace, machine.Spec.ClusterName)
	if err != nil || !cluster.DeletionTimestamp.IsZero() || pause.Forbids(pause.Upkeep, cluster, machine) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	ctx = withCluster(ctx, cluster.Namespace, cluster.Name)
	in := decide.Input{Object: machine, Cluster: cluster, Machine: machine, Scope: decide.ShutdownTaints}
	sources, err := r.readSources(ctx, cluster, machine)
	if err != nil {
		return ctrl.Result{}, err
	}

	isDeclared, err := r.addDeclaredTaints(ctx, sources, &in)
	hasStep := index.Ours(cluster, r.WatchFilterValue) && r.hasShutdownStep(machine)
	if err != nil || in.Scope != decide.AllTaints && !hasStep {
		return ctrl.Result{}, err
	}

	r.addPoolShutdown(ctx, sources, &in)
	node, err := r.Nodes.reconcile(ctx, req, in, func(ctx context.Context) (bool, error) {
		liveCluster := &clusterv1.Cluster{}
		liveMachine, err := r.readLive(ctx, cluster, liveCluster, machine)
		return liveMachine == nil || isFrozen(liveCluster, liveMachine), err
	})
	err = errors.Join(err, r.storeShutdown(ctx, in, node.Shutdown))
	if in.Scope != decide.AllTaints {
		return ctrl.Result{RequeueAfter: node.RequeueAfter}, err
	}

	before := machine.DeepCopy()
	node.SetConditions(machine)
	if !isDeclared && err == nil && node.Seen && isCleanedUp(in, node) {
		err = r.stopManaging(ctx, cluster, machine)
	}
	return ctrl.Result{RequeueAfter: node.RequeueAfter}, errors.Join(err, r.writeConditions(ctx, before, machine))
}

// addDeclaredTaints adds the taints of the Machine's pool and of the variable nodeTaints. It widens the scope if any are
// declared, or may have to be removed. A pending taint in the Machine's spec.taints counts as an empty declaration.
func (r *Reconciler) addDeclaredTaints(ctx context.Context, sources declared.Sources, in *decide.Input) (isDeclared bool, _ error) {
	machine := in.Machine
	ref, inTopology := variables.PoolOf(machine)
	hasPool := sources.Pool.Object != nil
	hasVariables := inTopology && in.Cluster.Spec.Topology.IsDefined() && !r.IgnoreVariable
	isWatched := index.Ours(machine, r.WatchFilterValue) || hasPool && index.Ours(sources.Pool, r.WatchFilterValue)
	if !isWatched || !hasPool && !hasVariables || !machine.DeletionTimestamp.IsZero() {
		return false, nil
	}

	ofPool := declared.TaintsOf(sources)
	isDeclared = ofPool.HasVariable || ofPool.Scheduled != nil
	if !isDeclared && asksForHold(machine, sources) {
		isDeclared, in.HoldBecause = true, awaitedTaints(sources, ofPool)
	}
	if !isDeclared && !conditions.Has(machine, v1alpha1.NodeTaintedCondition) {
		return false, nil
	}

	in.Scope, in.Clashes = decide.AllTaints, ofPool.Clashes
	in.HoldUntilTainted = inTopology && expectsHold(in.Cluster, ref, machine)
	if ofPool.Scheduled != nil {
		in.AppliedMessage = ofPool.Scheduled.Applied()
	}
	if hasPool {
		in.Initial = initial.RecordedOn(sources.Pool)
	}
	in.AddPoolTaints(ofPool)
	in.ProtectControlPlane(machine.Labels)
	return isDeclared, r.startManaging(ctx, machine)
}

// readSources reads the pool of a Machine and its ScheduledPools.
func (r *Reconciler) readSources(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) (declared.Sources, error) {
	s := declared.Sources{Cluster: cluster, Member: machine, IgnoreVariable: r.IgnoreVariable}
	p, found, err := pool.OfMember(ctx, r.Client, machine)
	if found {
		s.Pool = p
		s.Schedules, err = schedules.Schedules(ctx, pool.Indexed(r.Client), p)
	}

	// Without the CRD of ScheduledPools, a pool that cannot be read declares no taints, so they can still be removed.
	s.IsPoolUnknown = !found && isPoolMember(machine) && availability.IsInstalled(r.Client, &v1alpha1.ScheduledPool{})
	return s, availability.Ignore(err)
}

// startManaging sets NodeTainted on the Machine before any taint is applied to its Node. A Machine without the condition is
// then known to have no taints to clean up, even after a crash.
func (r *Reconciler) startManaging(ctx context.Context, machine *clusterv1.Machine) error {
	if conditions.Has(machine, v1alpha1.NodeTaintedCondition) {
		return nil
	}

	reason, message := v1alpha1.NoNodeYetReason, decide.NoNodeMessage
	if machine.Status.NodeRef.IsDefined() { // A later attempt must also know that the Node has not just joined.
		reason, message = v1alpha1.TaintsNotObservedReason, "The Node has not been checked yet"
	}

	before := machine.DeepCopy()
	conditions.Set(machine, metav1.Condition{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionUnknown, Reason: reason, Message: message})
	return r.writeConditions(ctx, before, machine)
}

func (r *Reconciler) writeConditions(ctx context.Context, before, machine *clusterv1.Machine) error {
	owned := status.OwnedFields[*clusterv1.Machine]{Conditions: report.Conditions, Events: report.EmitWarnings[*clusterv1.Machine]}
	return status.Write(ctx, r.statusWriter(), owned, before, machine)
}

// isCleanedUp reports whether the controller can stop managing the Machine's Node: the Node has neither
// applied taints nor the pending taint, or it was deleted. A Node may still get the pending taint until it has joined
// and Cluster API has initialized it.
func isCleanedUp(in decide.Input, node report.Report) bool {
	tainted := conditions.Get(in.Machine, v1alpha1.NodeTaintedCondition)
	nodeDeleted := tainted.Reason == v1alpha1.NoNodeYetReason && in.Machine.Status.NodeRef.IsDefined()
	mayBeHeld := node.Uninitialized || conditions.IsTrue(in.Machine, v1alpha1.NodeHeldCondition)
	return len(node.Applied) == 0 && !mayBeHeld && (tainted.Status == metav1.ConditionTrue || nodeDeleted)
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

	for _, t := range report.Conditions {
		conditions.Delete(machine, t)
	}
	return nil
}
