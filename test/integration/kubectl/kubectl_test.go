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
	"os/exec"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
)

var taints = environment.Taints("workload=batch:NoSchedule", "dedicated=ml:NoExecute")

func machineOf(sm *v1alpha1.ScheduledMachine) *clusterv1.Machine {
	return &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
}

var _ = Describe("kubectl 5spot nodes", expectations.Periodic, func() {
	It("groups a Node's taints by owner", func() {
		sm := create(cluster, "build-agent", v1alpha1.NodeTaintedCondition, "True/Applied", taints)
		expectations.Edit(ctx, env.Client, machineOf(sm), func(m *clusterv1.Machine) {
			m.Spec.Taints = []clusterv1.MachineTaint{{Key: "pool", Value: "a", Effect: corev1.TaintEffectNoSchedule, Propagation: clusterv1.MachineTaintPropagationAlways}}
		})
		taint(sm.Name, "team=x:NoSchedule", "aether.io/agent-not-ready=true:NoSchedule", "node.kubernetes.io/unschedulable:NoSchedule")

		Eventually(func() []string { return cells(mustKubectl("5spot", "nodes"), "build-agent") }).Should(Equal([]string{
			"build-agent", cluster, "-", "true", "workload, dedicated", "team", "pool", "agent-not-ready", "unschedulable"}))
		all, _ := kubectl(management, "5spot", "nodes", "-A", "-o", "wide") // The clusters of other suites may be unreachable.
		Expect(cells(all, "build-agent")).To(Equal([]string{
			"default", "build-agent", cluster, "-", "build-agent", "true", "workload=batch:NoSchedule, dedicated=ml:NoExecute", "team=x:NoSchedule",
			"pool=a:NoSchedule", "aether.io/agent-not-ready=true:NoSchedule", "node.kubernetes.io/unschedulable:NoSchedule"}))
	})

	It("succeeds if a Node is deleted before its Machine", func() {
		sm := create(cluster, "leaving", v1alpha1.NodeTaintedCondition, "True/Applied", taints)
		machine := machineOf(sm)
		expectations.Edit(ctx, env.Client, machine, func(m *clusterv1.Machine) { controllerutil.AddFinalizer(m, "test/stay") })
		Expect(env.Client.Delete(ctx, sm)).To(Succeed())
		Eventually(func() []string { return cells(mustKubectl("5spot", "nodes"), sm.Name) }).Should(Equal([]string{sm.Name, cluster, "-", "Gone"}))
		Expect(mustKubectl("5spot", "explain", sm.Name)).To(ContainSubstring("Node leaving no longer exists.\n  The Machine is shutting down.\n"))
		expectations.Edit(ctx, env.Client, machine, func(m *clusterv1.Machine) { controllerutil.RemoveFinalizer(m, "test/stay") })
	})
})

var _ = Describe("A pool of a Cluster's topology", expectations.Periodic, func() {
	It("is supported by the nodes and explain commands", func() {
		expectations.EditTopology(ctx, env.Client, workload.Cluster, environment.Workers("gpu", 1, expectations.WithoutReplicas,
			expectations.Override(variables.NodeTaints, `[{key: gpu, value: a100, effect: NoSchedule}, {key: workload, value: batch, effect: NoSchedule}]`),
			expectations.Override(variables.Schedule, `{windows: [{days: [mon-sun], start: "00:00", end: "00:00"}], replicas: {inside: 1, outside: 0}}`)))
		DeferCleanup(func() {
			expectations.EditTopology(ctx, env.Client, workload.Cluster, func(t *clusterv1.Topology) { t.Workers.MachineDeployments = nil })
		})
		// tainted reads the pool's only Machine into machine, and returns its NodeTainted condition.
		var machine clusterv1.Machine
		tainted := func(g Gomega) string {
			machines := expectations.Machines(ctx, env.Client, workload.Cluster, "gpu")(g)
			g.Expect(machines).To(HaveLen(1))
			machine = machines[0]
			g.Expect(conditions.IsTrue(&machine, clusterv1.ReadyCondition)).To(BeTrue())
			return environment.Condition(&machine, v1alpha1.NodeTaintedCondition)
		}
		Eventually(tainted).Should(Equal("True/Applied"))
		taint(machine.Status.NodeRef.Name, "workload=web:NoSchedule")
		Eventually(tainted).Should(Equal("False/TaintOwnershipConflict"))

		// The Machine's name has a random suffix, so shown replaces it with a fixed name.
		const name = "my-cluster-gpu-x7k2p-9w8dm-5mzkh"
		shown := func(args ...string) string {
			GinkgoHelper()
			return strings.ReplaceAll(mustKubectl(args...), machine.Name, name)
		}
		Expect(shown("5spot", "nodes", machine.Name)).To(
			MatchRegexp(`^NAME +CLUSTER +POOL +READY +5-SPOT +ADMIN\n%s +%s +gpu +true +gpu +workload \(conflict\)\n$`, name, cluster))
		Expect(cells(shown("5spot", "nodes", "-o", "wide"), name)).To(ContainElements("gpu=a100:NoSchedule", "workload=web:NoSchedule (conflict)"))
		const want = "  The Machine belongs to MachineDeployment gpu of Cluster my-cluster.\n" +
			"  Scheduled replicas: 1. Active indefinitely (UTC): in the window, mon-sun 00:00 to 00:00 of the next day.\n" +
			"  The Machine is Ready.\n" +
			"\n" +
			"Node my-cluster-gpu-x7k2p-9w8dm-5mzkh has 1 of 2 declared taints.\n" +
			"  Conflict: Taint workload:NoSchedule should have the value \"batch\", but another user or controller changed it from \"batch\" to \"web\". In variable nodeTaints of MachineDeployment gpu, set the taint to the value that it has on the Node, or delete the entry. Alternatively, overwrite the taint on the Node. Get the kubeconfig with `WORKLOAD=$(mktemp); clusterctl get kubeconfig my-cluster -n default > \"$WORKLOAD\"`, then run: kubectl --kubeconfig \"$WORKLOAD\" taint node my-cluster-gpu-x7k2p-9w8dm-5mzkh workload=batch:NoSchedule --overwrite\n" +
			"  gpu=a100:NoSchedule is present, applied by 5-Spot.\n"
		Eventually(shown).WithArguments("5spot", "explain", machine.Name).Should(And(
			HavePrefix("Problem: TaintOwnershipConflict. Machine "+name+" exists.\n"), HaveSuffix(want)))
	})
})

var _ = Describe("A conflicting taint set by an administrator", func() {
	It("is reported by preview, nodes and explain, and the suggested command resolves it", func() {
		sm := create(cluster, "batch-worker", v1alpha1.NodeTaintedCondition, "True/Applied", environment.Taints("dedicated=ml:NoExecute"))
		taint(sm.Name, "workload=web:NoSchedule")

		By("previewing a manifest that declares the taint")
		file := save(environment.ScheduledMachine(cluster, sm.Name, taints))
		const conflict = `Taint workload:NoSchedule should have the value "batch", but another user or controller set it to "web"`
		Expect(mustKubectl("5spot", "preview", "-f", file)).To(And(
			ContainSubstring("Taints of the existing Node batch-worker\n  Conflict: "+conflict),
			ContainSubstring("dedicated=ml:NoExecute is present, applied by 5-Spot."),
			Not(ContainSubstring("Not checked"))))
		Expect(mustKubectl("5spot", "preview", sm.Name)).NotTo(ContainSubstring("Conflict"), "the stored spec has no conflict")

		By("applying the manifest")
		mustKubectl("apply", "-f", file)
		eventually(sm, v1alpha1.TaintOwnershipConflictCondition, "True/TaintOwnershipConflict")
		Expect(mustKubectl("5spot", "nodes", sm.Name)).To(
			MatchRegexp(`^NAME +CLUSTER +POOL +READY +5-SPOT +ADMIN\n%s +%s +- +true +dedicated +workload \(conflict\)\n$`, sm.Name, cluster))
		eventually(sm, v1alpha1.MachineReadyCondition, "True/Ready")
		explained := mustKubectl("5spot", "explain", sm.Name)
		const want = "  The schedule is active indefinitely (UTC): in the window, mon-sun 00:00 to 00:00 of the next day.\n" +
			"  The Machine is Ready.\n" +
			"\n" +
			"Node batch-worker has 1 of 2 declared taints.\n" +
			"  Conflict: Taint workload:NoSchedule should have the value \"batch\", but another user or controller set it to \"web\". In spec.nodeTaints, set the taint to the value that it has on the Node, or delete the entry. Alternatively, overwrite the taint on the Node. Get the kubeconfig with `WORKLOAD=$(mktemp); clusterctl get kubeconfig my-cluster -n default > \"$WORKLOAD\"`, then run: kubectl --kubeconfig \"$WORKLOAD\" taint node batch-worker workload=batch:NoSchedule --overwrite\n" +
			"  dedicated=ml:NoExecute is present, applied by 5-Spot.\n"
		Expect(explained).To(And(HavePrefix("Problem: TaintOwnershipConflict. Machine batch-worker exists.\n"), HaveSuffix(want)))

		By("running the suggested command")
		advice := regexp.MustCompile(`kubectl .*`).FindString(explained)
		Expect(advice).To(HavePrefix("kubectl --kubeconfig \"$WORKLOAD\" taint node batch-worker "))
		out, err := run(exec.CommandContext(ctx, "bash", "-c", advice), management)
		Expect(err).NotTo(HaveOccurred(), out)
		eventually(sm, v1alpha1.NodeTaintedCondition, "True/Applied")
		Expect(mustKubectl("5spot", "explain", sm.Name)).To(ContainSubstring("Node batch-worker has 2 of 2 declared taints."))
	})
})

var _ = It("kubectl 5spot preview reports missing prerequisites", expectations.Periodic, func() {
	wanted := environment.ScheduledMachine("nowhere", "lacking", func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.BootstrapSpec, sm.Spec.BootstrapRef = nil, &v1alpha1.TemplateReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: "HostConfigTemplate", Name: "missing"}
		sm.Spec.InfrastructureSpec = environment.Embedded("infrastructure.cluster.x-k8s.io/v1beta2", "UnknownMachine", `{}`)
	})
	Expect(mustKubectl("5spot", "preview", "-f", save(wanted))).To(And(
		ContainSubstring("There is no Cluster nowhere in namespace default: no Machine is created until it exists."),
		ContainSubstring("There is no provider CRD for kind UnknownMachine.infrastructure.cluster.x-k8s.io"),
		ContainSubstring("There is no HostConfigTemplate missing in namespace default")))
})

var _ = Describe("kubectl 5spot explain", expectations.Periodic, func() {
	It("explains why there is no Machine", func() {
		create(cluster, "closed", v1alpha1.ReadyCondition, "True/OutOfWindow", func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
		Expect(mustKubectl("5spot", "explain", "closed")).To(Equal("OK. Machine closed does not exist.\n" +
			"  The schedule is inactive indefinitely (UTC): outside all exceptions, and the schedule has no weekly windows.\n\n" +
			"There is no Node.\n  There is no Machine.\n"))
	})
})

var _ = It("kubectl 5spot suggests --context if the cluster has no ScheduledMachine CRD", func() {
	out, err := kubectl(workloadKubeconfig, "5spot", "explain", "nobody")
	Expect(err).To(HaveOccurred())
	Expect(out).To(HavePrefix("error: this cluster has no ScheduledMachine CRD: select the management cluster with --context or --kubeconfig"))
})

var _ = Describe("A workload cluster that cannot be read", expectations.Periodic, func() {
	It("is reported to a user who may not read its kubeconfig", func() {
		sm := create(cluster, "private", v1alpha1.NodeTaintedCondition, "True/Applied", taints)
		role := expectations.Create(ctx, env.Client, &rbacv1.Role{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: "viewer"}, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{v1alpha1.GroupVersion.Group, clusterv1.GroupVersion.Group}, Resources: []string{"scheduledmachines", "machines", "clusters"}, Verbs: []string{"get", "list"}},
		}})
		expectations.Create(ctx, env.Client, &rbacv1.RoleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: "viewer"},
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: role.Name},
			Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: "User", Name: "viewer"}}})
		cfg, err := env.Management.ConfigFor("viewer")
		Expect(err).NotTo(HaveOccurred())
		viewer := logIn("viewer", cfg)

		const why = `secrets "my-cluster-kubeconfig" is forbidden: User "viewer" cannot get`
		Eventually(func() (string, error) { return kubectl(viewer, "5spot", "explain", sm.Name) }).Should(And(
			ContainSubstring("Machine private exists."), ContainSubstring("Node private could not be read."), ContainSubstring(why),
			ContainSubstring("The controller reports NodeTainted=True (Applied).")))
		out, err := kubectl(viewer, "5spot", "nodes")
		Expect(err).To(HaveOccurred())
		Expect(cells(out, sm.Name)).To(Equal([]string{sm.Name, cluster, "-", "Unknown"}))
		Expect(strings.Count(out, why)).To(Equal(1))
		Expect(kubectl(viewer, "5spot", "preview", sm.Name)).To(And(ContainSubstring("Not checked\n  Node private: "), ContainSubstring(why)))
	})

	It("is reported without revealing its credentials", func() {
		_, err := env.Register(ctx, "broken", workload.Config())
		Expect(err).NotTo(HaveOccurred())
		sm := create("broken", "locked", v1alpha1.NodeTaintedCondition, "True/Applied", taints)
		eventually(sm, v1alpha1.MachineReadyCondition, "True/Ready") // The taints can be applied before the Machine has a nodeRef.
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: "broken-kubeconfig"}}
		expectations.Edit(ctx, env.Client, secret, func(s *corev1.Secret) {
			s.Data["value"] = []byte("users: [{name: a, user: {token: hunter2}}")
		})
		for _, args := range [][]string{{"explain", sm.Name}, {"preview", sm.Name}, {"nodes"}} {
			out, _ := kubectl(management, append([]string{"5spot"}, args...)...)
			Expect(out).To(And(ContainSubstring("the value in Secret broken-kubeconfig is not a kubeconfig"), Not(ContainSubstring("hunter2"))))
		}
	})
})

var _ = Describe("An outdated Machine in a Cluster without a control plane", func() {
	It("is drained and replaced by the command that explain prints", func() {
		kubeconfig, err := env.Management.Kubeconfig(workload.Config())
		Expect(err).NotTo(HaveOccurred())
		imported, err := infrastructure.NewCluster(ctx, env.Client, infrastructure.ClusterOptions{
			Namespace: environment.Namespace, Name: "imported", Kubeconfig: kubeconfig, WithoutControlPlane: true,
		})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(func() {
			Expect(env.Client.Delete(ctx, imported)).To(Succeed())
			Eventually(expectations.Gone(ctx, env.Client, imported)).Should(BeTrue())
		})
		sm := create(imported.Name, "outdated", v1alpha1.NodeTaintedCondition, "True/Applied")
		job := expectations.NewPod("job", sm.Name)
		job.Namespace = metav1.NamespaceSystem
		job.Spec.TerminationGracePeriodSeconds = new(int64)
		Expect(workload.Client.Create(ctx, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: job.Namespace, Name: "default"}})).To(Succeed())
		Expect(workload.Client.Create(ctx, job)).To(Succeed())
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.FailureDomain = "zone-b" })
		eventually(sm, v1alpha1.MachineUpToDateCondition, "False/NextMachine")

		advice := regexp.MustCompile("`(.*kubectl patch .*)`").FindStringSubmatch(mustKubectl("5spot", "explain", sm.Name))
		Expect(advice).To(HaveLen(2))
		command := strings.ReplaceAll(advice[1], "default", sm.Namespace) // The output shows the namespace as "default".
		out, err := run(exec.CommandContext(ctx, "timeout", "3m", "bash", "-c", command), management)
		Expect(err).NotTo(HaveOccurred(), out)

		Expect(workload.Audit(func(e controlplane.AuditEvent) bool {
			return e.Subresource == "eviction" && e.Name == job.Name && e.Code < 300
		})).To(ConsistOf(Satisfy(expectations.ByManager)))
		eventually(sm, v1alpha1.MachineUpToDateCondition, "True/UpToDate")
		eventually(sm, v1alpha1.ReadyCondition, "True/Ready")
	})
})
