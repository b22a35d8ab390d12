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

package shutdown

import (
	"context"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"
)

// withDrainRules returns a management cluster that lists the given MachineDrainRules, which are written in YAML.
func withDrainRules(rules ...string) client.Reader {
	return fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			items := make([]clusterv1.MachineDrainRule, len(rules))
			for i, rule := range rules {
				if err := yaml.UnmarshalStrict([]byte(rule), &items[i]); err != nil {
					return err
				}
			}
			list.(*clusterv1.MachineDrainRuleList).Items = items
			return nil
		},
	}).Build()
}

func TestBlockingPodsFollowsMachineDrainRules(t *testing.T) {
	object := func(namespace, name, key, value string) metav1.PartialObjectMetadata {
		return metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: map[string]string{key: value}}}
	}
	workload := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			metadata := list.(*metav1.PartialObjectMetadataList)
			metadata.Items = map[string][]metav1.PartialObjectMetadata{
				"NamespaceList": {object("", "system", "tier", "system")},
				"PodList":       {object("system", "storage", "app", "storage"), object("system", "backup", clusterv1.PodDrainLabel, "wait-completed")},
			}[metadata.Kind]
			return nil
		},
	}).Build()
	skip := func(selectors string) []string {
		return []string{"{metadata: {name: m}, spec: {drain: {behavior: Skip}, " + selectors + "}}"}
	}
	for name, row := range map[string]struct {
		rules   []string
		skipped bool
	}{
		"no rules":                 {nil, false},
		"the rules cannot be read": {[]string{"invalid"}, false},
		"all Pods":                 {skip(""), true},
		"the Pod's label":          {skip("pods: [{selector: {matchLabels: {app: web}}}, {selector: {matchLabels: {app: storage}}}]"), true},
		"another label":            {skip("pods: [{selector: {matchLabels: {app: web}}}]"), false},
		"the Pod's Namespace":      {skip("pods: [{namespaceSelector: {matchLabels: {tier: system}}}]"), true},
		"another Namespace":        {skip("pods: [{namespaceSelector: {matchLabels: {tier: apps}}}]"), false},
		"this Machine and Cluster": {skip("machines: [{selector: {matchLabels: {pool: a}}, clusterSelector: {matchLabels: {env: dev}}}]"), true},
		"another Machine":          {skip("machines: [{selector: {matchLabels: {pool: b}}}]"), false},
		"another Cluster":          {skip("machines: [{clusterSelector: {matchLabels: {env: prod}}}]"), false},
		"an earlier rule drains":   {append(skip(""), "{metadata: {name: a}, spec: {drain: {behavior: Drain}}}"), false},
		"a later rule drains":      {append(skip(""), "{metadata: {name: z}, spec: {drain: {behavior: Drain}}}"), true},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNode(workload, row.rules...)
			n.Machine.Labels, n.Cluster.Labels = map[string]string{"pool": "a"}, map[string]string{"env": "dev"}
			want := []string{"system/backup"}
			if !row.skipped {
				want = append(want, "system/storage")
			}
			NewWithT(t).Expect(n.blockingPodsOn(t.Context(), noon, n.Machine.Status.NodeRef.Name)).To(ConsistOf(want))
		})
	}
}
