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

package definitions

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Duplicate taints are not tested, because the schema cannot detect them. The admission policy for Clusters rejects them.
func TestNodeTaintsRejectsTheSameFieldsAsTheManager(t *testing.T) {
	g := NewWithT(t)
	validate := validatorOfNodeTaints(t)
	lists := [][]v1alpha1.NodeTaint{{}, longestTaints(taints.MaxTaints), longestTaints(taints.MaxTaints + 1)}
	for _, key := range keys() {
		lists = append(lists, []v1alpha1.NodeTaint{{Key: key, Effect: "NoSchedule"}})
	}
	for _, value := range names {
		lists = append(lists, []v1alpha1.NodeTaint{{Key: "a", Value: value, Effect: "NoSchedule"}})
	}
	for _, effect := range []v1alpha1.TaintEffect{"", "NoExecute", "PreferNoSchedule", "noschedule"} {
		lists = append(lists, []v1alpha1.NodeTaint{{Key: "a", Effect: effect}})
	}
	path := field.NewPath("value")
	for _, list := range lists {
		g.Expect(fieldsOf(validate(list, path))).To(Equal(fieldsOf(taints.Validate(list, path))), "%q", list)
	}
}

var names = []string{"", "a", "A.b_c-9", "-a", "a-", "a b", "a/b", "a\n", "ü", strings.Repeat("a", 63), strings.Repeat("a", 64)}

// keys returns valid, malformed and reserved taint keys.
func keys() []string {
	all := []string{v1alpha1.PendingTaint, v1alpha1.NoticeTaintPrefix + "1h", "kubernetes.io"}
	for _, prefix := range []string{
		"", "/", "example.com/", "Example.com/", "example..com/", strings.Repeat("a", 253) + "/", strings.Repeat("a", 254) + "/",
		"kubernetes.io/", "node-role.kubernetes.io/", "notkubernetes.io/", "kubernetes.io.example.com/", "k8s.io/", "a.k8s.io/",
		"cluster.x-k8s.io/", "node.cluster.x-k8s.io/", "5spot.finos.org/", "a.5spot.finos.org/", "aether.io/", "a.aether.io/",
	} {
		for _, name := range names {
			all = append(all, prefix+name)
		}
	}
	return all
}

// longestTaints returns the valid taints that cost the most to validate.
func longestTaints(count int) []v1alpha1.NodeTaint {
	list := make([]v1alpha1.NodeTaint, count)
	for i := range list {
		list[i] = v1alpha1.NodeTaint{Key: fmt.Sprintf("%0253d/%063d", i, i), Value: strings.Repeat("a", 63), Effect: "NoSchedule"}
	}
	return list
}

func fieldsOf(errs field.ErrorList) map[string]bool {
	fields := map[string]bool{}
	for _, err := range errs {
		fields[strings.Replace(err.Field, ".[", "[", 1)] = true // OpenAPI errors have a dot before an index.
	}
	return fields
}

// validatorOfNodeTaints returns a function that validates as Cluster API does: first the schema, then its CEL rules.
func validatorOfNodeTaints(t *testing.T) func([]v1alpha1.NodeTaint, *field.Path) field.ErrorList {
	t.Helper()
	g := NewWithT(t)
	convert := func(from, to any) {
		text, err := json.Marshal(from)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(json.Unmarshal(text, to)).To(Succeed())
	}
	external := &apiextensionsv1.JSONSchemaProps{}
	convert(NodeTaints().Schema.OpenAPIV3Schema, external)
	schema := &apiextensions.JSONSchemaProps{}
	g.Expect(apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(external, schema, nil)).To(Succeed())
	openAPI, _, err := validation.NewSchemaValidator(schema)
	g.Expect(err).NotTo(HaveOccurred())
	structural, err := structuralschema.NewStructural(schema)
	g.Expect(err).NotTo(HaveOccurred())
	rules := cel.NewValidator(structural, false, celconfig.PerCallLimit)
	return func(list []v1alpha1.NodeTaint, path *field.Path) field.ErrorList {
		var value any
		convert(list, &value)
		errs := validation.ValidateCustomResource(path, value, openAPI)
		if len(errs) == 0 {
			errs, _ = rules.Validate(t.Context(), path, structural, value, nil, celconfig.RuntimeCELCostBudget)
		}
		return errs
	}
}
