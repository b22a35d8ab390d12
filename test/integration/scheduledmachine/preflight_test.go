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
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	hostcontrolplanev1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/controlplane/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("The preflight check", func() {
	It("gives a template an owner and notices its deletion before any window opens", func() {
		meta := metav1.ObjectMeta{Namespace: environment.Namespace, Name: "rotated"}
		template := expectations.Create(ctx, env.Client, &infrav1.HostMachineTemplate{ObjectMeta: meta})
		expectations.Create(ctx, env.Client, &hostbootstrapv1.HostConfigTemplate{ObjectMeta: meta})
		sm := create("rotated", fromTemplates(meta.Name), schedule(environment.NeverOpen()))
		Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("True/Accepted"))
		Expect(owners(expectations.Get(ctx, env.Client, template)(Default))).To(Equal([]string{"Cluster/" + cluster}))

		expectNoMoreWrites(sm)
		expectations.Delete(ctx, env.Client, template)
		now.Jump(minutes(now.Now(), 60))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("False/TemplateNotFound"))
		Eventually(events(sm, v1alpha1.TemplateNotFoundReason)).Should(HaveLen(1))
	})

	It("lets a corrected template replace only the Machine that has no host", func() {
		meta := metav1.ObjectMeta{Namespace: environment.Namespace, Name: "corrected"}
		template := expectations.Create(ctx, env.Client, &infrav1.HostMachineTemplate{ObjectMeta: meta})
		expectations.Create(ctx, env.Client, &hostbootstrapv1.HostConfigTemplate{ObjectMeta: meta})
		setHost := func(host infrav1.SimulatedMachine) {
			expectations.Edit(ctx, env.Client, template, func(t *infrav1.HostMachineTemplate) { t.Spec.Template.Spec.Simulated = host })
		}
		running := createReady("corrected-running", fromTemplates(meta.Name))
		setHost(infrav1.SimulatedMachine{StartError: "no such image"})
		failing, booting := create("corrected-failing", fromTemplates(meta.Name)), create("corrected-booting", fromTemplates(meta.Name))
		for _, sm := range []*v1alpha1.ScheduledMachine{failing, booting} {
			Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/NotReady"))
		}
		expectations.Edit(ctx, env.Client, named[infrav1.HostMachine](booting), func(h *infrav1.HostMachine) { h.Spec.ProviderID = "host://booting" })

		setHost(infrav1.SimulatedMachine{HeartbeatInterval: &metav1.Duration{Duration: 5 * time.Second}})
		now.Jump(minutes(now.Now(), 1))
		collected(condition(failing, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))

		now.Jump(minutes(now.Now(), 60))
		for _, sm := range []*v1alpha1.ScheduledMachine{running, booting} {
			Eventually(message(sm, v1alpha1.MachineUpToDateCondition)).Should(ContainSubstring("the template in spec.infrastructureRef"))
			Expect(events(sm, v1alpha1.MachineDeletedEvent)(Default)).To(BeEmpty())
		}
		Expect(events(failing, v1alpha1.MachineDeletedEvent)(Default)).To(ConsistOf(ContainSubstring("its template changed")))
		Expect(condition(failing, v1alpha1.MachineUpToDateCondition)(Default)).To(HavePrefix("True/"))
	})

	It("shares its requests between equal ScheduledMachines, and still notices a template that has changed", func() {
		meta := metav1.ObjectMeta{Namespace: environment.Namespace, Name: "alike"}
		template := expectations.Create(ctx, env.Client, &infrav1.HostMachineTemplate{ObjectMeta: meta})
		expectations.Create(ctx, env.Client, &hostbootstrapv1.HostConfigTemplate{ObjectMeta: meta})
		const pollPeriod = 55 * time.Minute
		now.Jump(now.Now().Truncate(pollPeriod).Add(pollPeriod)) // Start at the beginning of a poll period, so that each step below spans exactly one.
		opens := minutes(now.TransitionTime(), 450)
		var hosts []*v1alpha1.ScheduledMachine
		for _, name := range []string{"alike-a", "alike-b", "alike-c", "alike-d"} {
			sm := create(name, fromTemplates(meta.Name), schedule(environment.Window(opens, minutes(opens, 60))))
			Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("True/Accepted"))
			hosts = append(hosts, sm)
		}
		// requestsAt reconciles all ScheduledMachines at the given times, and returns the resource of each request that the
		// manager sends for them.
		requestsAt := func(times ...time.Time) (resources []string) {
			began := time.Now()
			for _, t := range times {
				now.Jump(t)
				for _, sm := range hosts {
					expectations.Reconcile(ctx, env.Client, sm)
				}
			}
			requests, err := env.Management.Audit(func(e controlplane.AuditEvent) bool {
				return e.Received.After(began) && strings.HasPrefix(e.Name, meta.Name) && expectations.ByManager(e) && e.Resource != "scheduledmachines"
			})
			Expect(err).NotTo(HaveOccurred())
			for _, e := range requests {
				resources = append(resources, e.Resource)
			}
			return resources
		}
		templates := []string{"hostconfigtemplates", "hostmachinetemplates"}
		names := []string{"secrets", "secrets", "secrets", "secrets"}
		dryRuns := []string{"hostconfigs", "hostmachines", "machines"}

		By("letting an hour pass without changes")
		start := now.Now()
		Expect(requestsAt(minutes(start, 15), minutes(start, 30), minutes(start, 45), minutes(start, 60))).To(ConsistOf(templates))

		By("editing a template")
		expectations.Edit(ctx, env.Client, template, func(t *infrav1.HostMachineTemplate) { t.Spec.Template.Spec.Simulated.NodeName = "edited" })
		Expect(requestsAt(minutes(start, 120))).To(ConsistOf(slices.Concat(templates, names, dryRuns)))

		By("approaching the window")
		Expect(requestsAt(minutes(opens, -120), minutes(opens, -100))).To(ConsistOf(slices.Concat(templates, names, dryRuns)))
	})

	It("warns about version skew, or waits until the control plane has been upgraded", expectations.Periodic, func() {
		c := register("upgraded")
		controlPlane := &hostcontrolplanev1.HostControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: c.Name}}
		newer := func(sm *v1alpha1.ScheduledMachine) { sm.Spec.ClusterName, sm.Spec.Version = c.Name, "v1.37.0" }
		waits := create("skew-waits", newer)
		warns := createReady("skew-warns", newer, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.VersionSkewPolicy = v1alpha1.VersionSkewPolicyWarn })
		Expect(condition(warns, v1alpha1.ObjectsValidCondition)(Default)).To(Equal("True/VersionSkew"))
		Eventually(condition(waits, v1alpha1.ObjectsValidCondition)).Should(Equal("False/VersionSkew"))
		Expect(condition(waits, v1alpha1.ReadyCondition)(Default)).To(Equal("False/VersionSkew"))
		for _, sm := range []*v1alpha1.ScheduledMachine{warns, waits} {
			Eventually(events(sm, v1alpha1.VersionSkewReason)).Should(ConsistOf(ContainSubstring("has version v1.36.3")))
		}

		By("starting an upgrade that only the control plane object reports")
		expectations.Edit(ctx, env.Client, controlPlane, func(cp *hostcontrolplanev1.HostControlPlane) {
			cp.Spec.Version, cp.Annotations = "v1.37.0", map[string]string{clusterv1.PausedAnnotation: ""}
		})
		Eventually(func(g Gomega) string {
			now.Jump(now.Now().Add(time.Second))
			return condition(waits, v1alpha1.MachineReadyCondition)(g)
		}).Should(Equal("False/ControlPlaneNotStable"))
		Expect(existingKinds(waits)(Default)).To(BeEmpty())

		By("finishing the upgrade")
		expectations.Edit(ctx, env.Client, controlPlane, func(cp *hostcontrolplanev1.HostControlPlane) { cp.Annotations = nil })
		Eventually(condition(waits, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(condition(warns, v1alpha1.ObjectsValidCondition)).Should(Equal("True/Accepted"))
	})
})
