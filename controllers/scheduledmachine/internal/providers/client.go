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
	"fmt"
	"slices"
	"strings"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/version"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/contract"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

// Client reads and writes objects whose kinds are only known at run time.
type Client struct {
	// Client reads through Cache, and APIReader reads from the API server.
	Client    client.Client
	APIReader client.Reader
	Cache     cache.Cache
	Watcher   *Watcher
	// Shared is optional. Freshness specifies how old a shared read of a template or a Secret may be.
	Shared    *SharedReads
	Freshness memo.Freshness
}

// Get returns the object of the given kind that has the ScheduledMachine's name, or nil if it does
// not exist. Only metadata is read, which keeps the informer cache small.
//
// Unless live is true, Get also starts watching the kind. It reads from the API server until that
// watch has synced, because a cached read would block forever if the manager may not list the kind.
func (r Client) Get(ctx context.Context, gk schema.GroupKind, sm *v1alpha1.ScheduledMachine, live bool) (*unstructured.Unstructured, error) {
	gvk, err := r.ServedVersion(ctx, gk)
	if err != nil {
		return nil, err
	}

	obj := &metav1.PartialObjectMetadata{}
	obj.SetGroupVersionKind(gvk)
	reader := r.APIReader
	if !live {
		if err := r.Watcher.watch(ctx, r.Cache, obj); err != nil {
			return nil, err
		}
		// The cache retains the object that it is given, so pass a copy.
		informer, err := r.Cache.GetInformer(ctx, obj.DeepCopy(), cache.BlockUntilSynced(false))
		if err != nil {
			return nil, fmt.Errorf("watching kind %s: %w", gk, err)
		}
		if informer.HasSynced() {
			reader = r.Client
		}
	}

	err = reader.Get(ctx, client.ObjectKeyFromObject(sm), obj)
	switch {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading %s %s: %w", obj.Kind, sm.Name, err)
	}

	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	return &unstructured.Unstructured{Object: content}, err
}

// Read reads a provider's object from the API server. The result is empty, but not nil, if there is an error.
func (r Client) Read(ctx context.Context, kind schema.GroupKind, key client.ObjectKey) (*unstructured.Unstructured, error) {
	obj := &unstructured.Unstructured{}
	gvk, err := r.ServedVersion(ctx, kind)
	if err != nil {
		return obj, err
	}

	obj.SetGroupVersionKind(gvk)
	if err := r.APIReader.Get(ctx, key, obj); err != nil {
		return obj, fmt.Errorf("reading %s %s: %w", kind.Kind, key.Name, err)
	}
	return obj, nil
}

// ProviderID reads the spec.providerID of an infrastructure object from the API server. The result is empty if the
// object has no host yet, is being deleted or no longer exists.
func (r Client) ProviderID(ctx context.Context, kind schema.GroupKind, key client.ObjectKey) (string, error) {
	obj, err := r.Read(ctx, kind, key)
	if meta.IsNoMatchError(err) { // A kind that is not served has no objects.
		return "", nil
	}
	if err != nil || obj.GetDeletionTimestamp() != nil {
		return "", client.IgnoreNotFound(err)
	}

	id, _, err := unstructured.NestedString(obj.Object, "spec", "providerID")
	return id, err
}

// ServedVersion returns the API version to use for a kind. It prefers the version in the contract labels
// of the CRD, because the RESTMapper caches the preferred version, which a provider upgrade may have
// removed.
func (r Client) ServedVersion(ctx context.Context, gk schema.GroupKind) (schema.GroupVersionKind, error) {
	crd, crdErr := r.CRDMetadata(ctx, gk)
	labelled := ContractVersion(crd.Labels)
	_, isNamespaced := r.shared().namespacedCRDs.Load(namespacedCRD{gk, crd.UID})
	if isNamespaced && labelled != "" {
		return gk.WithVersion(labelled), nil // The RESTMapper is slow, and each reconcile would need it several times.
	}

	mapping, err := r.Client.RESTMapper().RESTMapping(gk)
	if meta.IsNoMatchError(err) && labelled != "" { // The RESTMapper discovers a new version of a known group only if it is named.
		mapping, err = r.Client.RESTMapper().RESTMapping(gk, labelled)
	}
	if err != nil {
		return schema.GroupVersionKind{}, fmt.Errorf("looking up the API resource for kind %s: %w", gk, err)
	}
	// Permission to create a ScheduledMachine in one namespace must not let a user create cluster-scoped
	// objects.
	if mapping.Scope.Name() != meta.RESTScopeNameNamespace {
		return schema.GroupVersionKind{}, fmt.Errorf("kind %s is cluster-scoped and cannot be created by a ScheduledMachine; use a namespaced kind", gk)
	}
	if client.IgnoreNotFound(crdErr) != nil {
		return schema.GroupVersionKind{}, crdErr
	}
	if labelled == "" {
		return mapping.GroupVersionKind, nil
	}

	r.shared().namespacedCRDs.Store(namespacedCRD{gk, crd.UID}, true)
	return gk.WithVersion(labelled), nil
}

// crdNames maps the kinds whose CRD has been found to its name, because computing a plural is slow.
var crdNames sync.Map

// CRDMetadata reads the metadata of a kind's CRD from the cache. The name of the returned object is set
// even on error, so that callers can use it in messages. The object shares memory with the cache, and must not be modified.
func (r Client) CRDMetadata(ctx context.Context, gk schema.GroupKind) (*metav1.PartialObjectMetadata, error) {
	crd := &metav1.PartialObjectMetadata{}
	crd.SetGroupVersionKind(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"})
	name, isKnown := crdNames.Load(gk)
	if !isKnown {
		name = contract.CalculateCRDName(gk.Group, gk.Kind)
	}

	crd.Name = name.(string)
	if err := r.Client.Get(ctx, client.ObjectKeyFromObject(crd), crd, client.UnsafeDisableDeepCopy); err != nil {
		return crd, fmt.Errorf("reading CustomResourceDefinition %s: %w", crd.Name, err)
	}
	if !isKnown {
		crdNames.Store(gk, name)
	}
	return crd, nil
}

// ContractVersion returns the API version that a CRD's labels list for the newest Cluster API contract.
// Cluster API uses the same version. The result is empty if the CRD has no contract label.
func ContractVersion(labels map[string]string) string {
	for _, contract := range []string{"v1beta2", "v1beta1"} {
		versions := labels[clusterv1.GroupVersion.Group+"/"+contract]
		if versions != "" {
			return slices.MaxFunc(strings.Split(versions, "_"), version.CompareKubeAwareVersionStrings)
		}
	}
	return ""
}

// Watcher starts a watch for each bootstrap and infrastructure kind on first use. Unlike Cluster
// API's ObjectTracker, it replaces the watch when a provider upgrade changes the API version.
type Watcher struct {
	// Start passes the events for objects like the given one to the controller.
	Start    func(client.Object) error
	versions sync.Map // versions maps each GroupKind to the GroupVersionKind being watched.
}

func (w *Watcher) watch(ctx context.Context, informers cache.Cache, o *metav1.PartialObjectMetadata) error {
	gvk := o.GroupVersionKind()
	before, known := w.versions.Swap(gvk.GroupKind(), gvk)
	if before == gvk {
		return nil
	}
	if known {
		old := &metav1.PartialObjectMetadata{}
		old.SetGroupVersionKind(before.(schema.GroupVersionKind))
		if err := informers.RemoveInformer(ctx, old); err != nil {
			return fmt.Errorf("stopping the watch for %s: %w", before, err)
		}
	}
	if err := w.Start(o.DeepCopy()); err != nil {
		w.versions.Delete(gvk.GroupKind())
		return fmt.Errorf("watching %s: %w", gvk, err)
	}

	ctrl.LoggerFrom(ctx).Info("Started watching a bootstrap or infrastructure kind", "kind", gvk.String())
	return nil
}
