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

// Package config holds the kustomize sources of the components manifest that clusterctl installs. It embeds
// the CRDs and admission policies, so that tests and tools use the same objects, with the same names, as a
// real installation.
package config

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"io/fs"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// Namespace is the namespace in which config/default installs the provider.
	Namespace = "caap5spot-system"
	// NamePrefix is the prefix that config/default adds to object names.
	NamePrefix = "caap5spot-"
	// ProviderName is the value of the label cluster.x-k8s.io/provider on every object.
	ProviderName = "addon-5spot"
)

//go:embed crd/bases/*.yaml admission/authorization.yaml admission/bookings.yaml admission/deletion.yaml admission/nodegates.yaml admission/outdated.yaml admission/overrides.yaml admission/pool_state.yaml admission/pools.yaml admission/reclaim.yaml admission/removals.yaml admission/schedules.yaml admission/sizes.yaml admission/validation.yaml admission/variables.yaml
var sources embed.FS

// CRDs returns the provider's CustomResourceDefinitions as config/default renders them. Each call returns new
// objects.
func CRDs() []*apiextensionsv1.CustomResourceDefinition {
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, object := range decodeEmbedded("crd/bases/*.yaml") {
		crds = append(crds, object.(*apiextensionsv1.CustomResourceDefinition))
	}
	return crds
}

// AdmissionPolicy returns the provider's ValidatingAdmissionPolicies and their bindings as config/default
// renders them. Each call returns new objects. An API server starts enforcing them shortly after they are
// created.
func AdmissionPolicy() []client.Object {
	objects := decodeEmbedded("admission/*.yaml")
	for _, object := range objects {
		object.SetName(NamePrefix + object.GetName())
		if binding, ok := object.(*admissionregistrationv1.ValidatingAdmissionPolicyBinding); ok {
			binding.Spec.PolicyName = NamePrefix + binding.Spec.PolicyName
		}
	}
	return objects
}

// decodeEmbedded decodes the embedded files that match the pattern and adds the provider label to each
// object. The files are compiled in and covered by tests, so an error is a bug and causes a panic.
func decodeEmbedded(pattern string) (objects []client.Object) {
	scheme := runtime.NewScheme()
	utilruntime.Must(errors.Join(admissionregistrationv1.AddToScheme(scheme), apiextensionsv1.AddToScheme(scheme)))
	decoder := serializer.NewCodecFactory(scheme, serializer.EnableStrict).UniversalDeserializer()
	names, err := fs.Glob(sources, pattern)
	utilruntime.Must(err)
	for _, name := range names {
		data, err := sources.ReadFile(name)
		utilruntime.Must(err)
		for document := range bytes.SplitSeq(data, []byte("\n---\n")) {
			decoded, _, err := decoder.Decode(document, nil, nil)
			if err != nil {
				panic(fmt.Errorf("config/%s: %w", name, err))
			}
			object := decoded.(client.Object)
			object.SetLabels(labels.Merge(object.GetLabels(), labels.Set{clusterv1.ProviderNameLabel: ProviderName}))
			objects = append(objects, object)
		}
	}
	return objects
}
