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

// Package issuer replaces cert-manager, whose binaries are not available as Go modules, in test management
// clusters. It implements only what Cluster API providers need: it creates a Secret for each Certificate, and
// injects the CA into objects with the cert-manager.io/inject-ca-from annotation.
package issuer

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
)

// injectFrom is the annotation that requests injection of a Certificate's CA.
const injectFrom = "cert-manager.io/inject-ca-from"

var group = schema.GroupVersion{Group: "cert-manager.io", Version: "v1"}

// Start installs the Issuer and Certificate CRDs, and runs the controllers until stop is called or ctx is done.
// It signs with the cluster's CA, which the API server trusts even if it misses an injection.
func Start(ctx context.Context, cluster *controlplane.ControlPlane) (stop func() error, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("starting the certificate issuer: %w", err)
		}
	}()
	cfg := cluster.Config()
	if err := crds.Install(ctx, cfg, kind("Issuer"), kind("Certificate")); err != nil {
		return nil, err
	}
	ca, err := pki.LoadCA(cluster.Authority())
	if err != nil {
		return nil, err
	}
	scheme := runtime.NewScheme()
	if err := errors.Join(corev1.AddToScheme(scheme), apiextensionsv1.AddToScheme(scheme), admissionregistrationv1.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	mgr, err := manager.New(cfg, manager.Options{
		Scheme: scheme, Metrics: metricsserver.Options{BindAddress: "0"},
		// Controller names repeat if one process runs several clusters.
		Controller: config.Controller{SkipNameValidation: ptr.To(true)},
	})
	if err != nil {
		return nil, err
	}
	certificate := &unstructured.Unstructured{}
	certificate.SetGroupVersionKind(group.WithKind("Certificate"))
	if err := ctrl.NewControllerManagedBy(mgr).Named("certificates").For(certificate).
		Complete(issue(mgr.GetClient(), ca)); err != nil {
		return nil, err
	}
	for name, wants := range map[string]client.Object{
		"mutating-webhooks":   &admissionregistrationv1.MutatingWebhookConfiguration{},
		"validating-webhooks": &admissionregistrationv1.ValidatingWebhookConfiguration{},
		"conversion-webhooks": &apiextensionsv1.CustomResourceDefinition{},
	} {
		if err := ctrl.NewControllerManagedBy(mgr).Named(name).For(wants).
			Complete(inject(mgr.GetClient(), wants, ca.Cert)); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	return func() error {
		cancel()
		return <-ended
	}, nil
}

// kind returns a CRD for a cert-manager kind that accepts any fields.
func kind(name string) *apiextensionsv1.CustomResourceDefinition {
	singular := strings.ToLower(name)
	return &apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: singular + "s." + group.Group},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: group.Group,
			Scope: apiextensionsv1.NamespaceScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: name, ListKind: name + "List", Singular: singular, Plural: singular + "s"},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: group.Version, Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{
					Type: "object", XPreserveUnknownFields: ptr.To(true),
				}},
			}},
		},
	}
}

// issue returns a reconciler that creates the Secret of a Certificate.
func issue(c client.Client, ca *pki.CA) reconcile.Func {
	return func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
		certificate := &unstructured.Unstructured{}
		certificate.SetGroupVersionKind(group.WithKind("Certificate"))
		if err := c.Get(ctx, request.NamespacedName, certificate); err != nil {
			return reconcile.Result{}, client.IgnoreNotFound(err)
		}
		names, _, err := unstructured.NestedStringSlice(certificate.Object, "spec", "dnsNames")
		if err != nil {
			return reconcile.Result{}, err
		}
		secret, _, err := unstructured.NestedString(certificate.Object, "spec", "secretName")
		if err != nil {
			return reconcile.Result{}, err
		}
		pair, err := ca.Serving(names...)
		if err != nil {
			return reconcile.Result{}, err
		}
		err = c.Create(ctx, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: request.Namespace, Name: secret},
			Type:       corev1.SecretTypeTLS,
			Data:       map[string][]byte{corev1.TLSCertKey: pair.Cert, corev1.TLSPrivateKeyKey: pair.Key, "ca.crt": ca.Cert},
		})
		if apierrors.IsAlreadyExists(err) || apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
			return reconcile.Result{}, nil
		}
		return reconcile.Result{}, err
	}
}

// inject returns a reconciler that sets the CA bundle in annotated objects of one kind.
func inject(c client.Client, kind client.Object, caCert []byte) reconcile.Func {
	return func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
		object := kind.DeepCopyObject().(client.Object)
		if err := c.Get(ctx, request.NamespacedName, object); err != nil {
			return reconcile.Result{}, client.IgnoreNotFound(err)
		}
		if object.GetAnnotations()[injectFrom] == "" {
			return reconcile.Result{}, nil
		}
		before := object.DeepCopyObject().(client.Object)
		var changed bool
		for _, bundle := range caBundles(object) {
			if !bytes.Equal(*bundle, caCert) {
				*bundle, changed = caCert, true
			}
		}
		if !changed {
			return reconcile.Result{}, nil
		}
		err := c.Patch(ctx, object, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
		if apierrors.IsConflict(err) {
			// The cache is stale. Its next update triggers another reconcile.
			return reconcile.Result{}, nil
		}
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
}

// caBundles returns pointers to an object's caBundle fields.
func caBundles(object client.Object) []*[]byte {
	var all []*[]byte
	switch o := object.(type) {
	case *admissionregistrationv1.MutatingWebhookConfiguration:
		for i := range o.Webhooks {
			all = append(all, &o.Webhooks[i].ClientConfig.CABundle)
		}
	case *admissionregistrationv1.ValidatingWebhookConfiguration:
		for i := range o.Webhooks {
			all = append(all, &o.Webhooks[i].ClientConfig.CABundle)
		}
	case *apiextensionsv1.CustomResourceDefinition:
		if conversion := o.Spec.Conversion; conversion != nil && conversion.Webhook != nil && conversion.Webhook.ClientConfig != nil {
			all = append(all, &conversion.Webhook.ClientConfig.CABundle)
		}
	}
	return all
}
