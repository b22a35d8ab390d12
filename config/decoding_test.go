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

package config_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"k8s.io/kube-openapi/pkg/validation/strfmt"
	"k8s.io/kube-openapi/pkg/validation/validate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
)

// edgeValues holds JSON values that some Go type of a field cannot decode.
var edgeValues = strings.Fields(`
	true {} [] ["x"] "" "x" -1 256 0.5 3.0000000000000004 2147483648 -2147483649 9999999999 9223372036854775808 1e30
	"2027-01-01" "2027-01-01T10:00:00" "2027-01-01t10:00:00Z" "2027-01-01T10:00:00z" "2027-01-01T10:00:00x5Z" "2027-01-01T10:00:00ZT"
	"2027-01-01T10:00:00+25:00" "2027-01-01T10:00:00+01:61" "2027-02-30T10:00:00Z" "2027-01-01T24:00:00Z" "2027-01-01T23:59:60Z"
	"1d" "5" "1.h" "9999999999h" "99999h99999h99999h99999h99999h"
	"1e1.5" "1e.5" "1e99999999999999999999" "1KiB" "."
`)

// customTypes holds the Go types with their own decoding that edgeValues covers. The API server itself decodes ObjectMeta.
var customTypes = map[reflect.Type]bool{
	reflect.TypeFor[metav1.ObjectMeta]():    true,
	reflect.TypeFor[metav1.Time]():          true,
	reflect.TypeFor[metav1.Duration]():      true,
	reflect.TypeFor[resource.Quantity]():    true,
	reflect.TypeFor[intstr.IntOrString]():   true,
	reflect.TypeFor[runtime.RawExtension](): true,
}

// leaf is a field of a CRD that Go decodes as a whole.
type leaf struct {
	path   string
	schema structuralschema.Structural
	goType reflect.Type
}

func leavesOfCRDs(g Gomega) (leaves []leaf) {
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	for _, crd := range config.CRDs() {
		props := &apiextensions.JSONSchemaProps{}
		g.Expect(apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(crd.Spec.Versions[0].Schema.OpenAPIV3Schema, props, nil)).To(Succeed())
		schema, err := structuralschema.NewStructural(props)
		g.Expect(err).NotTo(HaveOccurred())
		kind := crd.Spec.Names.Kind
		leaves = append(leaves, leavesOf(g, kind, *schema, scheme.KnownTypes(v1alpha1.GroupVersion)[kind])...)
	}
	return leaves
}

func leavesOf(g Gomega, path string, schema structuralschema.Structural, goType reflect.Type) (leaves []leaf) {
	if goType.Kind() == reflect.Pointer {
		goType = goType.Elem()
	}
	if customTypes[goType] {
		return []leaf{{path, schema, goType}}
	}
	decodesItself := reflect.PointerTo(goType).Implements(reflect.TypeFor[json.Unmarshaler]())
	g.Expect(decodesItself).To(BeFalse(), "%s: add %s to customTypes, and values that it rejects to edgeValues", path, goType)

	switch goType.Kind() {
	case reflect.Slice:
		g.Expect(schema.Items).NotTo(BeNil(), "%s is no array", path)
		return leavesOf(g, path+"[]", *schema.Items, goType.Elem())
	case reflect.Map:
		return leavesOf(g, path+"[]", *schema.AdditionalProperties.Structural, goType.Elem())
	case reflect.Struct:
		for field := range goType.Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if name == "" {
				leaves = append(leaves, leavesOf(g, path, schema, field.Type)...)
				continue
			}
			g.Expect(schema.Properties).To(HaveKey(name), path)
			leaves = append(leaves, leavesOf(g, path+"."+name, schema.Properties[name], field.Type)...)
		}
		return leaves
	}
	return []leaf{{path, schema, goType}}
}

// accepts validates a JSON value like an API server before Kubernetes 1.36, which ignores the formats of numbers.
func (l leaf) accepts(t *testing.T, text string) bool {
	var value any
	NewWithT(t).Expect(utiljson.Unmarshal([]byte(text), &value)).To(Succeed())
	schema := l.schema.ToKubeOpenAPI()
	if l.schema.Type != "string" {
		schema.Format = ""
	}
	if l.schema.XIntOrString {
		schema.Type = spec.StringOrArray{"integer", "string"}
	}
	if !validate.NewSchemaValidator(schema, nil, "", strfmt.Default).Validate(value).IsValid() {
		return false
	}
	errs, _ := cel.NewValidator(&l.schema, false, celconfig.PerCallLimit).Validate(t.Context(), nil, &l.schema, value, nil, celconfig.RuntimeCELCostBudget)
	return len(errs) == 0
}

func (l leaf) decode(text string) error {
	return utiljson.Unmarshal([]byte(text), reflect.New(l.goType).Interface())
}

// One such value would keep the manager from listing the objects of its kind.
func TestCRDsAcceptNoValueThatGoCannotDecode(t *testing.T) {
	leaves := leavesOfCRDs(NewWithT(t))
	NewWithT(t).Expect(leaves).To(ContainElement(WithTransform(func(l leaf) string { return l.path }, Equal("ScheduledPool.spec.inside.max"))))
	for _, l := range leaves {
		for _, value := range edgeValues {
			err := l.decode(value)
			if err != nil && l.accepts(t, value) {
				t.Errorf("%s accepts %s: %v", l.path, value, err)
			}
		}
	}
}

func TestCRDsAcceptTheLimitsOfTheirGoTypes(t *testing.T) {
	g := NewWithT(t)
	leaves := map[string]leaf{}
	for _, l := range leavesOfCRDs(g) {
		leaves[l.path] = l
	}
	for path, values := range map[string][]string{
		"ScheduledPool.spec.inside.max":             {`0`, `2147483647`},
		"ScheduleOverride.spec.until":               {`"2027-01-01T10:00:00Z"`, `"2027-01-01T10:00:00.123456789-09:30"`, `"2027-01-01T10:00:00+24:00"`},
		"AetherAddon.spec.agent.resources.limits[]": {`2`, `"1.5Gi"`, `"100m"`, `"1E"`, `"129e6"`, `"1e-3"`},
	} {
		for _, value := range values {
			g.Expect(leaves[path].accepts(t, value)).To(BeTrue(), "%s: %s", path, value)
			g.Expect(leaves[path].decode(value)).To(Succeed())
		}
	}
	g.Expect(leaves["AetherAddon.spec.agent.resources.limits[]"].accepts(t, `"1e-2147483647"`)).To(BeFalse(), "decoding it does not end")
}
