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

package controllers

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/secret"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend"
)

// HostMachine reconciles HostMachines. It creates a machine in the backend once the Machine has bootstrap data, and removes it on deletion.
type HostMachine struct {
	Client client.Client
	// Secrets reads Secrets, uncached.
	Secrets client.Reader
	Backend backend.Backend
}

// SetupWithManager adds the controller to a manager.
func (r *HostMachine) SetupWithManager(mgr ctrl.Manager) error {
	toMachine := util.MachineToInfrastructureMapFunc(infrav1.GroupVersion.WithKind("HostMachine"))
	err := ctrl.NewControllerManagedBy(mgr).
		Named("hostmachine").
		For(&infrav1.HostMachine{}, builder.WithPredicates(changedByOthers())).
		// Only the Machine's spec matters, because it names the bootstrap data. The status changes too often.
		Watches(&clusterv1.Machine{}, handler.EnqueueRequestsFromMapFunc(toMachine),
			builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(ofCluster(r.Client, &infrav1.HostMachineList{})),
			builder.WithPredicates(clusterChanged())).
		WithOptions(controllerOptions()).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the HostMachine controller: %w", err)
	}
	return nil
}

// Reconcile creates or removes the machine of a HostMachine.
func (r *HostMachine) Reconcile(ctx context.Context, req ctrl.Request) (result ctrl.Result, err error) {
	defer func() {
		// Both errors are expected. A conflict comes from a stale cache, and the backend is not running during startup and shutdown.
		if apierrors.IsConflict(err) || errors.Is(err, backend.ErrNotRunning) {
			result, err = ctrl.Result{RequeueAfter: 50 * time.Millisecond}, nil
		}
	}()
	hostMachine, err := read[infrav1.HostMachine](ctx, r.Client, req.Namespace, req.Name)
	if err != nil {
		return ctrl.Result{}, err
	}
	if hostMachine == nil {
		r.Backend.Forget(req.NamespacedName)
		return ctrl.Result{}, nil
	}
	machine, cluster, err := owners(ctx, r.Client, hostMachine)
	if err != nil {
		return ctrl.Result{}, err
	}
	before := hostMachine.DeepCopy()
	if paused(cluster, hostMachine) {
		return ctrl.Result{}, writeStatus(ctx, r.Client, before, hostMachine)
	}
	if reportFault(hostMachine) {
		return ctrl.Result{}, writeStatus(ctx, r.Client, before, hostMachine)
	}
	if !hostMachine.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, r.remove(ctx, cluster, machine, hostMachine)
	}
	if hostMachine.Spec.Simulated.RegistersWhileStopping { // Add the finalizer early, so that even an immediate deletion causes this fault.
		before, err = r.claim(ctx, hostMachine, before)
		if err != nil {
			return ctrl.Result{}, err
		}
	}
	if machine == nil || cluster == nil {
		return ctrl.Result{}, nil
	}
	if reason, message := waitsFor(cluster, machine); reason != "" {
		if wait := time.Until(hostMachine.CreationTimestamp.Add(waitReportDelay)); wait > 0 {
			return ctrl.Result{RequeueAfter: wait}, nil
		}
		setCondition(hostMachine, clusterv1.ReadyCondition, false, reason, message)
		return ctrl.Result{}, writeStatus(ctx, r.Client, before, hostMachine)
	}
	before, again, err := r.ensure(ctx, cluster, machine, hostMachine, before)
	return ctrl.Result{RequeueAfter: again}, errors.Join(err, writeStatus(ctx, r.Client, before, hostMachine))
}

// reportFault updates the InstanceReady condition, and reports whether a fault blocks the start or the deletion.
func reportFault(hostMachine *infrav1.HostMachine) bool {
	faults := hostMachine.Spec.Simulated
	isDeleting := !hostMachine.DeletionTimestamp.IsZero()
	switch {
	case isDeleting && faults.DeletionError != "":
		setCondition(hostMachine, infrav1.InstanceReadyCondition, false, infrav1.DeletingFailedReason, faults.DeletionError)
	case !isDeleting && faults.StartError != "" && hostMachine.Spec.ProviderID == "":
		setCondition(hostMachine, infrav1.InstanceReadyCondition, false, infrav1.InstanceProvisionFailedReason, faults.StartError)
	default:
		conditions.Delete(hostMachine, infrav1.InstanceReadyCondition)
		return false
	}
	setCondition(hostMachine, clusterv1.ReadyCondition, false, clusterv1.NotReadyReason, "0 of 2 completed")
	return true
}

// waitReportDelay is how old a HostMachine must be before its Ready condition reports what it is waiting for. Cluster
// API mirrors each condition to the Machine with several requests, which is too expensive for a short wait when
// hundreds of Machines are created.
const waitReportDelay = 15 * time.Second

// waitsFor returns what a machine is waiting for. The reason is empty if it can start.
func waitsFor(cluster *clusterv1.Cluster, machine *clusterv1.Machine) (reason, message string) {
	switch {
	case !ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false):
		return infrav1.WaitingForClusterInfrastructureReason, fmt.Sprintf("the infrastructure of Cluster %s is not provisioned", cluster.Name)
	case machine.Spec.Bootstrap.DataSecretName == nil:
		return infrav1.WaitingForBootstrapDataReason, fmt.Sprintf("spec.bootstrap.dataSecretName of Machine %s is empty", machine.Name)
	}
	return "", ""
}

// starting is the requeue interval while a machine is bootstrapping.
const starting = time.Second

// ensure creates the machine, and updates the HostMachine's status in memory. It returns the base for the status patch, and the requeue delay.
func (r *HostMachine) ensure(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine,
	hostMachine, before *infrav1.HostMachine,
) (_ *infrav1.HostMachine, again time.Duration, err error) {
	before, err = r.claim(ctx, hostMachine, before)
	if err != nil {
		return before, 0, err
	}
	paused(cluster, hostMachine) // claim may have changed the generation, so set the Paused condition again.
	status, err := r.Backend.Ensure(ctx, r.describe(client.ObjectKeyFromObject(cluster), machine, hostMachine))
	if errors.Is(err, backend.ErrNotRunning) {
		return before, 0, err
	}
	if err != nil {
		setCondition(hostMachine, clusterv1.ReadyCondition, false, infrav1.ProvisioningFailedReason, err.Error())
		return before, 0, err
	}
	hostMachine.Status.StartTime = metav1.NewMicroTime(status.StartTime.Truncate(time.Microsecond))
	hostMachine.Status.Addresses = status.Addresses
	hostMachine.Status.Initialization.Provisioned = ptr.To(true)
	setCondition(hostMachine, clusterv1.ReadyCondition, true, infrav1.ProvisionedReason, "")
	if status.JoinFailure != "" {
		setCondition(hostMachine, clusterv1.ReadyCondition, false, infrav1.BootstrapFailedReason, status.JoinFailure)
	}
	if status.Starting {
		again = starting
	}
	return before, again, nil
}

// claim writes the finalizer and the providerID before the machine is created. It keeps the pending status changes in hostMachine,
// and returns the stored object.
func (r *HostMachine) claim(ctx context.Context, hostMachine, before *infrav1.HostMachine) (*infrav1.HostMachine, error) {
	claimed := before.DeepCopy()
	controllerutil.AddFinalizer(claimed, infrav1.MachineFinalizer)
	claimed.Spec.ProviderID = providerID(claimed)
	if claimed.Spec.ProviderID == before.Spec.ProviderID && len(claimed.Finalizers) == len(before.Finalizers) {
		return before, nil
	}
	if err := r.Client.Patch(ctx, claimed, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
		return before, fmt.Errorf("writing spec.providerID and the finalizer: %w", err)
	}
	status := hostMachine.Status
	claimed.DeepCopyInto(hostMachine)
	hostMachine.Status = status
	return claimed, nil
}

// remove stops the machine and removes the finalizer.
func (r *HostMachine) remove(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine, hostMachine *infrav1.HostMachine) error {
	if !controllerutil.ContainsFinalizer(hostMachine, infrav1.MachineFinalizer) {
		return nil
	}
	if name := hostMachine.Labels[clusterv1.ClusterNameLabel]; name != "" {
		key := client.ObjectKey{Namespace: hostMachine.Namespace, Name: name}
		if err := r.Backend.Remove(ctx, r.describe(key, machine, hostMachine), nodeFate(cluster, machine)); err != nil {
			return err
		}
	}
	before := hostMachine.DeepCopy()
	controllerutil.RemoveFinalizer(hostMachine, infrav1.MachineFinalizer)
	// A merge patch replaces the whole list, so the lock protects other finalizers.
	err := r.Client.Patch(ctx, hostMachine, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("removing the finalizer: %w", err)
	}
	return nil
}

// nodeFate returns who deletes the Node. Cluster API does so at the end of a Machine's deletion, unless the Cluster is being deleted
// or the Machine has no nodeRef. See isDeleteNodeAllowed in Cluster API's core/reconcilers/machine.
func nodeFate(cluster *clusterv1.Cluster, machine *clusterv1.Machine) backend.NodeFate {
	if cluster == nil || !cluster.DeletionTimestamp.IsZero() ||
		machine == nil || machine.DeletionTimestamp.IsZero() || !machine.Status.NodeRef.IsDefined() {
		return backend.DeleteNode
	}
	return backend.LeaveNode
}

// describe converts a HostMachine for the backend. machine may be nil during a removal.
func (r *HostMachine) describe(cluster client.ObjectKey, machine *clusterv1.Machine, hostMachine *infrav1.HostMachine) backend.Machine {
	described := backend.Machine{
		Cluster:    cluster,
		Name:       client.ObjectKeyFromObject(hostMachine),
		UID:        hostMachine.UID,
		ProviderID: providerID(hostMachine),
		Spec:       hostMachine.Spec,
		StartTime:  hostMachine.Status.StartTime.Time,
		Kubeconfig: func(ctx context.Context) ([]byte, error) { return r.kubeconfig(ctx, cluster) },
	}
	if machine != nil {
		described.Version = machine.Spec.Version
		described.BootstrapData = func(ctx context.Context) ([]byte, error) { return r.bootstrapData(ctx, machine) }
	}
	return described
}

// kubeconfig reads the Cluster's kubeconfig Secret, which the machines use too.
func (r *HostMachine) kubeconfig(ctx context.Context, cluster client.ObjectKey) ([]byte, error) {
	s, err := secret.Get(ctx, r.Secrets, cluster, secret.Kubeconfig)
	if err != nil {
		return nil, fmt.Errorf("getting Secret %s: %w", secret.Name(cluster.Name, secret.Kubeconfig), err)
	}
	return s.Data[secret.KubeconfigDataName], nil
}

func (r *HostMachine) bootstrapData(ctx context.Context, machine *clusterv1.Machine) ([]byte, error) {
	secret := &corev1.Secret{}
	key := client.ObjectKey{Namespace: machine.Namespace, Name: ptr.Deref(machine.Spec.Bootstrap.DataSecretName, "")}
	if err := r.Secrets.Get(ctx, key, secret); err != nil {
		return nil, fmt.Errorf("getting Secret %s: %w", key.Name, err)
	}
	if format := string(secret.Data[formatKey]); format != "" && format != string(bootstrapv1.CloudConfig) {
		return nil, reconcile.TerminalError(fmt.Errorf(
			"the bootstrap data in Secret %s has the format %s, which HostMachines do not support: use %s", key.Name, format, bootstrapv1.CloudConfig))
	}
	return secret.Data[hostbootstrapv1.DataSecretKey], nil
}

// formatKey is the Secret key that names the format of the bootstrap data.
const formatKey = "format"

// providerID returns the immutable provider ID of a HostMachine and its Node.
func providerID(hostMachine *infrav1.HostMachine) string {
	return fmt.Sprintf("host://%s/%s", hostMachine.Namespace, hostMachine.Name)
}
