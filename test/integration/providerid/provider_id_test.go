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

package providerid_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// The specs share one container, so that the late Nodes wait for their provider IDs during the minute of the outage.
var _ = Describe("A host whose Node has no provider ID", Ordered, ContinueOnFailure, func() {
	var (
		late, empty, busy *v1alpha1.ScheduledMachine
		latePool, pool    *v1alpha1.ScheduledPool
		lateOwners        []expectations.Conditioned
		registered        time.Time
		// These hold the names of a ScheduledMachine's Machine and of a pool's Machine.
		emptyHosts, busyHosts []string
		jobs                  []*corev1.Pod
	)

	BeforeAll(func() {
		late = createScheduledMachine(slow, "late")
		empty = createScheduledMachine(broken, "empty")
		busy = createScheduledMachine(broken, "busy")
		var lateMembers, members []clusterv1.Machine
		latePool, lateMembers = createPool(slow)
		pool, members = createPool(broken)

		lateOwners = []expectations.Conditioned{late, &lateMembers[0], &lateMembers[1]}
		for _, owner := range lateOwners {
			register(slow, owner, corev1.ConditionFalse)
		}
		registered = time.Now()

		register(broken, empty, corev1.ConditionFalse)
		register(broken, &members[0], corev1.ConditionTrue)
		emptyHosts = []string{empty.Name, members[0].Name}

		for _, owner := range []expectations.Conditioned{busy, &members[1]} {
			register(broken, owner, corev1.ConditionTrue)
			busyHosts = append(busyHosts, owner.GetName())
			jobs = append(jobs, expectations.RunPod(ctx, broken.Client, expectations.NewPod("job-on-"+owner.GetName(), owner.GetName())))
		}
	})

	It("is deleted once it has no Pod, and not because of an outage", func() {
		By("closing the window")
		for _, sm := range []*v1alpha1.ScheduledMachine{empty, busy} {
			expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
		}
		expectations.Edit(ctx, env.Client, pool, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.NeverOpen() })
		Eventually(running(emptyHosts...)).WithTimeout(time.Minute).Should(BeEmpty())
		Eventually(expectations.Message(ctx, env.Client, busy, v1alpha1.ReadyCondition)).Should(ContainSubstring("waiting for Pod default/" + jobs[0].Name))
		Eventually(expectations.Get(ctx, env.Client, pool)).Should(HaveField("Status.Conditions",
			ContainElement(HaveField("Message", ContainSubstring("waiting for Pod default/"+jobs[1].Name)))))

		By("stopping the API server for a minute")
		Expect(broken.StopAPIServer()).To(Succeed())
		DeferCleanup(func() { Expect(broken.StartAPIServer(ctx)).To(Succeed()) })
		Consistently(running(busyHosts...)).WithTimeout(time.Minute).WithPolling(time.Second).Should(Equal(busyHosts))
		Eventually(expectations.Message(ctx, env.Client, busy, v1alpha1.IdleCheckFailedCondition)).Should(ContainSubstring("is unreachable"))
		Expect(broken.StartAPIServer(ctx)).To(Succeed())
		Eventually(expectations.Message(ctx, env.Client, busy, v1alpha1.ReadyCondition)).Should(ContainSubstring("waiting for Pod"))
		Expect(running(busyHosts...)(Default)).To(Equal(busyHosts))

		By("ending the Pods")
		for _, name := range busyHosts {
			Expect(expectations.Writes(broken.ControlPlane, expectations.ByManager, "nodes", client.ObjectKey{Name: name})).To(BeEmpty())
		}
		for _, job := range jobs {
			expectations.Delete(ctx, broken.Client, job, client.GracePeriodSeconds(0))
		}
		Eventually(running(busyHosts...)).Should(BeEmpty())
	})

	It("causes no Warning if the provider ID comes after a minute", func() {
		isHealthy := BeElementOf(v1alpha1.SeverityOK, v1alpha1.SeverityProgressing)
		isQuiet := func(g Gomega) {
			g.Expect(expectations.Condition(ctx, env.Client, late, v1alpha1.ReadyCondition)(g)).To(HavePrefix("True/"))
			g.Expect(expectations.Get(ctx, env.Client, late)(g).Status.Verdict.Severity).To(isHealthy)
			g.Expect(expectations.Get(ctx, env.Client, latePool)(g).Status.Verdict.Severity).To(isHealthy)
			for _, o := range append([]expectations.Conditioned{latePool}, lateOwners...) {
				g.Expect(eventsAbout(o)(g)).NotTo(ContainElement(Or(
					HaveField("Type", corev1.EventTypeWarning),
					HaveField("Message", ContainSubstring("providerID")),
				)))
			}
		}
		rest := max(time.Until(registered.Add(time.Minute)), time.Second)
		Consistently(isQuiet).WithTimeout(rest).WithPolling(time.Second).Should(Succeed())

		for _, owner := range lateOwners {
			link(slow, owner.GetName())
		}
		for _, owner := range lateOwners {
			Eventually(expectations.Condition(ctx, env.Client, owner, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
		}
		Eventually(expectations.Condition(ctx, env.Client, late, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Consistently(isQuiet).Should(Succeed())
	})
})
