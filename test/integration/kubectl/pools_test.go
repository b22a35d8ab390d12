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
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("A pool", Ordered, func() {
	const name = "shared"
	var office, base *v1alpha1.ScheduledPool
	plugin := func(command string) (string, error) { return kubectl(management, strings.Fields("5spot "+command)...) }
	exitsWithProblem := MatchError("exit status 2")

	BeforeAll(func() {
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
		md := expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, name, name, 0))
		office = expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Name, sp.Labels, sp.Spec.Schedule = "office", map[string]string{"pool": name}, v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "missing"}}
			sp.Spec.NodeTaints = environment.ParseTaints("ci=true:NoSchedule")
		}))
		base = environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) { sp.Name, sp.Spec.Inside.Replicas = "base", new(int32(1)) })
		DeferCleanup(func() {
			mustKubectl("delete", "sp/office", "sp/base", "--ignore-not-found")
			expectations.Delete(ctx, env.Client, md)
		})
	})

	It("is started, awaited and reported as a problem while its SharedSchedule is missing", func() {
		Expect(plugin("start sp/office --for 1h --wait --timeout 2m")).To(MatchRegexp(`(?s)changes from 0 to 2.*no SharedSchedule missing.*size: 2 Machines\n$`))
		out, err := plugin("status -l pool=shared --exit-code")
		Expect(err).To(exitsWithProblem)
		Expect(cells(out, "md/shared")).To(HaveExactElements(cluster, "md/shared", "Problem: ScheduleNotFound", "2", "2", Not(BeEmpty()), HavePrefix("started by ")))
	})

	It("is stopped only as far as its other schedule allows", func() {
		expectations.Edit(ctx, env.Client, office, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.AlwaysOpen() })
		Expect(env.Client.Create(ctx, base)).To(Succeed()) // Later specs use this ScheduledPool too.
		Eventually(expectations.Condition(ctx, env.Client, base, v1alpha1.ScheduleActiveCondition)).Should(HavePrefix("True"))
		out := mustKubectl("5spot", "stop", "sp/office", "--for", "1h", "--wait", "--timeout", "2m")
		Expect(out).To(MatchRegexp(`(?s)changes from 2 to 1.*keeps 1 Machine because of sp/base.*size: 1 Machine\n$`))
		suggested := regexp.MustCompile("`kubectl 5spot (.*) -n default(.*)`").FindStringSubmatch(out)
		Expect(plugin(suggested[1] + suggested[2] + " --dry-run")).To(ContainSubstring("changes from 1 to 0"))
		Expect(plugin("preview sp/office")).To(ContainSubstring("Machine-hours saved: 1\n"))
		Eventually(plugin).WithArguments("status -A -l pool=shared --cluster my-cluster --exit-code -o wide").Should(MatchRegexp(`md/shared +OK +1 +1 +2 at .* sp/base,sp/office `))
		Expect(plugin("status --cluster typo")).To(Equal("No resources found in Cluster typo in namespace default.\n"))
		Expect(plugin("status -l pool=shared -o yaml")).To(ContainSubstring("\nhealthy: true\n"))
		Expect(plugin("status -l pool=shared -o html")).To(ContainSubstring(">md/shared<"))
		Expect(plugin("explain md/shared")).To(MatchRegexp(`(?s)^OK\. MachineDeployment shared .* 1 of 1 .*ScheduledPool base matches.*ScheduledPool office matches`))
	})

	It("is a problem while one of its Nodes has no Machine", func() {
		node := expectations.NewNode("left-behind")
		node.Annotations = map[string]string{
			clusterv1.MachineAnnotation: "lost", clusterv1.OwnerKindAnnotation: "MachineSet", clusterv1.OwnerNameAnnotation: name + "-abcde",
		}
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
		Expect(workload.Client.Create(ctx, node)).To(Succeed())
		Eventually(expectations.Message(ctx, env.Client, base, v1alpha1.NodeLeftBehindCondition)).Should(ContainSubstring(node.Name))
		out, err := plugin("status -l pool=shared --exit-code")
		Expect(err).To(exitsWithProblem)
		Expect(out).To(MatchRegexp(`md/shared +Problem: NodeWithoutMachine +1 +1 `))

		Expect(workload.Client.Delete(ctx, node)).To(Succeed())
		Eventually(plugin).WithArguments("status -l pool=shared --exit-code").Should(MatchRegexp(`md/shared +OK`))
	})

	It("is previewed from a file with its measured lead time and its other schedule", func() {
		Eventually(func() error {
			Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(office), office)).To(Succeed())
			office.Status.LastStarts = []v1alpha1.MachineStart{{Created: metav1.Unix(60, 0), Ready: metav1.Unix(31*60, 0)}}
			return env.Client.Status().Update(ctx, office)
		}).Should(Succeed())
		file := save(environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Name, sp.Spec.StartEarly, sp.Spec.Schedule = "office", "auto", v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-10"}}
			sp.Spec.ShutdownNotice, sp.Spec.NodeTaints = []string{"3h"}, office.Spec.NodeTaints
		}))
		Expect(plugin("preview --at 2099-01-05 -f " + file)).To(MatchRegexp(`(?s)shutdownNotice 3h covers a whole window.*08:30-11:00.*ScheduledPool base and ` +
			`.*Machine-hours: 361, .*saved: 311\n.*ci=true:NoSchedule will be added.*3h before its drain, a Node gets `))
	})

	It("is selected by its own name or its Cluster's with only the override Role", func() {
		user := logInWithOverrideRole("dana")
		for _, selected := range []string{"md/shared", "cluster/" + cluster, "office base"} {
			args := strings.Fields("5spot start --for 1h --dry-run=server -o name " + selected)
			Expect(kubectl(user, args...)).To(And(ContainSubstring("5spot.finos.org/office"), ContainSubstring("5spot.finos.org/base")), selected)
		}
	})

	It("is never reported as healthy to a user who may not list everything", func() {
		cleo := logInWithOverrideRole("cleo")
		Expect(kubectl(cleo, "5spot", "status")).To(And(ContainSubstring("md/shared"), Not(ContainSubstring("may not list"))))
		revoke("cleo", "clusters", "nodegates")
		Eventually(kubectl).WithArguments(cleo, "5spot", "status").Should(ContainSubstring("may not list"))
		out, err := kubectl(cleo, "5spot", "status", "--exit-code")
		Expect(err).To(exitsWithProblem)
		Expect(out).To(And(MatchRegexp(`You may not list Clusters, .*NodeGates`), ContainSubstring("md/shared")))
	})

	It("shows the owner of its taints and its shutdown notice", func() {
		Expect(plugin("stop sp/office --for 1d")).Error().NotTo(HaveOccurred())
		expectations.Edit(ctx, env.Client, base, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule, sp.Spec.ShutdownNotice = environment.Window(time.Now().UTC().Add(-time.Hour), time.Now().UTC().Add(time.Hour)), []string{"3h"}
		})
		Eventually(plugin).WithArguments(`nodes -o jsonpath={.items[?(@.pool=="shared")].taints[*].owner}`).Should(MatchRegexp("(?i)^5-spot 5-spot$"))
		node := mustKubectl("5spot", "nodes", "sp/"+base.Name, "-o", `jsonpath={.items[*].node}`)
		Expect(plugin("explain " + node)).To(MatchRegexp(`1 of 1 declared taints.\n  ci=true:NoSchedule is present, applied by 5-Spot.\n.*within-3h:NoSchedule announces .*\n$`))
		Expect(plugin("explain md/shared")).To(MatchRegexp(`(?s)covers a whole window.*should have the taint ci=true.*ScheduledPool base: .*3h before its drain`))
		taint(node, "ci=false:NoSchedule")
		Expect(plugin("nodes " + node)).To(ContainSubstring("ci (conflict)"))
		Expect(plugin("explain " + node)).To(ContainSubstring("In spec.nodeTaints of ScheduledPool office, "))
	})

	It("cannot be stopped while it is paused", func() {
		mustKubectl("annotate", "md/shared", clusterv1.PausedAnnotation+"=true")
		defer mustKubectl("annotate", "md/shared", clusterv1.PausedAnnotation+"-")
		out, err := plugin("stop sp/base --for 1h")
		Expect(err).To(HaveOccurred())
		Expect(out).To(ContainSubstring("MachineDeployment shared is paused"))
	})
})
