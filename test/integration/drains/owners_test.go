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

package drains_test

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/simulated"
)

// owned is one host without any timeout, and the ScheduledMachine or ScheduledPool that runs it during a window.
type owned struct {
	host
	owner expectations.Conditioned
}

// starter creates an owner whose window is open for the next 20 minutes. It does not wait for the Node.
type starter func(cluster, name string, spec infrav1.HostMachineSpec) owned

func window() v1alpha1.Schedule {
	return environment.Window(now.Now().Add(-time.Hour).Truncate(time.Minute), now.TransitionTime())
}

func startHost(cluster, name string, spec infrav1.HostMachineSpec) owned {
	GinkgoHelper()
	name = "host-" + name
	sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, name, func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.Schedule = window()
		sm.Spec.NodeDrainTimeout = ""
		sm.Spec.InfrastructureSpec.Spec.Raw = mustMarshal(spec)
	}))
	return owned{host: host(name), owner: sm}
}

func startPool(cluster, name string, spec infrav1.HostMachineSpec) owned {
	GinkgoHelper()
	name = "pool-" + name
	Expect(env.AddMachineTemplates(ctx, name, spec)).To(Succeed())
	md := expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, name, name, 1))
	sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = window()
		sp.Spec.Inside.Replicas = md.Spec.Replicas
		sp.Spec.NodeDrainTimeout = "0s"
	}))

	machines := &clusterv1.MachineList{}
	Eventually(func(g Gomega) []clusterv1.Machine {
		g.Expect(env.Client.List(ctx, machines, client.InNamespace(md.Namespace), client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: name})).To(Succeed())
		return machines.Items
	}).Should(HaveLen(1))
	return owned{host: host(machines.Items[0].Name), owner: sp}
}

func mustMarshal(value any) []byte {
	GinkgoHelper()
	text, err := json.Marshal(value)
	Expect(err).NotTo(HaveOccurred())
	return text
}

func (h host) machine(g Gomega) *clusterv1.Machine {
	return expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: h.key()})(g)
}

func (h host) isCordoned(g Gomega) bool {
	return expectations.Get(ctx, workload.Client, expectations.NewNode(string(h)))(g).Spec.Unschedulable
}

func (h host) expectDeleted() {
	GinkgoHelper()
	Eventually(expectations.Gone(ctx, env.Client, &clusterv1.Machine{ObjectMeta: h.key()})).Should(BeTrue())
}

func (o owned) whenReady() owned {
	GinkgoHelper()
	Eventually(o.machine).Should(HaveField("Status.NodeRef.Name", string(o.host)))
	Eventually(expectations.Condition(ctx, env.Client, o.owner, v1alpha1.ReadyCondition)).Should(BeElementOf("True/Ready", "True/"+v1alpha1.PoolAtSizeReason))
	return o
}

func (o owned) stop() *v1alpha1.ScheduleOverride {
	GinkgoHelper()
	return expectations.Create(ctx, env.Client, environment.Override(o.owner, v1alpha1.OverrideStopped, now.Now().Add(24*time.Hour)))
}

func (o owned) message(g Gomega) string {
	return expectations.Message(ctx, env.Client, o.owner, v1alpha1.ReadyCondition)(g)
}

func (o owned) protect() *corev1.Pod {
	GinkgoHelper()
	database := o.pod("database")
	expectations.BlockDrain(ctx, workload.Client, database)
	return database
}

func (o owned) expectBlockedBy(pod *corev1.Pod) {
	GinkgoHelper()
	Eventually(o.message).Should(ContainSubstring("disruption budget " + pod.Name))
	Expect(o.isCordoned(Default)).To(BeTrue())
	Expect(o.machine(Default).DeletionTimestamp).To(BeNil())
}

func (o owned) expectNoWarning() {
	GinkgoHelper()
	Expect(warningsAbout(o.owner)(Default)).To(BeEmpty())
}

func deleteBudgetOf(pod *corev1.Pod) {
	GinkgoHelper()
	expectations.Delete(ctx, workload.Client, &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name}})
}

func (h host) addFinishedJob() {
	GinkgoHelper()
	job := h.pod("report")
	job.Labels = map[string]string{clusterv1.PodDrainLabel: "wait-completed"}
	setPhase(expectations.RunPod(ctx, workload.Client, job), corev1.PodSucceeded)
}

// runAdvice runs the plugin's command that a message quotes, and returns its output.
func runAdvice(message string, more ...string) string {
	GinkgoHelper()
	advice := regexp.MustCompile("`kubectl 5spot ([^`]+)`").FindStringSubmatch(message)
	Expect(advice).NotTo(BeNil(), message)
	return string(runPlugin(slices.Concat(strings.Fields(advice[1]), more)...))
}

func runPlugin(args ...string) []byte {
	GinkgoHelper()
	return expectations.RunPlugin(ctx, env, args...)
}

var _ = DescribeTableSubtree("The drain of", func(start starter) {
	running := func(name string) owned {
		GinkgoHelper()
		return start(withControlPlane, name, infrav1.HostMachineSpec{}).whenReady()
	}

	It("outlasts a restart of the manager, and ends without a trace when the window opens", func() {
		o := running("reopened")
		uid, database := o.machine(Default).UID, o.protect()
		override := o.stop()
		o.expectBlockedBy(database)
		started := shutdown.DrainOf(o.machine(Default)).Started

		restartManager()
		latecomer := expectations.RunPod(ctx, workload.Client, o.pod("latecomer"))
		Eventually(expectations.Gone(ctx, workload.Client, latecomer)).Should(BeTrue(), "the new manager continues the drain")
		Expect(shutdown.DrainOf(o.machine(Default)).Started).To(Equal(started))

		expectations.Delete(ctx, env.Client, override)
		Eventually(o.isCordoned).Should(BeFalse())
		Eventually(o.machine).Should(And(HaveField("UID", uid), HaveField("Annotations", Not(HaveKey(ContainSubstring("drain"))))))
		Expect(expectations.Get(ctx, workload.Client, database)(Default).DeletionTimestamp).To(BeNil())
		o.whenReady().expectNoWarning()
	})

	It("evicts nothing if the manager returns in the next window", func() {
		o := running("outage")
		database := o.protect()
		override := o.stop()
		o.expectBlockedBy(database)

		restartManager(func() {
			expectations.Delete(ctx, env.Client, override)
			deleteBudgetOf(database)
		})
		Eventually(o.isCordoned).Should(BeFalse())
		Expect(expectations.Get(ctx, workload.Client, database)(Default).DeletionTimestamp).To(BeNil())
	})

	It("is cancelled by a longer grace period, also with shutdownWhenIdle", func() {
		o := running("extended")
		database := o.protect()
		o.stop()
		o.expectBlockedBy(database)

		expectations.Edit(ctx, env.Client, o.owner, func(owner expectations.Conditioned) {
			switch owner := owner.(type) {
			case *v1alpha1.ScheduledMachine:
				owner.Spec.GracefulShutdownTimeout, owner.Spec.ShutdownWhenIdle = "8h", true
			case *v1alpha1.ScheduledPool:
				owner.Spec.GracefulShutdownTimeout, owner.Spec.ShutdownWhenIdle = "8h", true
			}
		})
		Eventually(o.isCordoned).Should(BeFalse())
		Expect(expectations.Get(ctx, workload.Client, database)(Default).DeletionTimestamp).To(BeNil())
	})

	It("ends although a Pod has returned through the cordon, and another has finished", func() {
		o := running("returned")
		database := o.protect()
		o.addFinishedJob()
		o.stop()
		o.expectBlockedBy(database)

		operator := o.pod("operator")
		operator.Labels = map[string]string{simulated.KeepPodLabel: ""}
		operator.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "operator", UID: "operator", Controller: new(true)}}
		operator.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
		expectations.RunPod(ctx, workload.Client, operator)
		deleteBudgetOf(database)
		o.expectDeleted()
		o.expectNoWarning()
	})

	It("covers a Node that only its name links to the Machine", func() {
		o := start(withControlPlane, "unlinked", infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{JoinAfter: &metav1.Duration{Duration: time.Hour}}})
		Eventually(o.machine).Should(HaveField("Spec.ProviderID", Not(BeEmpty())))
		expectations.Create(ctx, workload.Client, expectations.NewNode(string(o.host)))
		database := o.protect()
		override := o.stop()
		o.expectBlockedBy(database)

		expectations.Delete(ctx, env.Client, override)
		Eventually(o.isCordoned).Should(BeFalse())
	})

	It("evicts nothing during a pause", func() {
		o := running("paused")
		database := o.protect()
		o.stop()
		o.expectBlockedBy(database)

		expectations.Edit(ctx, env.Client, o.owner, func(owner expectations.Conditioned) {
			owner.SetAnnotations(map[string]string{clusterv1.PausedAnnotation: ""})
		})
		Eventually(expectations.Condition(ctx, env.Client, o.owner, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))
		deleteBudgetOf(database)
		Consistently(expectations.Gone(ctx, workload.Client, database), closing.PollInterval+time.Second).Should(BeFalse())

		expectations.Edit(ctx, env.Client, o.owner, func(owner expectations.Conditioned) { owner.SetAnnotations(nil) })
		o.expectDeleted()
		Expect(expectations.Gone(ctx, workload.Client, database)(Default)).To(BeTrue())
	})

	It("follows a pre-drain hook, and still ends when only a finished Pod is left", func() {
		const hook = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/backup"
		o := running("hooked")
		web := expectations.RunPod(ctx, workload.Client, o.pod("web"))
		o.addFinishedJob()
		o.addHook(hook)
		o.stop()
		Eventually(expectations.Condition(ctx, env.Client, o.machine(Default), clusterv1.MachineDeletingCondition)).
			Should(Equal("True/" + clusterv1.MachineDeletingWaitingForPreDrainHookReason))
		Expect(o.isCordoned(Default)).To(BeFalse())

		expectations.Edit(ctx, env.Client, o.machine(Default), func(m *clusterv1.Machine) { delete(m.Annotations, hook) })
		o.expectDeleted()
		Expect(expectations.Gone(ctx, workload.Client, web)(Default)).To(BeTrue(), "only an eviction deletes Pods in this cluster")
	})

	It("is given up by the command that the first refusal names", func() {
		o := running("given-up")
		database := o.protect()
		o.stop()
		o.expectBlockedBy(database)

		advice := o.message(Default)
		Expect(runAdvice(advice, "--dry-run")).To(ContainSubstring(database.Name))
		Expect(runAdvice(strings.Replace(advice, "--drain-timeout 1m", "--drain-timeout 2s", 1), "--wait")).To(ContainSubstring(database.Name))
		o.expectDeleted()
		Eventually(expectations.Get(ctx, env.Client, o.owner)).Should(HaveField("Status.Verdict", And(
			HaveField("Reason", v1alpha1.DrainTimedOutReason), HaveField("Message", ContainSubstring("default/"+database.Name)))))
	})

	It("lets Bookings work again as soon as the drain that a user has given up has ended", func() {
		o := running("ended")
		database := o.protect()
		expectations.Edit(ctx, env.Client, o.owner, func(owner expectations.Conditioned) {
			switch owner := owner.(type) {
			case *v1alpha1.ScheduledMachine:
				owner.Spec.Schedule = environment.NeverOpen()
			case *v1alpha1.ScheduledPool:
				owner.Spec.Schedule = environment.NeverOpen()
			}
		})
		o.expectBlockedBy(database)

		runAdvice(strings.Replace(o.message(Default), "--drain-timeout 1m", "--drain-timeout 2s", 1))
		o.expectDeleted()
		Eventually(expectations.Gone(ctx, env.Client, environment.Override(o.owner, v1alpha1.OverrideStopped, time.Time{}))).Should(BeTrue())
	})

	It("names a Pod that its timeout has cost, although the window then opens", func() {
		o := running("reopened-late")
		database := o.protect()
		o.attachVolume()
		override := environment.Override(o.owner, v1alpha1.OverrideStopped, now.Now().Add(time.Hour))
		override.Spec.NodeDrainTimeout = "2s"
		expectations.Create(ctx, env.Client, override)
		Eventually(expectations.Gone(ctx, workload.Client, database)).Should(BeTrue())

		expectations.Delete(ctx, env.Client, override)
		Eventually(o.isCordoned).Should(BeFalse())
		Eventually(warningsAbout(o.owner)).Should(ContainElement(HaveField("Message", ContainSubstring("Still running (1): default/"+database.Name))))
		expectations.SetVolumes(ctx, workload.Client, string(o.host))
	})

	It("does not block the deletion of its Cluster", func() {
		kubeconfig, err := env.Management.Kubeconfig(workload.Config())
		Expect(err).NotTo(HaveOccurred())
		name := "deleted-" + rand.String(5)
		cluster, err := infrastructure.NewCluster(ctx, env.Client, infrastructure.ClusterOptions{Namespace: environment.Namespace, Name: name, Kubeconfig: kubeconfig})
		Expect(err).NotTo(HaveOccurred())

		o := start(name, name, infrav1.HostMachineSpec{}).whenReady()
		database := o.protect()
		o.stop()
		o.expectBlockedBy(database)

		Expect(env.Client.Delete(ctx, cluster)).To(Succeed())
		o.expectDeleted()
		Eventually(expectations.Gone(ctx, env.Client, cluster)).Should(BeTrue())
	})
},
	Entry("a ScheduledMachine", starter(startHost)),
	Entry("a pool", starter(startPool)),
)
