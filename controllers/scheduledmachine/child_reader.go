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
	"strings"
	"sync"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/version"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/contract"
	"sigs.k8s.io/cluster-api/util/predicates"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// find returns the object of that kind and the ScheduledMachine's name, or nil. Unless it is to be
// live, it also watches the kind from then on; and until the watch has delivered what is there it
// reads from the API server: where a kind may not be listed, that answers at once, and the cache
// never would. What is found has metadata alone: nothing else is read, and it would fill the cache.
func (r *Reconciler) getChild(ctx context.Context, gk schema.GroupKind, sm *v1alpha1.ScheduledMachine, live bool) (*unstructured.Unstructured, error) {
	gvk, err := r.servedVersion(ctx, gk)
	if err != nil {
		return nil, err
	}
	obj := &metav1.PartialObjectMetadata{}
	obj.SetGroupVersionKind(gvk)
	if !live {
		if err := r.childWatcher.watch(ctx, obj); err != nil {
			return nil, err
		}
		informer, err := r.Cache.GetInformer(ctx, obj.DeepCopy(), cache.BlockUntilSynced(false)) // It keeps it.
		if err != nil {
			return nil, fmt.Errorf("watching kind %s: %w", gk, err)
		}
		live = !informer.HasSynced()
	}
	switch err := r.reader(live).Get(ctx, client.ObjectKeyFromObject(sm), obj); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading %s %s: %w", obj.Kind, sm.Name, err)
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	return &unstructured.Unstructured{Object: content}, err
}

// reader reads from the API server where it is to be live, and else from the cache.
func (r *Reconciler) reader(live bool) client.Reader {
	if live {
		return r.APIReader
	}
	return r.Client
}

// served is the kind in the version that its provider's CRD names: the one that the API server
// prefers is known from when it was first asked, and may be served no longer.
func (r *Reconciler) servedVersion(ctx context.Context, gk schema.GroupKind) (schema.GroupVersionKind, error) {
	mapping, err := r.Client.RESTMapper().RESTMapping(gk)
	if err != nil {
		return schema.GroupVersionKind{}, fmt.Errorf("finding the API of kind %s: %w", gk, err)
	}
	// The right to create something in a namespace must not become one to create it
	// for the whole cluster.
	if mapping.Scope.Name() != meta.RESTScopeNameNamespace {
		return schema.GroupVersionKind{}, fmt.Errorf("kind %s is cluster-scoped and cannot be made for a ScheduledMachine; name a namespaced kind", gk)
	}
	crd, err := r.getCRDMetadata(ctx, gk)
	if client.IgnoreNotFound(err) != nil {
		return schema.GroupVersionKind{}, err
	}
	if labelled := contractVersion(crd.Labels); labelled != "" {
		return gk.WithVersion(labelled), nil
	}
	return mapping.GroupVersionKind, nil
}

// definition reads the metadata of a kind's CRD, through the cache. It has its name also where it is not there.
func (r *Reconciler) getCRDMetadata(ctx context.Context, gk schema.GroupKind) (*metav1.PartialObjectMetadata, error) {
	crd := &metav1.PartialObjectMetadata{}
	crd.SetGroupVersionKind(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"})
	crd.Name = contract.CalculateCRDName(gk.Group, gk.Kind)
	if err := r.Client.Get(ctx, client.ObjectKeyFromObject(crd), crd); err != nil {
		return crd, fmt.Errorf("reading CustomResourceDefinition %s: %w", crd.Name, err)
	}
	return crd, nil
}

// contractVersion is the version of a kind that its CRD's labels name for the newest contract,
// which is the one that Cluster API uses; empty where they name none.
func contractVersion(labels map[string]string) string {
	for _, contract := range []string{"v1beta2", "v1beta1"} {
		if versions := labels[clusterv1.GroupVersion.Group+"/"+contract]; versions != "" {
			return slices.MaxFunc(strings.Split(versions, "_"), version.CompareKubeAwareVersionStrings)
		}
	}
	return ""
}

// childWatch watches the kinds of children, each from when it is first needed. Unlike Cluster
// API's ObjectTracker it goes on in another version where an upgrade of the provider ends one.
type childWatcher struct {
	controller controller.Controller
	cache      cache.Cache
	scheme     *runtime.Scheme
	log        logr.Logger
	versions   sync.Map // the version of each kind
}

func (w *childWatcher) watch(ctx context.Context, o *metav1.PartialObjectMetadata) error {
	gvk := o.GroupVersionKind()
	before, known := w.versions.Swap(gvk.GroupKind(), gvk)
	if before == gvk {
		return nil
	}
	if known {
		old := &metav1.PartialObjectMetadata{}
		old.SetGroupVersionKind(before.(schema.GroupVersionKind))
		if err := w.cache.RemoveInformer(ctx, old); err != nil {
			return fmt.Errorf("watching %s no more: %w", before, err)
		}
	}
	err := w.controller.Watch(source.Kind(w.cache, client.Object(o.DeepCopy()), enqueueOwner(),
		predicates.ResourceIsChanged(w.scheme, w.log), predicates.ResourceNotPaused(w.scheme, w.log)))
	if err != nil {
		w.versions.Delete(gvk.GroupKind())
		return fmt.Errorf("watching %s: %w", gvk, err)
	}
	w.log.Info("Watching children", "kind", gvk.String())
	return nil
}
