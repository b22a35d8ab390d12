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

package scheduledmachine_test

import (
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
)

// register creates another Cluster whose kubeconfig points to the suite's workload cluster.
func register(name string) *clusterv1.Cluster {
	GinkgoHelper()
	c, err := env.Register(ctx, name, workload.Config())
	Expect(err).NotTo(HaveOccurred())
	return c
}

var _ = Describe("A ScheduledMachine without a Cluster", func() {
	It("reports Error until the Cluster exists", func() {
		sm := create("clusterless", inCluster("late"))
		waitForPhase(sm, v1alpha1.PhaseError)
		Expect(condition(sm, v1alpha1.ScheduleActiveCondition)(Default)).To(Equal("False/ClusterNotFound"))
		why := message(sm, v1alpha1.ScheduleActiveCondition)(Default)
		Expect(why).To(HavePrefix("There is no Cluster late in namespace " + environment.Namespace + ": create it, or "))
		Eventually(events(sm, v1alpha1.ClusterNotFoundReason)).Should(ConsistOf(why))
		Expect(existingKinds(sm)(Default)).To(BeEmpty())

		By("deleting another one, which does not wait for the Cluster")
		astray := create("astray", inCluster("late"))
		waitForPhase(astray, v1alpha1.PhaseError)
		expectations.Delete(ctx, env.Client, astray)

		register("late")
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	})
})

var _ = It("The manager does not connect with a kubeconfig that names a file", func() {
	cfg := workload.Config()
	data, err := env.Management.Kubeconfig(cfg)
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err := clientcmd.Load(data)
	Expect(err).NotTo(HaveOccurred())
	file := filepath.Join(GinkgoT().TempDir(), "ca.crt")
	Expect(os.WriteFile(file, cfg.CAData, 0o600)).To(Succeed())
	for _, c := range kubeconfig.Clusters {
		c.CertificateAuthority = file
		c.CertificateAuthorityData = nil
	}
	data, err = clientcmd.Write(*kubeconfig)
	Expect(err).NotTo(HaveOccurred())
	Expect(infrastructure.NewCluster(ctx, env.Client, infrastructure.ClusterOptions{Namespace: environment.Namespace, Name: "with-file", Kubeconfig: data})).Error().NotTo(HaveOccurred())

	sm := create("with-file", inCluster("with-file"), environment.Taints("team=a:NoSchedule"))
	Eventually(message(sm, v1alpha1.NodeTaintedCondition)).Should(ContainSubstring("refers to certificate or token files"))
})

var _ = Describe("A paused ScheduledMachine", func() {
	It("creates and deletes nothing until its Cluster is unpaused", expectations.Periodic, func() {
		c := register("paused-cluster")
		pause := func(yes bool) {
			GinkgoHelper()
			expectations.Edit(ctx, env.Client, c, func(c *clusterv1.Cluster) { c.Spec.Paused = ptr.To(yes) })
		}
		sm := createReady("paused-cluster", inCluster(c.Name), grace("1h"))
		Expect(condition(sm, v1alpha1.PausedCondition)(Default)).To(Equal("False/NotPaused"))

		By("closing the window during a pause")
		pause(true)
		Eventually(condition(sm, v1alpha1.PausedCondition)).Should(Equal("True/Paused"))
		edit(sm, schedule(environment.NeverOpen()))
		expectNoMoreWrites(sm)
		Expect(sm.Status.Phase).To(Equal(v1alpha1.PhaseActive))
		Expect(machine(sm)(Default).Annotations).NotTo(HaveKey(v1alpha1.ShutdownSinceAnnotation))
		pause(false)
		waitForPhase(sm, v1alpha1.PhaseShuttingDown)

		By("setting killSwitch and deleting the ScheduledMachine during a pause")
		pause(true)
		Eventually(condition(sm, v1alpha1.PausedCondition)).Should(Equal("True/Paused"))
		edit(sm, killed(true))
		Expect(env.Client.Delete(ctx, sm)).To(Succeed())
		expectNoMoreWrites(sm)
		Expect(machine(sm)(Default).DeletionTimestamp).To(BeNil())

		pause(false)
		Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue())
		Expect(existingKinds(sm)(Default)).To(BeEmpty())
	})

	It("gets no finalizer until it is unpaused", func() {
		sm := create("paused-born", paused(true), schedule(environment.NeverOpen()))
		Eventually(condition(sm, v1alpha1.PausedCondition)).Should(Equal("True/Paused"))
		expectNoMoreWrites(sm)
		Expect(writes(sm, "scheduledmachines")).To(HaveLen(1))
		Expect(sm.Finalizers).To(BeEmpty())
		edit(sm, paused(false))
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Finalizers", ConsistOf(v1alpha1.ScheduledMachineFinalizer)))
	})
})

var _ = Describe("Deleting a Cluster", func() {
	It("deletes the Machine of a paused ScheduledMachine", expectations.Periodic, func() {
		alone := register("alone")
		sm := createReady("alone", inCluster("alone"))
		edit(sm, paused(true))
		Eventually(condition(sm, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))
		Expect(env.Client.Delete(ctx, alone)).To(Succeed())
		Eventually(expectations.Gone(ctx, env.Client, alone)).Should(BeTrue())
		Expect(existingKinds(sm)(Default)).To(BeEmpty())
		edit(sm, paused(false))
		Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue())
	})

	It("deletes its ScheduledMachines although it does not own them", func() {
		mortal := register("mortal")
		sm := create("mortal", inCluster("mortal"), schedule(environment.NeverOpen()), func(sm *v1alpha1.ScheduledMachine) {
			// Earlier releases made the Cluster an owner of the ScheduledMachine.
			sm.OwnerReferences = []metav1.OwnerReference{{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: mortal.Name, UID: mortal.UID}}
		})
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(WithTransform(owners, BeEmpty()))
		expectNoMoreWrites(sm)
		Expect(env.Client.Delete(ctx, mortal)).To(Succeed())
		Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue())
	})
})
