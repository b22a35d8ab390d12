//go:build extended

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

package operations_test

import (
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// providerKinds returns the kinds of this provider among the CRDs.
func providerKinds(all []*apiextensionsv1.CustomResourceDefinition) (kinds []string) {
	for _, crd := range all {
		if crd.Spec.Group == v1alpha1.GroupVersion.Group {
			kinds = append(kinds, crd.Spec.Names.Kind)
		}
	}
	return kinds
}

var _ = It("A rollback to the latest release leaves no kind that its manager ignores", func(ctx SpecContext) {
	sources := filepath.Join(GinkgoT().TempDir(), "sources")
	Expect(released.Unpack(ctx, released.Latest, sources)).To(Succeed())
	known := must(crds.ReadFiles(filepath.Join(sources, "config", "crd", "bases")))
	Expect(providerKinds(config.CRDs())).To(ConsistOf(providerKinds(known)))
})

var _ = It("A restore brings back the fields that a rollback erased", expectations.Periodic, func() {
	start(environment.Options{})
	sm := environment.ScheduledMachine(clusterName, "workstation")
	sm.Spec.TemplatesFrom = &v1alpha1.PoolReference{MachineDeployment: "office"}
	sm.Spec.NodeVolumeDetachTimeout = "10m" // Otherwise, the earlier CRD would store its default.
	original := expectations.Create(ctx, env.Client, sm).DeepCopy().Spec
	run(scripts("operations/backup.md", "Export manifests with kubectl")[0])

	// The CRDs of the latest release can have every field, so use those of a release without templatesFrom.
	sources := filepath.Join(dir, "earlier")
	Expect(released.Unpack(ctx, "v0.1.7", sources)).To(Succeed())
	Expect(crds.InstallFiles(ctx, env.Management.Config(), filepath.Join(sources, "config", "crd", "bases"))).To(Succeed())
	read := expectations.Get(ctx, env.Client, sm)
	Eventually(read).Should(HaveField("Spec.TemplatesFrom", BeNil()))
	run("kubectl label scheduledmachine workstation written=true") // Any write stores the pruned object.

	Expect(crds.Install(ctx, env.Management.Config(), config.CRDs()...)).To(Succeed())
	Eventually(func() error {
		probe := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: "probe"}, Spec: *original.DeepCopy()}
		return env.Client.Create(ctx, probe, client.DryRunAll, client.FieldValidation(metav1.FieldValidationStrict))
	}).Should(Succeed(), "the API server uses the new schema")
	Expect(read(Default).Spec).NotTo(Equal(original))
	run(strings.Join(scripts("operations/backup.md", "Restore"), "\n"))
	Expect(read(Default).Spec).To(Equal(original))
})
