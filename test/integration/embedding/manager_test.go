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
	"errors"
	"io"
	"net/http"
	"os"
	"syscall"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// runningManager is a manager process with functions that read its endpoints.
type runningManager struct {
	*process.Process
	readiness, metrics func(Gomega) string
}

func startManager(cfg *rest.Config) runningManager {
	GinkgoHelper()
	reserved, err := ports.ReserveN(2)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return ports.Release(reserved...) })
	get := func(address string) func(Gomega) string {
		return func(g Gomega) string {
			response, err := http.Get("http://" + address)
			g.Expect(err).NotTo(HaveOccurred())
			body, err := io.ReadAll(response.Body)
			g.Expect(errors.Join(err, response.Body.Close())).To(Succeed())
			return string(body)
		}
	}
	health, diagnostics := reserved[0].Address(), reserved[1].Address()
	return runningManager{
		untilSpecEnds(env.StartManagerProcess(ctx, cfg,
			"--health-addr="+health, "--diagnostics-address="+diagnostics, "--insecure-diagnostics", "--feature-gates=ScheduledPools=true")),
		get(health + "/readyz"), get(diagnostics + "/metrics"),
	}
}

func reportState(resource, state string) OmegaMatcher {
	return ContainSubstring(`caap5spot_api_state{resource=%q,state=%q} 1`, resource, state)
}

var _ = Describe("The manager", func() {
	It("runs the features that its ClusterRole allows, and keeps a saved size until it may read ScheduledPools", func() {
		first := startManager(nil)
		md := expectations.Create(ctx, env.Client, environment.MachineDeployment(clusterName, "hibernated", className, 1))
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(clusterName, md.Name), func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule, sp.Spec.Inside = environment.NeverOpen(), nil
		})
		size := expectations.PoolSize(ctx, env.Client, md)
		Eventually(size).Should(Equal("0"))
		Expect(first.Stop()).To(Succeed())

		m := startManager(grant("no-pools", "scheduledpools"))
		Eventually(m.readiness).Should(Equal("ok"))
		Eventually(m.metrics).Should(reportState("scheduledpools.5spot.finos.org", "Forbidden"))
		const remedy = "grant the manager get, list and watch on scheduledpools.5spot.finos.org"
		Expect(os.ReadFile(m.LogPath())).To(ContainSubstring(remedy))
		shared := expectations.Create(ctx, env.Client, &v1alpha1.SharedSchedule{
			ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "always"}, Spec: environment.AlwaysOpen(),
		})
		expectTaintedMachine("limited-role", func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: shared.Name}}
		})
		Eventually(expectations.Get(ctx, env.Client, shared)).Should(HaveField("Status.Users", HaveValue(BeEquivalentTo(1))))
		Eventually(expectations.Message(ctx, env.Client, md, pool.ReplicasScheduledCondition)).Should(ContainSubstring(remedy))
		Expect(size(Default)).To(Equal("0"))

		By("granting the permission, without a restart")
		grant("no-pools")
		Eventually(expectations.Condition(ctx, env.Client, md, pool.ReplicasScheduledCondition)).Should(Equal("True/OutOfWindow"))
		Eventually(m.metrics).ShouldNot(ContainSubstring(`state="Forbidden"`))
		expectations.Delete(ctx, env.Client, sp)
		Eventually(size).Should(Equal("1"))
	})

	It("keeps a Machine whose override it may not read", func() {
		first := startManager(nil)
		sm := expectTaintedMachine("overridden")
		Expect(first.Stop()).To(Succeed())
		override := expectations.Create(ctx, env.Client, environment.Override(sm, v1alpha1.OverrideStarted, time.Now().Add(time.Hour)))
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })

		startManager(grant("no-overrides", "scheduleoverrides"))
		Eventually(ready(sm)).Should(Equal("False/ScheduleNotFound"))
		Expect(conditions.GetMessage(sm, v1alpha1.ReadyCondition)).To(ContainSubstring("ScheduleOverrides cannot be read"))
		Expect(expectations.Writes(env.Management, expectations.ByManager, "machines", client.ObjectKeyFromObject(sm))).NotTo(ContainElement(HaveField("Verb", "delete")))

		By("granting the permission when no override is left to trigger a reconcile")
		expectations.Delete(ctx, env.Client, override)
		grant("no-overrides")
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
	})

	It("starts but does not stop Machines while it may not read Bookings", func() {
		const remedy = "grant the manager get, list and watch on bookings.5spot.finos.org"
		startManager(grant("no-bookings", "bookings"))
		md := expectations.Create(ctx, env.Client, environment.MachineDeployment(clusterName, "maybe-booked", className, 0))
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(clusterName, md.Name))
		sm := expectTaintedMachine("maybe-booked")
		size := expectations.PoolSize(ctx, env.Client, md)
		Eventually(size).Should(Equal("2"))

		expectations.Edit(ctx, env.Client, sp, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.NeverOpen() })
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
		Eventually(expectations.Message(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(ContainSubstring(remedy))
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(ContainSubstring(remedy))
		Expect(sm.Status.MachineRef).NotTo(BeNil())
		Expect(size(Default)).To(Equal("2"))

		grant("no-bookings")
		Eventually(size).Should(Equal("0"))
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
	})

	It("is not ready without any permission, and stops on SIGTERM", func() {
		cfg, err := env.Management.ConfigFor("nobody")
		Expect(err).NotTo(HaveOccurred())
		m := startManager(cfg)
		Eventually(os.ReadFile).WithArguments(m.LogPath()).Should(ContainSubstring("Starting workers"))
		Expect(m.readiness(Default)).To(ContainSubstring("[-]cache failed"))
		Expect(m.Signal(syscall.SIGTERM)).To(Succeed())
		Eventually(m.Done()).Should(BeClosed())
		Expect(m.Err()).NotTo(HaveOccurred())
	})

	It("schedules MachineDeployments without the MachinePool CRD", func() {
		crd := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: "machinepools.cluster.x-k8s.io"}}
		expectations.DeleteCRD(ctx, env.Client, crd)
		crd.ObjectMeta = metav1.ObjectMeta{Name: crd.Name, Labels: crd.Labels}
		m := startManager(nil)
		Eventually(m.metrics).Should(reportState(crd.Name, "NotInstalled"))

		md := environment.MachineDeployment(clusterName, "selected", className, 0)
		md.Labels = map[string]string{"hours": "office"}
		selecting := expectations.Create(ctx, env.Client, environment.ScheduledPool(clusterName, "selecting"), func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.MachineDeployment, sp.Spec.Selector = "", metav1.SetAsLabelSelector(md.Labels)
		})
		Eventually(expectations.PoolSize(ctx, env.Client, expectations.Create(ctx, env.Client, md))).Should(Equal("2"))
		Eventually(ready(selecting)).Should(HavePrefix("True/"))
		message := expectations.Message(ctx, env.Client, expectations.Create(ctx, env.Client, environment.ScheduledPool(clusterName, "of-machinepool"),
			func(sp *v1alpha1.ScheduledPool) {
				sp.Spec.MachineDeployment, sp.Spec.MachinePool, sp.Spec.NodeDrainTimeout = "", "spot", ""
			}), v1alpha1.ReadyCondition)
		Eventually(message).Should(ContainSubstring("MachinePools are not installed"))

		By("installing the CRD, without a restart")
		Expect(crds.Install(ctx, env.Management.Config(), crd)).To(Succeed())
		Eventually(message).Should(ContainSubstring("has no MachinePool"))
	})
})
