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

package scheduledmachine

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
)

// ownsMachine reports whether the ScheduledMachine controls the Machine with its name, or can adopt it.
func ownsMachine(sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) bool {
	namesOurs := machine.Spec.InfrastructureRef.Name == sm.Name && machine.Spec.Bootstrap.ConfigRef.Name == sm.Name
	return metav1.IsControlledBy(machine, sm) || namesOurs && isAdoptable(sm, machine, nil)
}

// ownsChild reports whether the ScheduledMachine owns a bootstrap or infrastructure object, or can adopt
// it. A matching name is not enough: unrelated objects and objects of an earlier ScheduledMachine with the
// same name are never modified.
func (o observed) ownsChild(obj metav1.Object) bool {
	if other, ok := o.nameConflict.(*clusterv1.Machine); ok && metav1.IsControlledBy(obj, other) {
		return false // Another owner has taken over the Machine, which still needs this object.
	}
	if o.machine != nil && metav1.IsControlledBy(obj, o.machine) {
		return true // The objects of a Machine that was adopted from 5-Spot have no other sign of ownership.
	}
	return o.isOwnerOf(obj) || providers.HashOf(obj).IsKnown() && isAdoptable(o.sm, obj, o.machine)
}

func (o observed) isOwnerOf(obj metav1.Object) bool {
	return slices.ContainsFunc(obj.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return ref.UID == o.sm.UID })
}

// isAdoptable reports whether an object has this ScheduledMachine's labels, is not owned by any
// ScheduledMachine, and has no controller other than the given Machine. Objects lose their owner references
// in a restore from backup or an orphaning deletion. Anyone can set labels, so callers must also check the
// object's references or annotations before they adopt it.
func isAdoptable(sm *v1alpha1.ScheduledMachine, obj metav1.Object, machine *clusterv1.Machine) bool {
	labels := obj.GetLabels()
	for _, key := range []string{clusterv1.ClusterNameLabel, v1alpha1.ScheduledMachineLabel} {
		if labels[key] != withManagedLabels(sm)[key] {
			return false
		}
	}
	return !slices.ContainsFunc(obj.GetOwnerReferences(), func(ref metav1.OwnerReference) bool {
		isOwnMachine := machine != nil && ref.UID == machine.UID
		return isScheduledMachine(ref) || ptr.Deref(ref.Controller, false) && !isOwnMachine
	})
}

func isScheduledMachine(ref metav1.OwnerReference) bool {
	return schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind() == scheduledMachineKind.GroupKind()
}

// checkSecretName returns an error if an unrelated Secret has a name that a provider is going to use.
// Depending on the provider, that Secret would be overwritten, be passed to the new node, or block
// provisioning. The result is true if the Secret belongs to the previous Machine and is awaiting garbage
// collection.
func (r *Reconciler) checkSecretName(ctx context.Context, o observed, name string) (orphaned bool, err error) {
	secret := &corev1.Secret{}
	err = r.APIReader.Get(ctx, client.ObjectKey{Namespace: o.sm.Namespace, Name: name}, secret)
	switch {
	case apierrors.IsNotFound(err):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("checking whether Secret %s exists: %w", name, err)
	case o.ownsSecret(secret):
		return o.isSecretOrphaned(secret), nil
	}
	secret.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	return false, nameTaken(secret)
}

// ownsSecret reports whether a Secret was created for one of this ScheduledMachine's Machines. That is the
// case if its owner, which may no longer exist, has the name and kind of the bootstrap or infrastructure
// object. A Secret without owners, as after a restore from backup, must contain bootstrap data for the
// same Cluster.
func (o observed) ownsSecret(secret *corev1.Secret) bool {
	if len(secret.OwnerReferences) == 0 {
		return providers.HasBootstrapData(secret) && secret.Type == clusterv1.ClusterSecretType && secret.Labels[clusterv1.ClusterNameLabel] == o.sm.Spec.ClusterName
	}
	kinds := o.childKinds()
	return slices.ContainsFunc(secret.OwnerReferences, func(ref metav1.OwnerReference) bool {
		return ref.Name == o.sm.Name && slices.Contains(kinds, schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind())
	})
}

// isSecretOrphaned reports whether a bootstrap Secret is awaiting garbage collection, because it has
// owners and the current bootstrap object is not one of them.
func (o observed) isSecretOrphaned(secret *corev1.Secret) bool {
	bootstrap := o.children.Bootstrap
	return len(secret.OwnerReferences) > 0 && (bootstrap == nil || !slices.ContainsFunc(secret.OwnerReferences,
		func(ref metav1.OwnerReference) bool { return ref.UID == bootstrap.GetUID() }))
}

var scheduledMachineKind = v1alpha1.GroupVersion.WithKind("ScheduledMachine")

func ownerReference(owner metav1.Object, gvk schema.GroupVersionKind) metav1.OwnerReference {
	apiVersion, kind := gvk.ToAPIVersionAndKind()
	return metav1.OwnerReference{APIVersion: apiVersion, Kind: kind, Name: owner.GetName(), UID: owner.GetUID()}
}
