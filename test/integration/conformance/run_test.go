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

package conformance_test

import (
	"regexp"
	"syscall"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("A run", func() {
	It("passes in another provider's suite, and changes no existing pool", func() {
		team := map[string]string{"team": "ci"}
		source := addPool("workers", "hosts", 1, func(pool *clusterv1.MachineDeployment) {
			pool.Labels = team
			pool.Spec.Selector.MatchLabels = team
			pool.Spec.Template.Labels = team
		})
		// This schedule would keep a pool with the source's labels from hibernating.
		createForSpec(environment.ScheduledPool(clusterName, "team", func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.MachineDeployment = ""
			sp.Spec.Selector = &metav1.LabelSelector{MatchLabels: team}
			sp.Spec.Inside.Replicas = source.Spec.Replicas
		}))
		// A Booking of the whole Cluster would wake this pool.
		sleeping := addPool("sleeping", "hosts", 0, nil)
		createForSpec(environment.ScheduledPool(clusterName, "sleeping", func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = environment.NeverOpen()
		}))
		machines := &clusterv1.MachineList{}
		Eventually(func(g Gomega) {
			g.Expect(env.Client.List(ctx, machines, client.InNamespace(environment.Namespace), client.MatchingLabels(team))).To(Succeed())
			g.Expect(machines.Items).To(HaveLen(1))
		}).Should(Succeed())

		session := startExample("workers")
		Eventually(session, runTimeout).Should(gexec.Exit(0))

		Expect(session).To(gbytes.Say("1 Passed"))
		expectNoObjectOfARun()
		Expect(expectations.Get(ctx, env.Client, &machines.Items[0])(Default).DeletionTimestamp).To(BeNil())
		for _, pool := range []*clusterv1.MachineDeployment{source, sleeping} {
			Expect(expectations.Get(ctx, env.Client, pool)(Default).Generation).To(BeEquivalentTo(1), "generation of %s", pool.Name)
		}
	})

	It("passes if a Node registers without a provider ID just as its pool stops", expectations.Periodic, func() {
		faults := infrav1.SimulatedMachine{JoinAfter: &metav1.Duration{Duration: 10 * time.Second}, RegistersWhileStopping: true}
		Expect(env.AddMachineTemplates(ctx, "late", infrav1.HostMachineSpec{Simulated: faults})).To(Succeed())
		addPool("late", "late", 0, nil)

		session := startCommand("late")
		Eventually(session, runTimeout).Should(gbytes.Say("Step 5 of 6"))
		Eventually(func(g Gomega) []corev1.Node {
			nodes := &corev1.NodeList{}
			g.Expect(workload.Client.List(ctx, nodes)).To(Succeed())
			return nodes.Items
		}).Should(ContainElement(And(HaveField("Name", HavePrefix("conformance-")), HaveField("Spec.ProviderID", BeEmpty()))))
		Eventually(session, runTimeout).Should(gexec.Exit(0))

		Expect(session).To(gbytes.Say("PASSED"))
		expectNoObjectOfARun()
	})

	It("prints the status of a failed wait, and cleans up", func() {
		addTemplates("broken", time.Hour)
		addPool("broken", "broken", 0, nil)

		session := startCommand("broken", "--timeout", "5s")
		Eventually(session).Should(gexec.Exit(1))

		Expect(session).To(gbytes.Say(`^This test creates hosts`))
		Expect(session).To(gbytes.Say(`FAILED: waited 5s for a new Node that is Ready and tainted, but the Machine \S+ has no Node`))
		Expect(session).To(gbytes.Say(`ScheduledMachine conformance-\w+:\n(  .*\n)*  MachineReady=\w+ \(\w+\) \S`))
		Expect(session.Err).To(gbytes.Say("step 1 failed"))
		expectNoObjectOfARun()
	})

	DescribeTable("cleans up after Ctrl-C",
		func(startRun func(pool string) *gexec.Session, interruptAfter string) {
			session := startRun("empty")
			Eventually(session, runTimeout).Should(gbytes.Say("%s", interruptAfter))

			signalGroup(session, syscall.SIGINT)
			Eventually(session).Should(gexec.Exit())

			Expect(session.ExitCode()).NotTo(BeZero())
			Expect(session).To(gbytes.Say("All objects of this run are deleted"))
			expectNoObjectOfARun()
		},
		Entry("in make conformance, while it holds the deletion of a Machine", startMake, "Waiting for the deletion of the Machine to begin"),
		Entry("in a suite, while its pool is booked", expectations.Periodic, startExample, "Created Booking"),
	)

	It("notices a remaining Secret, and passes without it on the pool of a ClusterClass", expectations.Periodic, func() {
		_, err := env.AddClass(ctx, "class", environment.WithInlineVariables)
		Expect(err).NotTo(HaveOccurred())
		managed, err := env.AddTopologyWorkload(ctx, "managed", "class", controlplane.Options{ControllerManager: true}, environment.Workers("md-0", 1))
		Expect(err).NotTo(HaveOccurred())
		var source *clusterv1.MachineDeployment
		Eventually(func(g Gomega) { source = expectations.MachineDeployment(ctx, env.Client, managed.Cluster, "md-0")(g) }).Should(Succeed())
		machines := expectations.WaitForMachines(ctx, env.Client, source, 1)

		session := startCommand(source.Name)
		Eventually(session).Should(gbytes.Say("Step 1 of 6"))
		run := regexp.MustCompile(`conformance-\w+`).Find(session.Out.Contents())
		leak := expectations.Create(ctx, env.Client, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: string(run) + "-user-data"},
		})
		Eventually(session, runTimeout).Should(gbytes.Say("Still waiting: the Secret %s still exists", leak.Name))
		Expect(env.Client.Delete(ctx, leak)).To(Succeed())
		Eventually(session).Should(gexec.Exit(0))

		Expect(session).To(gbytes.Say("PASSED"))
		expectNoObjectOfARun()
		Expect(expectations.WaitForMachines(ctx, env.Client, source, 1)).To(Equal(machines))
		template := &infrav1.HostMachineTemplate{}
		Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: source.Namespace, Name: source.Spec.Template.Spec.InfrastructureRef.Name}, template)).To(Succeed())
	})
})

// createForSpec creates an object that is deleted after the spec.
func createForSpec(object client.Object) {
	GinkgoHelper()
	Expect(env.Client.Create(ctx, object)).To(Succeed())
	DeferCleanup(func() {
		Expect(env.Client.Delete(ctx, object)).To(Succeed())
		Eventually(env.Client.Get).WithArguments(ctx, client.ObjectKeyFromObject(object), object).Should(MatchError(apierrors.IsNotFound, "IsNotFound"))
	})
}

// expectNoObjectOfARun checks that no object of a conformance run is left. It does not wait, because a run ends only
// after its cleanup.
func expectNoObjectOfARun() {
	GinkgoHelper()
	for _, list := range []client.ObjectList{
		&v1alpha1.ScheduledMachineList{}, &v1alpha1.ScheduledPoolList{}, &v1alpha1.BookingList{}, &v1alpha1.ScheduleOverrideList{},
		&clusterv1.MachineDeploymentList{}, &clusterv1.MachineList{}, &infrav1.HostMachineList{},
	} {
		Expect(env.Client.List(ctx, list, client.InNamespace(environment.Namespace))).To(Succeed())
		Expect(meta.ExtractList(list)).NotTo(ContainElement(HaveField("GetName()", HavePrefix("conformance-"))))
	}
	nodes := &corev1.NodeList{}
	Expect(workload.Client.List(ctx, nodes)).To(Succeed())
	Expect(nodes.Items).NotTo(ContainElement(HaveField("Name", HavePrefix("conformance-"))))
}
