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

package providers

import (
	"context"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/external"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

// SharedReads lets ScheduledMachines share the reads of their templates and Secrets. The manager may not watch
// templates, and caches only some Secrets. The zero value is ready to use.
type SharedReads struct {
	templates memo.Reads[templateKey, *unstructured.Unstructured]
	// secrets only records that a Secret exists.
	secrets memo.Reads[client.ObjectKey, struct{}]
	// namespacedCRDs is a set of namespacedCRD. The scope of a CRD cannot change.
	namespacedCRDs sync.Map
}

type namespacedCRD struct {
	kind schema.GroupKind
	uid  types.UID
}

type templateKey struct {
	kind schema.GroupKind
	name client.ObjectKey
}

// readTemplate returns a template that is shared, and must not be modified.
func (r Client) readTemplate(ctx context.Context, ref *v1alpha1.TemplateReference, namespace string) (*unstructured.Unstructured, error) {
	key := templateKey{schema.GroupKind{Group: ref.APIGroup, Kind: ref.Kind}, client.ObjectKey{Namespace: namespace, Name: ref.Name}}
	return r.shared().templates.Get(ctx, key, r.Freshness, func() (*unstructured.Unstructured, error) {
		return external.GetObjectFromContractVersionedRef(ctx, capi.ProviderReader{Reader: r.APIReader, CRDs: r.Client},
			clusterv1.ContractVersionedObjectReference{APIGroup: ref.APIGroup, Kind: ref.Kind, Name: ref.Name}, namespace)
	})
}

// forgetTemplate drops the shared copy of a template that is known to be outdated.
func (r Client) forgetTemplate(template *unstructured.Unstructured) {
	r.shared().templates.Forget(templateKey{template.GroupVersionKind().GroupKind(), client.ObjectKeyFromObject(template)})
}

// findSecret returns a NotFound error if a Secret does not exist.
func (r Client) findSecret(ctx context.Context, key client.ObjectKey) error {
	_, err := r.shared().secrets.Get(ctx, key, r.Freshness, func() (struct{}, error) {
		return struct{}{}, r.APIReader.Get(ctx, key, &corev1.Secret{})
	})
	return err
}

func (r Client) shared() *SharedReads {
	if r.Shared == nil {
		return &SharedReads{}
	}
	return r.Shared
}
