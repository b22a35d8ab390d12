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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Read the declared taints of ScheduledMachines, and report the state of their Nodes in the status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines,verbs=get;list;watch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines/status,verbs=patch
// Evaluate overrides and shared schedules to find out whether a Machine is shutting down.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduleoverrides;sharedschedules,verbs=get;list;watch

// reconcileHost brings what a ScheduledMachine declares to its Node, and reports the result in its status. machine has the
// same name, and may be nil.
func (r *Reconciler) reconcileHost(ctx context.Context, req ctrl.Request, sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) (ctrl.Result, error) {
	objects, err := inputs.Read(ctx, r.Client, sm)
	if err != nil {
		return ctrl.Result{}, err
	}
	if objects.Cluster != nil && isMachineOf(sm, machine) {
		objects.Machine = machine
	}

	// The scheduledmachine controller writes the first status of a new object. Wait for that, to avoid write conflicts.
	awaitsFirstStatus := objects.Machine == nil && !conditions.Has(sm, v1alpha1.ReadyCondition)
	if isPaused(objects) || awaitsFirstStatus {
		return ctrl.Result{}, nil
	}

	ctx = withCluster(ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "ScheduledMachine", klog.KObj(sm))), sm.Namespace, sm.Spec.ClusterName)
	in := r.newInput(ctx, objects, r.scopeOf(objects))
	if objects.Machine != nil {
		r.addShutdown(ctx, objects, &in)
	}

	if !sm.DeletionTimestamp.IsZero() { // Its finalizer handles the Nodes of earlier Machines.
		original := sm.DeepCopy()
		result, err := r.reconcileCordon(ctx, req, objects, in)
		return result, errors.Join(err, r.writeStatus(ctx, original, sm))
	}

	mirrorErr := r.mirrorConditions(ctx, objects)

	// The taints of spec.shutdownNotice announce a drain. Its time is stored on the Machine, so that the notice stays
	// if the schedule becomes missing or invalid.
	dueNotice := r.noticeOf(objects)
	in.Notices = dueNotice.keys

	reconcileNode := r.reconcileShutdown
	if in.Scope == decide.AllTaints {
		reconcileNode = r.reconcileRunning
	}
	result, err := reconcileNode(ctx, req, objects, in)
	return r.requeueAt(result, dueNotice.changesAt), errors.Join(mirrorErr, err, r.annotateMachine(ctx, objects, dueNotice))
}

// isMachineOf ignores a Machine of another Cluster, because its Node name could match an unrelated Node. A Machine that is being
// removed can lack the owner reference: a foreground deletion removes it, and killSwitch adopts no restored Machine.
func isMachineOf(sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) bool {
	if machine == nil || machine.Spec.ClusterName != sm.Spec.ClusterName {
		return false
	}
	isBeingRemoved := !sm.DeletionTimestamp.IsZero() || !shutdown.DrainOf(machine).Started.IsZero()
	return metav1.IsControlledBy(machine, sm) || isBeingRemoved && hasHostLabel(machine) && metav1.GetControllerOf(machine) == nil
}

// reconcileRunning handles a ScheduledMachine that is not shutting down, or has no Machine.
func (r *Reconciler) reconcileRunning(ctx context.Context, req ctrl.Request, objects inputs.Objects, in decide.Input) (ctrl.Result, error) {
	sm := objects.ScheduledMachine
	original := sm.DeepCopy()
	nodeReport, err := r.taintNodeOrDeleteOrphan(ctx, req, objects, in)
	nodeReport.SetStatus(sm)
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

// taintNodeOrDeleteOrphan writes the Node of the Machine. Without a Machine, it deletes the Node that the last one has left.
func (r *Reconciler) taintNodeOrDeleteOrphan(ctx context.Context, req ctrl.Request, objects inputs.Objects, in decide.Input) (report.Report, error) {
	switch {
	case objects.Cluster == nil:
		return report.NoNode(in, fmt.Sprintf("Cluster %s does not exist", objects.ScheduledMachine.Spec.ClusterName)), nil
	case objects.Machine == nil:
		problem, result := r.Nodes.Closer().DeleteLastNode(ctx, objects.ScheduledMachine, in.Cluster)
		return report.OfCleanup(in, problem, result), result.Err
	default:
		return r.writeNode(ctx, req, objects, in)
	}
}

// writeNode applies no declared taint if the cached objects turn out to be stale.
func (r *Reconciler) writeNode(ctx context.Context, req ctrl.Request, objects inputs.Objects, in decide.Input) (report.Report, error) {
	return r.Nodes.reconcile(ctx, req, in, func(ctx context.Context) (bool, error) { return r.isCacheOutdated(ctx, objects, in.Scope) })
}

// newInput builds the desired state of the Node from the ScheduledMachine's taints, and from those of the pool
// that its Machine follows. Without such a pool, it adds the taints that the Cluster declares for every Node.
func (r *Reconciler) newInput(ctx context.Context, objects inputs.Objects, scope decide.Scope) decide.Input {
	sm := objects.ScheduledMachine
	in := decide.Input{
		Object:      sm,
		Cluster:     objects.Cluster,
		Machine:     objects.Machine,
		LastNodeRef: sm.Status.NodeRef,
		LastApplied: sm.Status.AppliedNodeTaints,

		DeclaredTaints: decide.DeclaredTaints{
			Taints:  sm.Spec.NodeTaints,
			Invalid: taints.Validate(sm.Spec.NodeTaints, field.NewPath("spec", "nodeTaints")),
			Copied:  templates.CopiedTaints(sm, objects.Machine),
		},
		NewNodeHold: decide.NewNodeHold{
			HoldUntilTainted:  sm.Spec.HoldUntilTainted,
			BootstrapFromPool: sm.Spec.BootstrapSpec == nil && sm.Spec.BootstrapRef == nil,
		},
		Scope: scope,
	}

	if objects.Machine != nil {
		in.Initial = initial.RecordedOn(objects.Machine)
	}

	followed := templates.RecordedOn(objects.Machine).Pool
	hasTopology := objects.Cluster != nil && objects.Cluster.Spec.Topology.IsDefined()
	switch {
	case followed != "":
		r.addPoolTaints(ctx, objects, followed, &in)
	case hasTopology && !r.IgnoreVariable:
		inherited, invalid := declared.Inherited(objects.Cluster)
		in.Taints, in.Clashes = taints.Merge(in.Taints, inherited)
		in.Invalid = append(in.Invalid, invalid...)
	}

	in.ProtectControlPlane(decide.MachineLabels(sm, objects.Machine)) // A control plane Node gets no NoExecute taints.
	return in
}

// isPaused reports whether a pause forbids changes to the Nodes of a ScheduledMachine.
func isPaused(objects inputs.Objects) bool {
	if objects.Machine == nil {
		// A Node without a Machine may be a leftover to clean up, or its Machine may be missing after a restore from a
		// backup. Only the status shows which, and every kind of pause stops the updates of that status.
		return pause.Forbids(pause.Lifecycle, objects.Cluster, objects.ScheduledMachine)
	}
	return pause.Forbids(pause.Upkeep, objects.Cluster, objects.ScheduledMachine, objects.Machine)
}

// isCacheOutdated reads the ScheduledMachine and its Machine from the API server, and reports whether they
// differ from the cached versions in a way that affects the Node's taints. For example, an administrator may
// set killSwitch and then remove a taint. If the Node event arrives first, the controller would wrongly
// restore that taint.
func (r *Reconciler) isCacheOutdated(ctx context.Context, objects inputs.Objects, scope decide.Scope) (_ bool, err error) {
	live := objects
	live.ScheduledMachine = &v1alpha1.ScheduledMachine{}
	live.Machine, err = r.readLive(ctx, objects.ScheduledMachine, live.ScheduledMachine, objects.Machine)
	return live.Machine == nil || isPaused(live) || r.scopeOf(live) != scope, err
}
