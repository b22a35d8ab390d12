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

// Package remotemachines ends the deletion of a k0smotron RemoteMachine whose pool had no free host. k0smotron would keep
// its finalizer for ever, and the terminating Machine would block all later windows.
package remotemachines

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/external"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/k0smotron"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// ControllerName identifies the [Reconciler] in logs and metrics.
const ControllerName = "remotemachines"

// Reasons of Events about RemoteMachines.
const (
	// FinalizerRemovedEvent: the manager removed k0smotron's finalizer from a terminating RemoteMachine that never got a
	// host from its pool.
	FinalizerRemovedEvent = "FinalizerRemoved"
)

const (
	// quietTime is how long a RemoteMachine must have been terminating. k0smotron reserves no host once it has seen the
	// deletion, and a reservation that it began before then is visible after this time.
	quietTime = 10 * time.Second
	// pollInterval is needed because RemoteMachines and their hosts are not watched.
	pollInterval = 30 * time.Second
)

// Remove k0smotron's finalizer from a terminating RemoteMachine that never got a host from its pool. Its Machine would otherwise block all later windows.
// +kubebuilder:rbac:groups=infrastructure.cluster.x-k8s.io,resources=remotemachines,verbs=get;patch
// Confirm that k0smotron has reserved no host for a RemoteMachine before its finalizer is removed.
// +kubebuilder:rbac:groups=infrastructure.cluster.x-k8s.io,resources=pooledremotemachines,verbs=list

// Reconciler acts on the terminating Machines of ScheduledMachines and of scheduled pools.
type Reconciler struct {
	// Client reads through the manager's cache, and APIReader from the API server.
	Client    client.Client
	APIReader client.Reader
	Recorder  record.EventRecorder
	// WatchFilterValue limits the controller to Clusters whose cluster.x-k8s.io/watch-filter label has this value.
	WatchFilterValue string
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	return ctrl.NewControllerManagedBy(mgr).Named(ControllerName).WithOptions(options).
		For(&clusterv1.Machine{}, builder.WithPredicates(predicate.NewPredicateFuncs(terminatesWithoutHost))).Complete(r)
}

func terminatesWithoutHost(o client.Object) bool {
	machine := o.(*clusterv1.Machine)
	hadHost := machine.Spec.ProviderID != "" || machine.Status.NodeRef.IsDefined()
	isRemote := machine.Spec.InfrastructureRef.GroupKind() == k0smotron.RemoteMachine
	return isRemote && !hadHost && !machine.DeletionTimestamp.IsZero()
}

// Reconcile removes the finalizer from the RemoteMachine of one Machine, if k0smotron has touched no host for it.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	machine := &clusterv1.Machine{}
	if err := r.Client.Get(ctx, req.NamespacedName, machine); err != nil || !terminatesWithoutHost(machine) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KRef(machine.Namespace, machine.Spec.ClusterName)))

	wait, err := r.release(ctx, machine)
	switch {
	case apierrors.IsForbidden(err): // Status then gives the command.
		ctrl.LoggerFrom(ctx).Info("Not ending the deletion of a RemoteMachine: grant the manager patch on remotemachines and list on pooledremotemachines", "error", err.Error())
		return ctrl.Result{RequeueAfter: pollInterval}, nil
	case apierrors.IsNotFound(err):
		return ctrl.Result{RequeueAfter: pollInterval}, nil
	case apierrors.IsConflict(err):
		return ctrl.Result{RequeueAfter: time.Second}, nil
	}
	return ctrl.Result{RequeueAfter: wait}, err
}

// release removes the finalizer if that is safe, and returns the time until the next check.
func (r *Reconciler) release(ctx context.Context, machine *clusterv1.Machine) (time.Duration, error) {
	cluster, err := util.GetClusterByName(ctx, r.Client, machine.Namespace, machine.Spec.ClusterName)
	if err != nil {
		return 0, err
	}

	owner, err := r.scheduledOwner(ctx, machine)
	if err != nil {
		return 0, err
	}

	isOurs := owner != nil && index.Ours(cluster, r.WatchFilterValue)
	if !isOurs || pause.Forbids(pause.Upkeep, cluster, machine, owner) {
		return pollInterval, nil
	}

	remote, err := external.GetObjectFromContractVersionedRef(ctx, r.APIReader, machine.Spec.InfrastructureRef, machine.Namespace)
	if err != nil {
		return 0, err
	}
	if remote.GetDeletionTimestamp() == nil {
		return quietTime, nil
	}

	isBlocked := k0smotron.WaitsForPool(remote) && controllerutil.ContainsFinalizer(remote, k0smotron.Finalizer)
	if !isBlocked || annotations.HasPaused(remote) {
		return pollInterval, nil
	}

	remaining := quietTime - time.Since(remote.GetDeletionTimestamp().Time)
	if remaining > 0 {
		return remaining, nil
	}

	isReserved, err := k0smotron.HasReservedHost(ctx, r.APIReader, remote)
	if err != nil {
		return 0, err
	}
	if isReserved {
		return pollInterval, nil
	}
	return 0, r.removeFinalizer(ctx, owner, remote)
}

// removeFinalizer fails with a conflict if the RemoteMachine has changed, for example because it got an address.
func (r *Reconciler) removeFinalizer(ctx context.Context, owner client.Object, remote *unstructured.Unstructured) error {
	patch := client.MergeFromWithOptions(remote.DeepCopy(), client.MergeFromWithOptimisticLock{})
	controllerutil.RemoveFinalizer(remote, k0smotron.Finalizer)
	if err := r.Client.Patch(ctx, remote, patch); err != nil {
		return fmt.Errorf("removing the finalizer of RemoteMachine %s: %w", remote.GetName(), err)
	}
	ctrl.LoggerFrom(ctx).Info("Removed the finalizer of a RemoteMachine that never got a host", "RemoteMachine", klog.KObj(remote))
	r.Recorder.Eventf(owner, corev1.EventTypeNormal, FinalizerRemovedEvent,
		"Removed the finalizer %s from RemoteMachine %s, which never got a host from its pool", k0smotron.Finalizer, remote.GetName())
	return nil
}

// scheduledOwner returns the ScheduledMachine or the scheduled pool of a Machine, or nil.
func (r *Reconciler) scheduledOwner(ctx context.Context, machine *clusterv1.Machine) (client.Object, error) {
	if index.OfScheduledMachine(machine) {
		sm := &v1alpha1.ScheduledMachine{}
		return sm, r.Client.Get(ctx, client.ObjectKeyFromObject(machine), sm)
	}
	p, found, err := pool.OfMember(ctx, r.Client, machine)
	if !found || p.GetAnnotations()[sizing.RecordAnnotation] == "" {
		return nil, err
	}
	return p.Object, nil
}
