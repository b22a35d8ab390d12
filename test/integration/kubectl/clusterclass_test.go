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
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("The example ClusterClass", Ordered, func() {
	const page, root = "docs/how-to/clusterclasses.md", "../../.."
	var example *clusterv1.Cluster

	commandsOf := func(heading string) []doctest.Command {
		GinkgoHelper()
		section, err := doctest.ReadSection(page, heading)
		Expect(err).NotTo(HaveOccurred())
		Expect(section.Commands).NotTo(BeEmpty())
		return section.Commands
	}

	BeforeAll(func() {
		example = &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "workload-2"}}
		Expect(env.AddVacantWorkload(ctx, example.Name)).To(Succeed())
		DeferCleanup(func() { expectations.Delete(ctx, env.Client, example) })
	})

	It("gives each Node the taints of its worker class and of the variable", func() {
		for _, command := range commandsOf("Try it in the demo") {
			enter(command.Line, root, management, command.Pattern())
		}
	})

	It("leads from the names that nodes prints to arguments that the plugin accepts", func() {
		suggested := func(pattern string, args ...string) []string {
			GinkgoHelper()
			out, err := kubectl(management, append([]string{"5spot"}, args...)...)
			Expect(err).To(MatchError("exit status 1"))
			Expect(out).To(MatchRegexp(pattern))
			return strings.Fields(regexp.MustCompile(pattern).FindStringSubmatch(out)[1])
		}
		object := suggested(`in Cluster workload-2, use (md/\S+)`, "explain", "md/training")[0]
		Expect(mustKubectl("5spot", "explain", object)).To(ContainSubstring(strings.TrimPrefix(object, "md/")))
		Expect(mustKubectl("5spot", "nodes", object, "-o", "jsonpath={.items[*].pool}")).To(Equal("training"))

		Expect(mustKubectl("5spot", "explain", "cluster/"+example.Name)).To(MatchRegexp(`(?s)MachineDeployment workload-2-training-.*should have the taint tier=`))
	})

	It("gives a ScheduledMachine the patches of the class, the taints of its pool and its own label", func() {
		batch := expectations.MachineDeployment(ctx, env.Client, example, "batch")
		unpatched := batch(Default).Spec.Template.Spec.Bootstrap.ConfigRef
		expectations.EditTopology(ctx, env.Client, example, expectations.Pool("batch", expectations.Override(variables.HoldUntilTainted, "true")))
		Eventually(batch).ShouldNot(HaveField("Spec.Template.Spec.Bootstrap.ConfigRef", unpatched))

		folder := GinkgoT().TempDir()
		Expect(os.CopyFS(filepath.Join(folder, "examples"), os.DirFS(filepath.Join(root, "examples")))).To(Succeed())
		Expect(os.Mkdir(filepath.Join(folder, "bin"), 0o700)).To(Succeed())
		enter("kubectl 5spot preview -f examples/scheduledmachine-from-class.yaml", folder, management,
			`(?s)shift=night:NoSchedule will be added.*workload=batch:NoSchedule will be added.* It comes from the nodeTaints variable of MachineDeployment batch`)
		for _, command := range commandsOf("Add a ScheduledMachine") {
			enter(command.Line, folder, management, command.Pattern())
		}
		enter("kubectl 5spot explain night", folder, management, `(?s)OK\. .*Node night has 2 of 2 declared taints\.`)
		enter("kubectl get secret workload-2-kubeconfig -o jsonpath='{.data.value}' | base64 -d > bin/workload-2.kubeconfig", folder, management, "")
		enter("kubectl get nodes -l node.cluster.x-k8s.io/workload=night -o name", folder, "bin/workload-2.kubeconfig", "node/night")
		sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: example.Namespace, Name: "night"}}
		DeferCleanup(func() { expectations.Delete(ctx, env.Client, sm) })
		eventually(sm, v1alpha1.ObjectsValidCondition, "True/"+v1alpha1.ObjectsAcceptedReason)
		Expect(mustKubectl("get", "hostconfig", sm.Name, "-o", "jsonpath={.spec.nodeTaints[*].key}")).To(Equal(v1alpha1.PendingTaint))

		By("changing the inherited taint on the Node")
		enter("kubectl taint node night workload=gold:NoSchedule --overwrite", folder, "bin/workload-2.kubeconfig", "modified")
		Expect(mustKubectl("5spot", "nodes", sm.Name)).To(
			MatchRegexp(`^NAME +CLUSTER +POOL +READY +5-SPOT +ADMIN\n%s +%s +- +true +shift +workload \(conflict\)\n$`, sm.Name, example.Name))
		Expect(mustKubectl("5spot", "explain", "cluster/"+example.Name)).To(And(
			ContainSubstring("In the nodeTaints variable of MachineDeployment batch, set the taint"), Not(ContainSubstring("no longer declared"))))

		By("referring to a template of the class")
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.InfrastructureRef = &v1alpha1.TemplateReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "HostMachineTemplate", Name: example.Name}
		})
		eventually(sm, v1alpha1.ObjectsValidCondition, "True/"+v1alpha1.TemplateWillGoReason)
	})

	DescribeTable("rejects an override with", func(value, message string) {
		changed := expectations.Get(ctx, env.Client, example.DeepCopy())(Default)
		expectations.Pool("batch", expectations.Override(variables.NodeTaints, value))(&changed.Spec.Topology)
		changed.ResourceVersion = ""
		Expect(env.Client.Patch(ctx, changed, client.Merge, client.DryRunAll)).To(MatchError(MatchRegexp(message)))
	},
		Entry("a malformed value", `[{key: a, value: "a b", effect: NoSchedule}]`,
			`machineDeployments\[batch\].*\[nodeTaints\]\.value\[0\]\.value.*must be empty or a valid label value`),
		Entry("a reserved key", `[{key: node-role.kubernetes.io/infra, effect: NoSchedule}]`,
			`\[nodeTaints\]\.value\[0\]\.key.*node roles are set with labels: .*In a Cluster topology, add the role to metadata.labels`),
		Entry("a duplicate", `[{key: a, value: x, effect: NoSchedule}, {key: a, value: z, effect: NoSchedule}]`,
			"variable nodeTaints: .* remove the duplicate"),
	)

	It("copies a default into an existing Cluster only if it lacks the variable", func() {
		class := &clusterv1.ClusterClass{ObjectMeta: metav1.ObjectMeta{Namespace: example.Namespace, Name: "example"}}
		setDefault := func(value string) {
			expectations.Edit(ctx, env.Client, class, func(c *clusterv1.ClusterClass) {
				c.Spec.Variables[0].Schema.OpenAPIV3Schema.Default = &apiextensionsv1.JSON{Raw: []byte(value)}
			})
		}
		stored := func(g Gomega) []byte {
			all := expectations.Get(ctx, env.Client, example)(g).Spec.Topology.Variables
			all = slices.DeleteFunc(slices.Clone(all), func(v clusterv1.ClusterVariable) bool { return v.Name != variables.NodeTaints })
			g.Expect(all).To(HaveLen(1))
			return all[0].Value.Raw
		}
		const first, second = `[{"key": "first", "effect": "NoSchedule"}]`, `[{"key": "second", "effect": "NoSchedule"}]`
		expectations.EditTopology(ctx, env.Client, example, expectations.Variable(variables.NodeTaints, ""))
		setDefault(first)
		Eventually(stored).Should(MatchJSON(first))
		setDefault(second)
		Consistently(stored).Should(MatchJSON(first))
	})
})
