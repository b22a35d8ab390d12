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
	"fmt"
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// helmRelease is a release whose chart has a pool of the same name.
type helmRelease struct{ name, helm string }

func (r helmRelease) pool(replicas int32) *clusterv1.MachineDeployment {
	return environment.MachineDeployment(clusterName, r.name, templates, replicas)
}

func (r helmRelease) size(g Gomega) string {
	return expectations.PoolSize(ctx, env.Client, r.pool(0))(g)
}

// upgrade installs or upgrades the release with a chart that has the given objects.
func (r helmRelease) upgrade(objects ...client.Object) {
	GinkgoHelper()
	chart := GinkgoT().TempDir()
	Expect(os.WriteFile(filepath.Join(chart, "Chart.yaml"), []byte("{apiVersion: v2, name: pool, version: 1.0.0}"), 0o600)).To(Succeed())
	Expect(os.Mkdir(filepath.Join(chart, "templates"), 0o700)).To(Succeed())
	for _, o := range objects {
		kind := must(env.Client.GroupVersionKindFor(o))
		o.GetObjectKind().SetGroupVersionKind(kind)
		Expect(os.WriteFile(filepath.Join(chart, "templates", kind.Kind+".yaml"), must(yaml.Marshal(o)), 0o600)).To(Succeed())
	}
	follow(fmt.Sprintf("%q upgrade --install %s %q", r.helm, r.name, chart))
}

var _ = It("Helm resizes a pool after the uninstall, although its release had a ScheduledPool", expectations.Periodic, func() {
	steps := readUninstall()
	start(environment.Options{ControllerManager: true})
	install("bin/release")
	Expect(env.InstallTakeOverPolicy(ctx)).To(Succeed())
	probe := create(env.Client, environment.MachineDeployment(clusterName, "probe", templates, 0))
	Eventually(func() (bool, error) { return ownership.PolicyApplies(ctx, env.Client, pool.Of(probe)) }).Should(BeTrue())
	runManager(later)
	var releases []helmRelease
	for _, version := range binaries.HelmVersions {
		r := helmRelease{name: "helm" + version[:1], helm: must(binaries.EnsureHelm(ctx, GinkgoWriter, version))}
		r.upgrade(r.pool(1), environment.ScheduledPool(clusterName, r.name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = environment.NeverOpen()
			sp.Spec.Inside = nil
			sp.Spec.TakeOver = true
		}))
		Eventually(r.size).Should(Equal("0"))
		releases = append(releases, r)
	}

	By("following the printed steps")
	output := outputOf(steps.uninstall + " --yes")
	GinkgoWriter.Print(output)
	Expect(output).To(ContainSubstring("Field manager helm: ScheduledPool"))
	for _, r := range releases {
		Expect(output).To(MatchRegexp("(?s)Finish in this order.*Helm release default/%s:.*helm upgrade.*kubectl delete -f", r.name))
		r.upgrade(r.pool(1))
	}
	stopManager()
	follow(steps.removeByKubectl, steps.cleanUp)
	for _, crd := range config.CRDs() {
		Expect(expectations.Gone(ctx, env.Client, crd)(Default)).To(BeTrue(), crd.Name)
	}

	By("resizing the pools")
	run("rm -rf discovery http") // Helm would still find the deleted kinds in these caches.
	for _, r := range releases {
		Expect(r.size(Default)).To(Equal("1"))
		r.upgrade(r.pool(2))
		Expect(r.size(Default)).To(Equal("2"))
	}
})
