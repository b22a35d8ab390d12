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

package embedding_test

import (
	"os"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

func startProgram(name, version string) {
	GinkgoHelper()
	installCRDs(version)
	self, err := os.Executable()
	Expect(err).NotTo(HaveOccurred())
	untilSpecEnds(env.StartManagerBinary(ctx, self, grant(name, version), "--program="+name))
}

// expectVariableToScale creates a Cluster whose schedule variable raises a pool from the default of one replica.
func expectVariableToScale(name string) {
	GinkgoHelper()
	cluster, err := env.RegisterTopology(ctx, name, className, workload.Config(), environment.Workers("spot", 0, expectations.WithoutReplicas,
		expectations.Override(variables.Schedule, `{daysOfWeek: [mon-sun], hoursOfDay: ["0-23"], replicas: {inside: 2, outside: 0}}`)))
	Expect(err).NotTo(HaveOccurred())
	Eventually(expectations.MachineDeployment(ctx, env.Client, cluster, "spot")).Should(HaveField("Spec.Replicas", HaveValue(BeEquivalentTo(2))))
}

func entryForEachRelease() (entries []TableEntry) {
	versions, err := released.Versions()
	if err != nil {
		panic(err) // Ginkgo is still building the tree of specs, and reports this panic.
	}
	for _, version := range versions {
		entries = append(entries, Entry(version, version))
	}
	return entries
}

var _ = Describe("A program with the CRDs and RBAC of its release", func() {
	DescribeTable("creates, taints and deletes a Machine", func(version string) {
		Expect(programs).To(HaveKey(version))
		startProgram(version, version)
		sm := expectTaintedMachine("of-" + strings.ReplaceAll(version, ".", "-"))
		expectations.ExpectNoWrites(2*time.Second, func() []controlplane.AuditEvent {
			return expectations.Writes(env.Management, expectations.User(version), "scheduledmachines", client.ObjectKeyFromObject(sm))
		})
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
		expectations.Delete(ctx, env.Client, sm)
	},
		entryForEachRelease(),
	)

	It("runs single reconcilers", func() {
		startProgram("v0.1.0-single", "v0.1.0")
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(clusterName, "single"))
		Eventually(expectations.ChildKinds(ctx, env.Client, sm)).Should(ContainElement("Machine"))
		expectVariableToScale("single")
	})

	It("runs a single reconciler with Cluster API's ClusterCache", func() {
		const conditionType = "example.com/DriverReady"
		startProgram("v0.1.5-single", "v0.1.5")
		// The Clusters of other specs have the same API server, so the gate must not select them.
		expectations.Edit(ctx, env.Client, workload.Cluster, func(c *clusterv1.Cluster) { metav1.SetMetaDataLabel(&c.ObjectMeta, "gated", "true") })
		nodeGate := expectations.Create(ctx, env.Client, environment.ConditionGate("driver", conditionType), func(g *v1alpha1.NodeGate) {
			g.Spec.ClusterSelector.MatchLabels = map[string]string{"gated": "true"}
		})
		Eventually(expectations.Get(ctx, env.Client, nodeGate)).Should(HaveField("Annotations", HaveKey(v1alpha1.NodeGateClustersAnnotation)))

		node := expectations.Node(ctx, workload.Client)
		taints := expectations.NodeTaints(ctx, workload.Client, node.Name)
		Eventually(taints).Should(ConsistOf(HavePrefix(nodeGate.Spec.Taint.Key)))
		Expect(environment.ReportNodeCondition(ctx, workload.Client, node.Name, conditionType)).To(Succeed())
		Eventually(taints).Should(BeEmpty())
		Eventually(ready(nodeGate)).Should(Equal("True/Active"))
		expectations.Delete(ctx, env.Client, nodeGate)
	})
})
