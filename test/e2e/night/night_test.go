//go:build e2e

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

package night_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("A Cluster with a default AetherAddon, a sleeping pool and a tainted host", Ordered, func() {
	const (
		// These names are those of the page.
		clusterName = "workload-1"
		pool        = "workers"
		nightHost   = "night"

		managerGuards = "False/" + v1alpha1.ManagerGuardsReason
	)
	var (
		ctx              context.Context
		env              *environment.Environment
		workload         *environment.Workload
		now              = &environment.Clock{}
		morning, evening time.Time
		installation     = &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: clusterName}}
	)

	isGated := func(node string) func(Gomega) bool {
		return func(g Gomega) bool {
			return gate.Tainted(expectations.Get(ctx, workload.Client, expectations.NewNode(node))(g))
		}
	}
	podsOf := func(app string) func(Gomega) []corev1.Pod {
		return func(g Gomega) []corev1.Pod {
			list := &corev1.PodList{}
			g.Expect(workload.Client.List(ctx, list, client.MatchingLabels{agent.NameLabel: app})).To(Succeed())
			return list.Items
		}
	}
	hostOf := func(node string) *nodes.Node {
		GinkgoHelper()
		host, err := env.Kubelets.Node(client.ObjectKey{Namespace: environment.Namespace, Name: node})
		Expect(err).NotTo(HaveOccurred())
		return host
	}
	// warnings returns the Warnings of the management cluster, and those of the guards about Nodes.
	warnings := func() (messages []string) {
		GinkgoHelper()
		ofManagement, ofNodes := &corev1.EventList{}, &corev1.EventList{}
		isWarning := client.MatchingFields{"type": corev1.EventTypeWarning, "involvedObject.apiVersion": v1alpha1.GroupVersion.String()}
		Expect(env.Client.List(ctx, ofManagement, isWarning)).To(Succeed())
		Expect(workload.Client.List(ctx, ofNodes, client.MatchingFields{"type": corev1.EventTypeWarning, "source": "5spot-guard"})).To(Succeed())
		for _, event := range append(ofManagement.Items, ofNodes.Items...) {
			messages = append(messages, event.Message)
		}
		return messages
	}
	guardReady := func(g Gomega) string {
		return expectations.Condition(ctx, env.Client, installation, v1alpha1.GuardReadyCondition)(g)
	}

	BeforeAll(func() {
		ctx, env = expectations.Start(environment.Options{Nodes: true, Images: []string{agent.Name, agent.GuardName}, ControllerManager: true})
		var err error
		workload, err = env.AddNodeWorkload(ctx, clusterName, controlplane.Options{})
		Expect(err).NotTo(HaveOccurred())
		expectations.StartManager(env, environment.ManagerOptions{Clock: now, LeaderElection: true})

		// The page starts the host for an hour, which covers the pool's window.
		morning = now.TransitionTime()
		evening = morning.Add(25 * time.Minute)
		Expect(env.AddMachineTemplates(ctx, pool, infrav1.HostMachineSpec{Backend: infrav1.KubeletBackend})).To(Succeed())
		Expect(env.Client.Create(ctx, environment.MachineDeployment(clusterName, pool, pool, 0))).To(Succeed())
		Expect(env.Client.Create(ctx, environment.ScheduledPool(clusterName, pool, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = environment.Window(morning, evening)
			sp.Spec.Inside.Replicas = new(int32(1))
		}))).To(Succeed())
	})

	It("ends the rollout and gates the only Node after a reboot, as the page shows", func() {
		page, err := doctest.Read("docs/night-host.md")
		Expect(err).NotTo(HaveOccurred())
		example, err := doctest.Read("examples/night-host.yaml")
		Expect(err).NotTo(HaveOccurred())
		Expect(example.Text).To(HaveSuffix(page.Manifests["night-host.yaml"]))
		Expect(page.Commands[0].Line).To(HavePrefix("make demo"))

		enter(ctx, env, workload, page.Commands[1:])
		Expect(podsOf(agent.GuardName)(Default)).To(HaveEach(HaveField("Spec.NodeName", "")), "the host stays reserved")
		Expect(warnings()).To(BeEmpty())
	})

	It("gates a rebooted Node on which both guards run, and is quiet in the next night", func() {
		now.Jump(morning)
		Eventually(guardReady).Should(Equal("True/" + v1alpha1.RunningReason))
		guards := podsOf(agent.GuardName)(Default)
		worker := guards[0].Spec.NodeName
		Expect(guards).To(And(HaveLen(2), HaveEach(HaveField("Spec.NodeName", worker))))
		Eventually(isGated(worker)).Should(BeFalse())

		// This returns once the taint has come and gone.
		Expect(cluster.Reboot(ctx, expectations.Client(workload.Config()), hostOf(worker))).Error().NotTo(HaveOccurred())

		now.Jump(evening)
		Eventually(expectations.Gone(ctx, workload.Client, expectations.NewNode(worker))).Should(BeTrue())
		// Kubernetes would take up to a minute to delete the Pods of that Node.
		onWorker := client.MatchingFields{"spec.nodeName": worker}
		Expect(workload.Client.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(agent.Namespace), onWorker, client.GracePeriodSeconds(0))).To(Succeed())
		Eventually(guardReady).Should(Equal(managerGuards))
		Eventually(expectations.Get(ctx, env.Client, installation)).Should(HaveField("Status.Verdict.Severity", v1alpha1.SeverityOK))
		Expect(warnings()).To(BeEmpty())
	})

	It("runs the guard on the tainted host only while the AetherAddon has a toleration for it", func() {
		addon := &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "aether"}}
		expectations.Edit(ctx, env.Client, addon, func(a *v1alpha1.AetherAddon) {
			a.Spec.Guard.Tolerations = &[]corev1.Toleration{{Key: "workload", Operator: corev1.TolerationOpExists}}
		})
		Eventually(guardReady).Should(Equal("True/" + v1alpha1.RunningReason))

		expectations.Edit(ctx, env.Client, addon, func(a *v1alpha1.AetherAddon) { a.Spec.Guard = v1alpha1.AetherGuard{} })
		Eventually(podsOf(agent.GuardName)).Should(And(HaveLen(2), HaveEach(HaveField("Spec.NodeName", ""))))
		Eventually(guardReady).Should(Equal(managerGuards))
	})

	It("keeps a Pod off the only Node while its agent is away and the CNI's file is rewritten", func() {
		quota := expectations.Quota(ctx, workload.Client, agent.Namespace, "no-pods", corev1.ResourceList{corev1.ResourcePods: resource.MustParse("0")})
		agents := podsOf(agent.Name)(Default)
		Expect(agents).To(HaveLen(1))
		lost := time.Now()
		expectations.Delete(ctx, workload.Client, &agents[0])
		Eventually(podsOf(agent.Name)).Should(BeEmpty())
		Expect(cluster.Rewrite(hostOf(nightHost).Path(nodes.CNIConfig))).To(Succeed())

		Eventually(isGated(nightHost)).Should(BeTrue())
		node := expectations.Get(ctx, workload.Client, expectations.NewNode(nightHost))(Default)
		Eventually(expectations.Events(ctx, workload.Client, node, replica.AgentNotReadyEvent)).Should(ContainElement(HavePrefix("No agent has been Ready")))

		job := cluster.PodFor(nightHost)
		job.Spec.Tolerations = []corev1.Toleration{{Key: "workload", Operator: corev1.TolerationOpExists}}
		expectations.Create(ctx, workload.Client, job)
		restOfMinute := max(time.Until(lost.Add(time.Minute)), time.Second)
		Consistently(expectations.Get(ctx, workload.Client, job), restOfMinute).Should(HaveField("Spec.NodeName", ""))

		expectations.Delete(ctx, workload.Client, quota)
		Eventually(expectations.Get(ctx, workload.Client, job)).Should(HaveField("Status.Phase", corev1.PodRunning))
		Expect(cluster.Attached(job, hostOf(nightHost))).To(BeTrue())
		Expect(expectations.NodeTaints(ctx, workload.Client, nightHost)(Default)).To(ConsistOf("workload=batch:NoSchedule"))
	})
})
