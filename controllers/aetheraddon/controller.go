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

// Package aetheraddon reconciles AetherAddons. It decides which Clusters run Aether, and in which order
// they receive a change.
//
// The controller creates one AetherInstallation for each selected Cluster. The AetherInstallation has the
// Cluster's name, so two AetherAddons cannot both create one. A separate controller applies it to the
// workload cluster and reports its status; the two communicate only through the API. No state is kept
// between reconciles, because the progress of a rollout can be derived from the AetherInstallations.
//
// If one AetherAddon stops selecting a Cluster that another selects, a single write to the
// AetherInstallation hands the Cluster over, and the workload cluster is not changed. This makes it safe
// to rename an AetherAddon in Git, which creates one object and deletes another in either order.
//
// The cache is used only to determine that there is nothing to do. Before any write, the decision is
// repeated with objects read from the API server. Stale data could otherwise exceed maxClusters, or
// uninstall Aether from a Cluster that is selected again.
package aetheraddon

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const controllerName = "aetheraddon"

// Read AetherAddons, manage their finalizer and update their status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetheraddons,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetheraddons/status,verbs=patch
// Create, update and delete the AetherInstallation of each selected Cluster.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetherinstallations,verbs=get;list;watch;create;patch;delete
// Select Clusters by label, and check whether they are paused, being deleted or unreachable.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// Emit Events about the progress of an Aether rollout.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler maintains an AetherInstallation for every Cluster that an AetherAddon selects.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// APIReader reads directly from the API server, to confirm a decision before writing.
	APIReader client.Reader
	// Recorder emits Events.
	Recorder record.EventRecorder
	// Release identifies the Aether manifests and default images of this build of the provider.
	Release string
	// Renderer is used to validate spec.patches.
	Renderer *aether.Renderer
	// WatchFilterValue restricts the controller to objects whose cluster.x-k8s.io/watch-filter label
	// has this value. If it is empty, all objects are reconciled.
	WatchFilterValue string
	// HandoverTime is how long a deleted AetherAddon waits before it starts to uninstall Aether. The delay
	// lets a replacement AetherAddon take over its Clusters.
	HandoverTime time.Duration

	progress status.Combiner
}

// Reconcile advances the rollout of one AetherAddon and updates its status.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	addon := &v1alpha1.AetherAddon{}
	if err := r.Client.Get(ctx, req.NamespacedName, addon); err != nil || !index.Ours(addon, r.WatchFilterValue) {
		r.progress.Forget(req.NamespacedName)
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if _, moved := addon.Annotations[clusterctlv1.DeleteForMoveAnnotation]; moved {
		return ctrl.Result{}, nil // clusterctl moved the AetherAddon to another management cluster, so do not uninstall.
	}

	original := addon.DeepCopy()
	if paused, err := status.Paused(ctx, r.Client, nil, addon); err != nil || paused {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !controllerutil.ContainsFinalizer(addon, v1alpha1.AetherAddonFinalizer) {
		if !addon.DeletionTimestamp.IsZero() {
			return ctrl.Result{}, nil // Only finalizers of other controllers remain.
		}
		_, err := status.Metadata(ctx, r.Client, addon, func(a *v1alpha1.AetherAddon) { controllerutil.AddFinalizer(a, v1alpha1.AetherAddonFinalizer) })
		return ctrl.Result{}, err // Adding the finalizer triggers the next reconcile.
	}

	f, err := r.readFleet(ctx, addon)
	if err != nil || f == nil {
		return ctrl.Result{}, err
	}
	if f.canFinalize() {
		ctrl.LoggerFrom(ctx).Info("Removing the finalizer because the deleted AetherAddon no longer manages any Cluster")
		_, err := status.Metadata(ctx, r.Client, addon, func(a *v1alpha1.AetherAddon) { controllerutil.RemoveFinalizer(a, v1alpha1.AetherAddonFinalizer) })
		return ctrl.Result{}, err
	}

	writeErr := r.applyChanges(ctx, f)
	f.setStatus(writeErr)
	result := ctrl.Result{RequeueAfter: requeue.After(time.Now(), f.handoverDeadline)}
	result = status.SetStalled(addon, result)
	result, statusErr := status.WriteCombined(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, &r.progress, ownedStatus, original, addon, result)
	return result, errors.Join(writeErr, statusErr)
}

// applyChanges writes the AetherInstallations of the next batch of Clusters and emits Events for them.
// A failure for one Cluster does not stop the others.
func (r *Reconciler) applyChanges(ctx context.Context, f *fleet) error {
	var errs []error
	changed := map[string][]string{}
	for _, m := range f.nextBatch() {
		event, err := r.applyChange(ctx, f.addon, m)
		if err == nil {
			changed[event] = append(changed[event], m.cluster.Name)
		} else if !status.IsStaleWrite(err) {
			errs = append(errs, err)
		}
	}

	for _, action := range []struct{ event, text, suffix string }{
		{v1alpha1.TakingOverEvent, "Taking over Aether in", ""},
		{v1alpha1.RemovingEvent, "Removing Aether from", f.pendingRemovalNote()},
		{v1alpha1.InstallingEvent, "Installing Aether into", ""},
		{v1alpha1.UpdatingEvent, "Updating Aether in", ""},
	} {
		if clusters := changed[action.event]; len(clusters) > 0 {
			r.Recorder.Eventf(f.addon, corev1.EventTypeNormal, action.event, "%s %s%s", action.text, status.JoinTruncated(clusters), action.suffix)
			ctrl.LoggerFrom(ctx).Info(action.text+" workload clusters", "Clusters", clusters)
		}
	}
	return errors.Join(errs...)
}

// applyChange creates, updates, takes over or deletes the AetherInstallation of one Cluster. It returns
// the reason of the Event to emit.
func (r *Reconciler) applyChange(ctx context.Context, addon *v1alpha1.AetherAddon, m *member) (event string, err error) {
	event, operation := v1alpha1.UpdatingEvent, "writing the AetherInstallation of"
	switch {
	case m.leaving:
		event, operation, err = v1alpha1.RemovingEvent, "removing Aether from", r.deleteInstallation(ctx, addon, m)
	case m.state == stateAwaitingTakeover:
		event, operation, err = v1alpha1.TakingOverEvent, "taking over Aether in", r.takeOver(ctx, m)
	case m.installation == nil:
		event, err = v1alpha1.InstallingEvent, r.createInstallation(ctx, m)
	default:
		err = r.patchSpec(ctx, m, m.desired)
	}

	if err != nil {
		return "", fmt.Errorf("%s Cluster %s: %w", operation, m.cluster.Name, err)
	}
	if event != v1alpha1.TakingOverEvent {
		m.state = stateInProgress
	}
	return event, nil
}

// patchSpec replaces the spec of a Cluster's AetherInstallation, using optimistic locking.
func (r *Reconciler) patchSpec(ctx context.Context, m *member, spec v1alpha1.AetherInstallationSpec) error {
	installation := m.withSpec(spec)
	lock := client.MergeFromWithOptions(m.installation, client.MergeFromWithOptimisticLock{})
	if err := r.Client.Patch(ctx, installation, lock, client.FieldOwner(v1alpha1.FieldManager)); err != nil {
		return err
	}
	m.installation = installation
	return nil
}

// takeOver adopts the AetherInstallation of a Cluster that another AetherAddon no longer selects. It sets
// spec.addonName and leaves other spec changes to the normal rollout. If the AetherInstallation is being
// deleted, takeOver also sets deletionPolicy Orphan. That stops the uninstall, and the next
// AetherInstallation adopts the objects that remain in the workload cluster.
func (r *Reconciler) takeOver(ctx context.Context, m *member) error {
	spec := m.installation.Spec
	spec.AddonName = m.desired.AddonName
	if m.isRemoving() {
		spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan
	}
	if err := r.patchSpec(ctx, m, spec); err != nil {
		return err
	}
	*m = *newMember(m.cluster, m.installation, m.desired)
	return nil
}

// createInstallation creates an AetherInstallation that is owned by its Cluster, so that it is deleted
// with the Cluster and `clusterctl move` moves it with the Cluster.
func (r *Reconciler) createInstallation(ctx context.Context, m *member) error {
	installation := &v1alpha1.AetherInstallation{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: m.cluster.Namespace,
			Name:      m.cluster.Name,
			Labels:    map[string]string{clusterv1.ClusterNameLabel: m.cluster.Name},
		},
		Spec: m.desired,
	}

	if r.WatchFilterValue != "" {
		installation.Labels[clusterv1.WatchLabel] = r.WatchFilterValue
	}
	if err := controllerutil.SetOwnerReference(m.cluster, installation, r.Client.Scheme()); err != nil {
		return err
	}
	if err := r.Client.Create(ctx, installation, client.FieldOwner(v1alpha1.FieldManager)); err != nil {
		return err
	}

	m.installation = installation
	return nil
}

// deleteInstallation deletes a Cluster's AetherInstallation. It first copies the AetherAddon's current
// deletionPolicy, which a stalled rollout may not have delivered. The delete has preconditions, so it
// fails if another AetherAddon has taken over the Cluster in the meantime.
func (r *Reconciler) deleteInstallation(ctx context.Context, addon *v1alpha1.AetherAddon, m *member) error {
	if spec := m.installation.Spec; spec.DeletionPolicy != addon.Spec.DeletionPolicy {
		spec.DeletionPolicy = addon.Spec.DeletionPolicy
		if err := r.patchSpec(ctx, m, spec); err != nil {
			return err
		}
	}
	if m.isRemoving() {
		return nil
	}
	return r.Client.Delete(ctx, m.installation, client.Preconditions{UID: &m.installation.UID, ResourceVersion: &m.installation.ResourceVersion})
}
