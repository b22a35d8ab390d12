//go:build integration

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

package kubectl_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("pause holds a pool that has only the ClusterClass variable, while its topology changes", func() {
	const opened = `{windows: [{days: [mon-sun], start: "00:00", end: "00:00"}], replicas: {inside: 1, outside: 0}}`
	const closed = `{exceptions: [{from: "2000-01-01", active: true}], replicas: {inside: 1, outside: 0}}`
	held, err := env.RegisterTopology(ctx, "held", "class", workload.Config(),
		environment.Workers("variable", 0, expectations.WithoutReplicas, expectations.Override(variables.Schedule, opened)))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, held) })
	var md *clusterv1.MachineDeployment
	Eventually(func(g Gomega) { md = expectations.MachineDeployment(ctx, env.Client, held, "variable")(g) }).Should(Succeed())
	Eventually(expectations.Condition(ctx, env.Client, md, pool.ReplicasScheduledCondition)).Should(Equal("True/InWindow"))
	size := expectations.PoolSize(ctx, env.Client, md)
	Eventually(size).Should(Equal("1"))

	Expect(mustKubectl("5spot", "pause", "cluster/held")).To(HavePrefix("md/" + md.Name + ": paused\n"))
	expectations.EditTopology(ctx, env.Client, held, expectations.Pool("variable", expectations.Override(variables.Schedule, closed),
		func(entry *clusterv1.MachineDeploymentTopology) {
			entry.Metadata.Labels = map[string]string{"revision": "2"}
		}))
	Eventually(expectations.Get(ctx, env.Client, md)).Should(HaveField("Labels", HaveKey("revision")))
	Consistently(size).Should(Equal("1"))
	Expect(mustKubectl("5spot", "status", "cluster/held")).To(ContainSubstring("Paused by "))

	Expect(mustKubectl("5spot", "unpause", "cluster/held")).To(ContainSubstring("changes from 1 to 0"))
	Eventually(size).Should(Equal("0"))
})
