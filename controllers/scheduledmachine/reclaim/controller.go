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

// Package reclaim implements spec.killIfCommands. It configures the node agent of FINOS 5-Spot, and turns the
// agent's requests into ScheduleOverrides. The scheduledmachine controller then deletes the Machine. The package only
// declares the Node's label and cordon, which controllers/nodes writes.
package reclaim

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// controllerName identifies the controller in logs and metrics.
const controllerName = "reclaim"

// checkInterval is how often the agent's Pod and ConfigMap are checked. They are not watched, because that would
// cache all Pods and ConfigMaps of the workload cluster. Reclaim requests arrive through the Node watch.
const checkInterval = 30 * time.Second

// Record an emergency reclaim, so that no new Machine is created on the host.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduleoverrides,verbs=create;patch
// Make Cluster API skip the drain of a reclaimed Machine.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=patch

// Reconciler arms the reclaim agent on the Node of a ScheduledMachine, and acts on its requests.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Nodes gives access to the Nodes of workload clusters.
	Nodes *workload.Nodes
	// Status writes the ReclaimArmed condition and emits Events. Its Live reader is required.
	Status status.Writer
	// Clock provides the time at which overrides are evaluated.
	Clock clock.PassiveClock
	// WatchFilterValue limits the controller to objects whose cluster.x-k8s.io/watch-filter label has this value. If
	// it is empty, all objects are reconciled.
	WatchFilterValue string
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	isAffected := func(machine *clusterv1.Machine) bool { return r.ownerNeedsReconcile(ctx, machine) }
	r.Nodes.Requests = index.MachinesOf(r.Client, isAffected)
	r.Nodes.NodeChanged = AgentMetadataChanged()
	ofAffectedOwner := predicate.NewPredicateFuncs(func(o client.Object) bool { return isAffected(o.(*clusterv1.Machine)) })
	return r.Nodes.Build(ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		// Status updates also trigger a reconcile. They follow the adoption of a Machine and the end of a pause.
		For(&v1alpha1.ScheduledMachine{}, builder.WithPredicates(predicate.NewPredicateFuncs(usesReclaim))).
		Owns(&clusterv1.Machine{}, builder.WithPredicates(index.MachineChanged(), ofAffectedOwner)).
		Watches(&v1alpha1.ScheduleOverride{}, handler.EnqueueRequestsFromMapFunc(overrides.MapToTarget(v1alpha1.ScheduledMachineOverrideSuffix))),
		r, index.ScheduledMachinesOf(r.Client), options.MaxConcurrentReconciles)
}

// ownerNeedsReconcile applies usesReclaim to the ScheduledMachine of a Machine. It is true if that cannot be read.
func (r *Reconciler) ownerNeedsReconcile(ctx context.Context, machine *clusterv1.Machine) bool {
	if !index.OfScheduledMachine(machine) {
		return false
	}
	sm := &v1alpha1.ScheduledMachine{}
	err := r.Client.Get(ctx, client.ObjectKeyFromObject(machine), sm, client.UnsafeDisableDeepCopy)
	return client.IgnoreNotFound(err) != nil || usesReclaim(sm)
}

// usesReclaim reports whether a ScheduledMachine sets killIfCommands, or has an agent that must be disarmed.
func usesReclaim(o client.Object) bool {
	sm := o.(*v1alpha1.ScheduledMachine)
	return len(sm.Spec.KillIfCommands) > 0 || conditions.Has(sm, v1alpha1.ReclaimArmedCondition)
}

// ownedStatus defines the part of the status that this controller writes.
var ownedStatus = status.OwnedFields[*v1alpha1.ScheduledMachine]{
	Conditions: []string{v1alpha1.ReclaimArmedCondition},
	Events: func(_, sm *v1alpha1.ScheduledMachine, emit status.EmitFunc) {
		c := conditions.Get(sm, v1alpha1.ReclaimArmedCondition)
		if c != nil && health.RuleOf(c.Reason).Health == health.Problem {
			emit(corev1.EventTypeWarning, c.Reason, c.Message)
		}
	},
}

// Reconcile handles one ScheduledMachine, and reports the result in its ReclaimArmed condition.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	sm := &v1alpha1.ScheduledMachine{}
	err := r.Client.Get(ctx, req.NamespacedName, sm)
	isOurs := err == nil && index.Ours(sm, r.WatchFilterValue)
	if !isOurs || !usesReclaim(sm) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	objects, err := inputs.Read(ctx, r.Client, sm)
	hasCluster := err == nil && objects.Cluster != nil
	if !hasCluster || pause.Forbids(pause.Lifecycle, objects.Cluster, sm) {
		return ctrl.Result{}, err
	}

	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KObj(objects.Cluster)))

	objects.Machine = &clusterv1.Machine{}
	if err := r.Client.Get(ctx, req.NamespacedName, objects.Machine); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, fmt.Errorf("reading Machine %s: %w", sm.Name, err)
	}

	before := sm.DeepCopy()
	result := r.reconcileMachine(ctx, req, objects)
	switch {
	case result.Outcome == workload.Unreachable:
		status.Set(sm, armedCondition(metav1.ConditionUnknown, v1alpha1.ClusterUnreachableReason, result.Message))
	case result.Err != nil && !status.IsStaleWrite(result.Err):
		status.Set(sm, armedCondition(metav1.ConditionFalse, v1alpha1.ReclaimFailedReason, result.Err.Error()))
	}

	result.Err = errors.Join(result.Err, status.Write(ctx, r.Status, ownedStatus, before, sm))
	if result.RetryAfter == 0 && conditions.Has(sm, v1alpha1.ReclaimArmedCondition) {
		result.RetryAfter = checkInterval
	}
	return result.Requeue()
}

// reconcileMachine acts on a reclaim request if there is one, and otherwise configures the agent.
func (r *Reconciler) reconcileMachine(ctx context.Context, req ctrl.Request, objects inputs.Objects) workload.Result {
	sm, machine := objects.ScheduledMachine, objects.Machine
	enabled := len(sm.Spec.KillIfCommands) > 0

	isOwnMachine := metav1.IsControlledBy(machine, sm) && machine.Spec.ClusterName == sm.Spec.ClusterName
	switch {
	case !isOwnMachine || !machine.Status.NodeRef.IsDefined(),
		// The request stays on the Node until the Node is deleted. Acting on it again would undo an early resume.
		skipsDrain(machine) && !machine.DeletionTimestamp.IsZero():
		conditions.Delete(sm, v1alpha1.ReclaimArmedCondition)
		return workload.Result{}
	case enabled && schedule.Reclaimed(objects.Override, r.Clock.Now()):
		return workload.Result{Err: r.skipDrain(ctx, machine)}
	}

	var requester *corev1.Node
	result := r.Nodes.DoLive(ctx, req, objects.Cluster, func(ctx context.Context, live client.Client) error {
		match, err := r.Nodes.Find(machine)
		switch {
		case err != nil:
			return err
		case match.Node == nil:
			conditions.Delete(sm, v1alpha1.ReclaimArmedCondition)
		case enabled && IsRequested(match.Node):
			requester = match.Node
		case !enabled:
			return disarm(ctx, live, sm, match.Node)
		case machine.DeletionTimestamp.IsZero(): // It is normal for the agent to stop while its host is deleted.
			return arm(ctx, live, sm, match.Node)
		}
		return nil
	})
	if requester != nil {
		result.Err = r.reclaim(ctx, sm, machine, requester)
	}
	return result
}

func armedCondition(conditionStatus metav1.ConditionStatus, reason, message string) metav1.Condition {
	return metav1.Condition{Type: v1alpha1.ReclaimArmedCondition, Status: conditionStatus, Reason: reason, Message: message}
}
