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

package manifest

import (
	"context"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/kube-openapi/pkg/validation/spec"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
)

// crdSchema is the compiled schema of one CRD.
type crdSchema struct {
	structural *structuralschema.Structural
	openAPI    *spec.Schema
	rules      *cel.Validator
}

// crdSchemas returns the schemas of the CRDs that are embedded in the binary, by kind. Each schema is compiled once,
// when it is first used.
var crdSchemas = sync.OnceValue(func() map[string]func() crdSchema {
	schemas := map[string]func() crdSchema{}
	for _, crd := range config.CRDs() {
		for _, version := range crd.Spec.Versions {
			if version.Name == v1alpha1.GroupVersion.Version {
				schemas[crd.Spec.Names.Kind] = sync.OnceValue(func() crdSchema { return compileSchema(version.Schema.OpenAPIV3Schema) })
			}
		}
	}
	return schemas
})

func compileSchema(versioned *apiextensionsv1.JSONSchemaProps) crdSchema {
	props := &apiextensions.JSONSchemaProps{}
	utilruntime.Must(apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(versioned, props, nil))
	structural, err := structuralschema.NewStructural(props)
	utilruntime.Must(err) // The CRDs are generated and embedded.
	return crdSchema{structural: structural, openAPI: structural.ToKubeOpenAPI(), rules: cel.NewValidator(structural, true, celconfig.PerCallLimit)}
}

// validateRules evaluates the CEL rules of the CRD as the API server does when the object is created.
func (s crdSchema) validateRules(object *unstructured.Unstructured) field.ErrorList {
	content := object.DeepCopy().Object
	delete(content, "status")
	defaulting.PruneNonNullableNullsWithoutDefaults(content, s.structural)
	defaulting.Default(content, s.structural)
	errs, _ := s.rules.Validate(context.Background(), nil, s.structural, content, nil, celconfig.RuntimeCELCostBudget)
	return errs
}
