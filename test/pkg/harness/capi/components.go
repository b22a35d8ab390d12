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

package capi

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"sync"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/kustomize/api/resource"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// components holds the CRDs and webhook configurations of a provider's kustomization. The harness does not install
// the other objects.
type components struct {
	crds       []*apiextensionsv1.CustomResourceDefinition
	mutating   []*admissionregistrationv1.MutatingWebhookConfiguration
	validating []*admissionregistrationv1.ValidatingWebhookConfiguration
}

// load returns a deep copy of the components, which the caller may modify.
func (p program) load() (*components, error) {
	rendered, err := p.components()
	if err != nil {
		return nil, err
	}
	c := &components{}
	for _, crd := range rendered.crds {
		c.crds = append(c.crds, crd.DeepCopy())
	}
	for _, configuration := range rendered.mutating {
		c.mutating = append(c.mutating, configuration.DeepCopy())
	}
	for _, configuration := range rendered.validating {
		c.validating = append(c.validating, configuration.DeepCopy())
	}
	return c, nil
}

// renderCore builds the core provider's kustomization once: it takes a second, and a suite may
// run several managers.
var renderCore = sync.OnceValues(func() (*components, error) { return render(release.Core) })

// moduleVariable is the environment variable for the directory of a Go module that requires another version of
// Cluster API. The CRDs and webhooks then come from that version. Put its managers in KUBEBUILDER_ASSETS.
const moduleVariable = "CLUSTER_API_MODULE"

// render builds the kustomization of a provider in the pinned Cluster API module.
func render(provider release.Provider) (*components, error) {
	pins, err := binaries.ModuleDir()
	if err != nil {
		return nil, err
	}
	module, err := provider.Find(context.Background(), cmp.Or(os.Getenv(moduleVariable), pins))
	if err != nil {
		return nil, err
	}
	resources, err := module.Render(provider)
	if err != nil {
		return nil, err
	}
	c := &components{}
	for _, found := range resources.Resources() {
		var err error
		switch found.GetKind() {
		case "CustomResourceDefinition":
			c.crds, err = appendObject(c.crds, found)
		case "MutatingWebhookConfiguration":
			c.mutating, err = appendObject(c.mutating, found)
		case "ValidatingWebhookConfiguration":
			c.validating, err = appendObject(c.validating, found)
		}
		if err != nil {
			return nil, fmt.Errorf("reading %s %s of Cluster API: %w", found.GetKind(), found.GetName(), err)
		}
	}
	if len(c.crds) == 0 || len(c.mutating) == 0 || len(c.validating) == 0 {
		return nil, fmt.Errorf("rendering Cluster API's kustomization in %s: CRDs or webhooks are missing", module.Dir)
	}
	return c, nil
}

func appendObject[T any](objects []*T, source *resource.Resource) ([]*T, error) {
	data, err := source.MarshalJSON()
	if err != nil {
		return nil, err
	}
	object := new(T)
	if err := json.Unmarshal(data, object); err != nil {
		return nil, err
	}
	return append(objects, object), nil
}

// pointTo makes all webhooks use a URL instead of a Service.
func (c *components) pointTo(base string, caBundle []byte) {
	for _, crd := range c.crds {
		if conversion := crd.Spec.Conversion; conversion != nil && conversion.Webhook != nil {
			path := ptr.Deref(conversion.Webhook.ClientConfig.Service.Path, "")
			conversion.Webhook.ClientConfig = &apiextensionsv1.WebhookClientConfig{URL: ptr.To(base + path), CABundle: caBundle}
		}
	}
	at := func(config admissionregistrationv1.WebhookClientConfig) admissionregistrationv1.WebhookClientConfig {
		path := ptr.Deref(config.Service.Path, "")
		return admissionregistrationv1.WebhookClientConfig{URL: ptr.To(base + path), CABundle: caBundle}
	}
	for _, configuration := range c.mutating {
		for i := range configuration.Webhooks {
			configuration.Webhooks[i].ClientConfig = at(configuration.Webhooks[i].ClientConfig)
		}
	}
	for _, configuration := range c.validating {
		for i := range configuration.Webhooks {
			configuration.Webhooks[i].ClientConfig = at(configuration.Webhooks[i].ClientConfig)
		}
	}
}

// lean removes descriptions and all versions except the storage version from each CRD. The API server caches every
// version, even unused ones, and calls the conversion webhook for each write.
func (c *components) lean() {
	for _, crd := range c.crds {
		crd.Spec.Conversion = nil
		crd.Spec.Versions = slices.DeleteFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return !v.Storage })
		removeDescriptions(crd.Spec.Versions[0].Schema.OpenAPIV3Schema)
	}
}

func removeDescriptions(schema *apiextensionsv1.JSONSchemaProps) {
	schema.Description = ""
	for name, property := range schema.Properties {
		removeDescriptions(&property)
		schema.Properties[name] = property
	}
	if schema.Items != nil {
		removeDescriptions(schema.Items.Schema)
	}
}

func newClient(cfg *rest.Config) (client.Client, error) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{admissionregistrationv1.AddToScheme, clusterv1.AddToScheme} {
		if err := add(scheme); err != nil {
			return nil, err
		}
	}
	cfg = rest.CopyConfig(cfg)
	// Suppress deprecation warnings, because the webhook check of the kubeadm bootstrap provider uses v1beta1 on
	// purpose.
	cfg.WarningHandler = rest.NoWarnings{}
	return client.New(cfg, client.Options{Scheme: scheme})
}

func (c *components) applyWebhooks(ctx context.Context, api client.Client) error {
	for _, configuration := range c.mutating {
		if err := api.Create(ctx, configuration); err != nil {
			return fmt.Errorf("installing %s: %w", configuration.Name, err)
		}
	}
	for _, configuration := range c.validating {
		if err := api.Create(ctx, configuration); err != nil {
			return fmt.Errorf("installing %s: %w", configuration.Name, err)
		}
	}
	return nil
}

// admitCluster creates a Cluster in dry-run mode to check that the webhooks respond.
func admitCluster(ctx context.Context, api client.Client) error {
	cluster := &clusterv1.Cluster{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: probe},
		Spec: clusterv1.ClusterSpec{InfrastructureRef: clusterv1.ContractVersionedObjectReference{
			APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "ProbeCluster", Name: probe,
		}},
	}
	if err := api.Create(ctx, cluster, client.DryRunAll); err != nil {
		return fmt.Errorf("dry run of a v1beta2 Cluster: %w", err)
	}
	return nil
}

// admit returns a check that creates an object with the given JSON spec in dry-run mode.
func admit(apiVersion, kind, spec string) func(context.Context, client.Client) error {
	return func(ctx context.Context, api client.Client) error {
		return api.Create(ctx, &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"namespace": metav1.NamespaceDefault, "name": probe}, "spec": json.RawMessage(spec),
		}}, client.DryRunAll)
	}
}

// probe is the name of the objects in dry-run requests.
const probe = "harness-probe"
