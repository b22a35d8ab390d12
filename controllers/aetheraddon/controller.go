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

// Package aetheraddon decides which Clusters have Aether, and when each is given a change.
//
// What it decides stands in an AetherInstallation, one for each Cluster and of the Cluster's
// name, so that a second AetherAddon finds the name taken. Another controller brings that to
// the workload cluster and reports on it; the two meet in the API alone. Nothing is remembered
// between reconciles: how far a rollout is can be read from the AetherInstallations.
//
// A Cluster that one AetherAddon gives up and another selects changes hands by one write to its
// AetherInstallation, and nothing changes in the workload cluster: who renames an AetherAddon in
// Git makes a new one and deletes the old one, in either order.
//
// The cache is enough to see that nothing is to be done. What is done is decided once more
// from what the API server says at that moment: a stale answer could put one Cluster too many
// in the middle of a change, or take Aether off one that is selected again.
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
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const controllerName = "aetheraddon"

// The AetherAddon itself: read, finalizer, status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetheraddons,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetheraddons/status,verbs=patch
// AetherInstallations are what this controller makes, changes and deletes.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetherinstallations,verbs=get;list;watch;create;patch;delete
// Clusters are selected by their labels, and read for pause, deletion and connection.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// What happened is told by Events.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler makes an AetherInstallation for every Cluster that an AetherAddon selects.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// APIReader reads from the API server, where a stale answer would do harm.
	APIReader client.Reader
	// Recorder takes the Events.
	Recorder record.EventRecorder
	// Release identifies the manifests that this build of the provider brings.
	Release string
	// WatchFilterValue limits the controller to objects with that value of the
	// label cluster.x-k8s.io/watch-filter; empty means all.
	WatchFilterValue string
	// HandoverTime is how long a deleted AetherAddon waits, before it takes Aether off the first
	// Cluster, for another one to select its Clusters.
	HandoverTime time.Duration
}

// Reconcile does what is due now for one AetherAddon.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	addon := &v1alpha1.AetherAddon{}
	if err := r.Client.Get(ctx, req.NamespacedName, addon); err != nil || !index.Ours(addon, r.WatchFilterValue) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if _, moved := addon.Annotations[clusterctlv1.DeleteForMoveAnnotation]; moved {
		return ctrl.Result{}, nil // It lives on in another management cluster, and its Clusters keep what they have.
	}
	original := addon.DeepCopy()
	if paused, err := status.Paused(ctx, r.Client, nil, addon); err != nil || paused {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !controllerutil.ContainsFinalizer(addon, v1alpha1.AetherAddonFinalizer) {
		if !addon.DeletionTimestamp.IsZero() {
			return ctrl.Result{}, nil // What keeps it is somebody else's.
		}
		_, err := status.Metadata(ctx, r.Client, addon, func(a *v1alpha1.AetherAddon) { controllerutil.AddFinalizer(a, v1alpha1.AetherAddonFinalizer) })
		return ctrl.Result{}, err // What is written is an event that brings the next reconcile.
	}

	f, err := r.readFleet(ctx, addon)
	if err != nil || f == nil {
		return ctrl.Result{}, err
	}
	if f.canFinalize() {
		ctrl.LoggerFrom(ctx).Info("The deleted AetherAddon has no Cluster any more")
		_, err := status.Metadata(ctx, r.Client, addon, func(a *v1alpha1.AetherAddon) { controllerutil.RemoveFinalizer(a, v1alpha1.AetherAddonFinalizer) })
		return ctrl.Result{}, err
	}
	writeErr := r.applyChanges(ctx, f)
	f.setStatus(writeErr)
	result := ctrl.Result{}
	if !f.handoverDeadline.IsZero() {
		result.RequeueAfter = max(time.Until(f.handoverDeadline), time.Millisecond)
	}
	result = status.Stall(addon, result)
	return result, errors.Join(writeErr, status.Write(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, ownedStatus, original, addon))
}

// act does all that is pending. What fails for one Cluster does not keep others waiting.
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
			ctrl.LoggerFrom(ctx).Info(action.text, "Clusters", clusters)
		}
	}
	return errors.Join(errs...)
}

// change does what is next for one Cluster, and returns the Event that tells of it.
func (r *Reconciler) applyChange(ctx context.Context, addon *v1alpha1.AetherAddon, m *member) (event string, err error) {
	event, operation := v1alpha1.UpdatingEvent, "giving Aether to"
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

// write makes a Cluster's AetherInstallation say something else.
func (r *Reconciler) patchSpec(ctx context.Context, m *member, spec v1alpha1.AetherInstallationSpec) error {
	installation := m.withSpec(spec)
	lock := client.MergeFromWithOptions(m.installation, client.MergeFromWithOptimisticLock{})
	if err := r.Client.Patch(ctx, installation, lock, client.FieldOwner(v1alpha1.FieldManager)); err != nil {
		return err
	}
	m.installation = installation
	return nil
}

// takeOver makes what another AetherAddon has given up this one's, and nothing else of it: what
// spec says comes there as any change. Where Aether is being removed it stays, as far as it is
// still there, and is adopted.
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

// install makes an AetherInstallation that goes with its Cluster, when that is deleted and when
// `clusterctl move` takes it elsewhere.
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

// remove deletes an AetherInstallation by the deletionPolicy of now, which a rollout that
// stopped may have kept from it. One that another AetherAddon takes over meanwhile stays.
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
