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

package observe

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
)

// checkSecretName returns an error if an unrelated Secret has a name that a provider is going to use.
// Depending on the provider, that Secret would be overwritten, be passed to the new node, or block
// provisioning. The result is true if the Secret belongs to the previous Machine and is awaiting garbage
// collection: it has owners, and the current bootstrap object is not one of them.
func (o *Observer) checkSecretName(ctx context.Context, s state.Snapshot, name string) (orphaned bool, err error) {
	secret := &corev1.Secret{}
	err = o.Objects.APIReader.Get(ctx, client.ObjectKey{Namespace: s.ScheduledMachine.Namespace, Name: name}, secret)
	switch {
	case apierrors.IsNotFound(err):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("checking whether Secret %s exists: %w", name, err)
	case !ownsSecret(s, secret):
		secret.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
		return false, state.NameTaken(secret)
	}

	bootstrap := s.Children.Bootstrap
	isCurrentOwner := func(ref metav1.OwnerReference) bool { return bootstrap != nil && ref.UID == bootstrap.GetUID() }
	return len(secret.OwnerReferences) > 0 && !slices.ContainsFunc(secret.OwnerReferences, isCurrentOwner), nil
}

// ownsSecret reports whether a Secret was created for one of this ScheduledMachine's Machines. That is the
// case if its owner, which may no longer exist, has the name and kind of the bootstrap or infrastructure
// object. A Secret without owners, as after a restore from backup, must contain bootstrap data for the
// same Cluster.
func ownsSecret(s state.Snapshot, secret *corev1.Secret) bool {
	if len(secret.OwnerReferences) == 0 {
		isBootstrapSecret := providers.HasBootstrapData(secret) && secret.Type == clusterv1.ClusterSecretType
		return isBootstrapSecret && secret.Labels[clusterv1.ClusterNameLabel] == s.ScheduledMachine.Spec.ClusterName
	}

	kinds := childKinds(s)
	return slices.ContainsFunc(secret.OwnerReferences, func(ref metav1.OwnerReference) bool {
		return ref.Name == s.ScheduledMachine.Name && slices.Contains(kinds, schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind())
	})
}
