//go:build periodic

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

package templates_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const (
	ours  = "../../../templates"
	hosts = "../../pkg/infrastructure/templates"
)

// files returns the cluster templates and ClusterClasses in a directory.
func files(folder string) []string {
	found, err := filepath.Glob(filepath.Join(folder, "cluster*.yaml"))
	if err != nil || len(found) == 0 {
		panic(fmt.Sprintf("no templates in %s: %v", folder, err))
	}
	return found
}

var _ = Describe("A template is accepted by the API server", func() {
	for _, template := range append(files(ours), files(hosts)...) {
		It(strings.TrimPrefix(template, "../../"), func() {
			namespace := newNamespace()
			optional, required := settings(template)
			all := generate(template, namespace, required, optional)
			text, err := json.Marshal(all)
			Expect(err).NotTo(HaveOccurred())
			for name, value := range optional {
				Expect(string(text)).To(ContainSubstring(value), name)
			}
			ensureClasses(template, all)

			for _, objects := range [][]unstructured.Unstructured{generate(template, namespace, required), all} {
				api, warned := expectations.ClientWithWarnings(env.Management.Config())
				for i := range objects {
					object := &objects[i]
					Expect(api.Create(ctx, object, client.DryRunAll, client.FieldValidation(metav1.FieldValidationStrict))).
						To(Succeed(), "%s %s", object.GetKind(), object.GetName())
				}
				Expect(*warned).To(BeEmpty())
			}
		})
	}
})

// The flavour must extend the default template, because a copy would drift from it.
var _ = It("The scheduled flavour adds a ScheduledMachine, and changes nothing else", func() {
	plain := generate(filepath.Join(ours, "cluster-template.yaml"), "default")
	scheduled := generate(filepath.Join(ours, "cluster-template-scheduled.yaml"), "default")
	Expect(scheduled[:len(scheduled)-1]).To(ConsistOf(plain))
	Expect(scheduled[len(scheduled)-1].GetKind()).To(Equal("ScheduledMachine"))
})

var _ = It("The documented ScheduledMachines reference templates and pools that the cluster template creates", func() {
	made := map[string]bool{}
	for _, object := range generate(filepath.Join(ours, "cluster-template.yaml"), "default") {
		made[object.GetKind()+" "+strings.Replace(object.GetName(), "mine", "my-cluster", 1)] = true
	}
	all, err := doctest.All()
	Expect(err).NotTo(HaveOccurred())
	tried := 0
	for _, page := range all {
		for name, text := range page.Manifests {
			sm := &v1alpha1.ScheduledMachine{}
			if yaml.Unmarshal([]byte(text), sm) != nil || sm.Kind != "ScheduledMachine" || sm.Spec.ClusterName != "my-cluster" {
				continue
			}
			tried++
			pool := sm.Spec.TemplatesFrom
			Expect(pool == nil || made["MachineDeployment "+pool.MachineDeployment]).To(BeTrue(), "%s: %s: %v", page.Name, name, pool)
			for _, ref := range []*v1alpha1.TemplateReference{sm.Spec.BootstrapRef, sm.Spec.InfrastructureRef} {
				Expect(ref == nil || made[ref.Kind+" "+ref.Name]).To(BeTrue(), "%s: %s: %v", page.Name, name, ref)
			}
		}
	}
	Expect(tried).To(BeNumerically(">", 3))
})

var _ = It("The shipped ClusterClasses declare the same variables as the tested ClusterClass", func() {
	class, err := os.ReadFile(filepath.Join(hosts, "clusterclass-nodetaints.yaml"))
	Expect(err).NotTo(HaveOccurred())
	_, declaration, found := strings.Cut(string(class), "\n  variables:\n")
	Expect(found).To(BeTrue())
	declaration, _, _ = strings.Cut(declaration, "---\n")
	for _, file := range []string{ours + "/clusterclass-nodetaints.yaml", ours + "/clusterclass-nodetaints-aws.yaml"} {
		Expect(os.ReadFile(file)).To(ContainSubstring("\n  variables:\n"+declaration), file)
	}
})

var count atomic.Int64

func newNamespace() string {
	GinkgoHelper()
	name := fmt.Sprintf("spec-%d", count.Add(1))
	Expect(env.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})).To(Succeed())
	return name
}

// ensureClasses creates the ClusterClasses that Clusters refer to, from the files with their names. It waits until Cluster API knows
// their variables, because a Cluster is not validated before then.
func ensureClasses(template string, objects []unstructured.Unstructured) {
	GinkgoHelper()
	for i := range objects {
		name, found, err := unstructured.NestedString(objects[i].Object, "spec", "topology", "classRef", "name")
		Expect(err).NotTo(HaveOccurred())
		if !found {
			continue
		}
		namespace := objects[i].GetNamespace()
		for _, object := range generate(filepath.Join(filepath.Dir(template), "clusterclass-"+name+".yaml"), namespace) {
			Expect(env.Client.Create(ctx, &object)).To(Succeed())
		}
		Eventually(func(g Gomega) {
			class := &clusterv1.ClusterClass{}
			g.Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, class)).To(Succeed())
			ready := conditions.Get(class, clusterv1.ClusterClassVariablesReadyCondition)
			g.Expect(ready).NotTo(BeNil())
			g.Expect(ready.Status).To(Equal(metav1.ConditionTrue), ready.Message)
		}).Should(Succeed())
	}
}
