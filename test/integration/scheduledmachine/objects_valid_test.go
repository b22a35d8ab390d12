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
	"net"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// hostSpec sets the spec of the embedded HostMachine.
func hostSpec(text string) change {
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.InfrastructureSpec.Spec.Raw = []byte(text) }
}

var _ = Describe("ObjectsValid", func() {
	DescribeTable("names the invalid field while the window is closed", func(name, reason string, mistake change, messageParts ...string) {
		sm := create(name, schedule(environment.NeverOpen()), mistake)
		Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("False/" + reason))
		why := message(sm, v1alpha1.ObjectsValidCondition)(Default)
		for _, part := range messageParts {
			Expect(why).To(ContainSubstring(part))
		}
		Expect(condition(sm, v1alpha1.ReadyCondition)(Default)).To(Equal("False/" + reason))
		Eventually(events(sm, reason)).Should(ConsistOf(why))
		expectNoMoreWrites(sm)
		Expect(existingKinds(sm)(Default)).To(BeEmpty())
	},
		Entry("a misspelt field", "misspelt", v1alpha1.UnknownFieldReason,
			hostSpec(`{"simulatd":{"nodeName":"x"}}`), `spec.infrastructureSpec: unknown field "spec.simulatd"`),
		Entry("an invalid value and a misspelt field", "refused", v1alpha1.CreateFailedReason,
			hostSpec(`{"simulatd":{},"backend":"unheard-of"}`), "spec.simulatd", "from spec.infrastructureSpec", "spec.backend", "unheard-of"),
		Entry("a missing template and an unknown kind", "absent", v1alpha1.CreateFailedReason,
			func(sm *v1alpha1.ScheduledMachine) {
				sm.Spec.BootstrapSpec, sm.Spec.BootstrapRef = nil, &v1alpha1.TemplateReference{APIGroup: bootstrapGroup, Kind: "HostConfigTemplate", Name: "absent"}
				sm.Spec.InfrastructureSpec.Kind = "HostMachin"
			}, "spec.infrastructureSpec refers to kind HostMachin", "install its provider", "spec.bootstrapRef: HostConfigTemplate absent", "create the template or refer to a different one"),
	)

	It("becomes True when the template appears, and adds no dry run to the creation of the Machine", expectations.Periodic, func() {
		sm := create("later", schedule(environment.NeverOpen()), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.BootstrapSpec, sm.Spec.BootstrapRef = nil, &v1alpha1.TemplateReference{APIGroup: bootstrapGroup, Kind: "HostConfigTemplate", Name: "later"}
		})
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("False/TemplateNotFound"))
		expectations.Create(ctx, env.Client, &hostbootstrapv1.HostConfigTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "later"}})
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/OutOfWindow"))

		dryRunsBefore := func(t time.Time) int {
			events, err := env.Management.Audit(func(e controlplane.AuditEvent) bool {
				return e.DryRun && e.Received.Before(t) && e.Namespace == sm.Namespace && e.Name == sm.Name && expectations.ByManager(e)
			})
			Expect(err).NotTo(HaveOccurred())
			return len(events)
		}
		edge := now.TransitionTime()
		edit(sm, schedule(environment.Window(edge, minutes(edge, 60))))
		Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("True/Accepted"))
		expectNoMoreWrites(sm)
		before := dryRunsBefore(time.Now())
		Expect(before).NotTo(BeZero())
		now.Jump(edge)
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(dryRunsBefore(writes(sm, "machines", "create")[0].Received)).To(Equal(before), "no dry run delays the Machine")
	})

	It("reports an unknown field without blocking the Machine", expectations.Periodic, func() {
		sm := create("misspelt-open", hostSpec(`{"simulatd":{},"backend":"unheard-of"}`))
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/CreateFailed"), "a value that its kind refuses")
		Expect(message(sm, v1alpha1.MachineReadyCondition)(Default)).To(And(ContainSubstring("spec.infrastructureSpec"), ContainSubstring("spec.backend")))
		edit(sm, hostSpec(`{"simulatd":{}}`))
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(HavePrefix("True/"))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("False/UnknownField"))
		Expect(sm.Status.Phase).To(Equal(v1alpha1.PhaseActive))
		edit(sm, hostSpec(`{}`))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	})

	It("is Unknown while a quota is exhausted, and the Machine is created afterwards", expectations.Periodic, func() {
		full := expectations.Quota(ctx, env.Client, environment.Namespace, "full", corev1.ResourceList{
			"count/hostmachines." + infrastructureGroup: resource.MustParse("0"),
		})
		const refusal = "exceeded quota: full"
		Eventually(func() error {
			return env.Client.Create(ctx, &infrav1.HostMachine{ObjectMeta: metav1.ObjectMeta{Namespace: full.Namespace, Name: "tried"}}, client.DryRunAll)
		}).Should(MatchError(ContainSubstring(refusal)))
		later, now := create("crowded-later", schedule(environment.NeverOpen())), create("crowded")
		Eventually(condition(later, v1alpha1.ObjectsValidCondition)).Should(Equal("Unknown/NotChecked"))
		Eventually(message(later, v1alpha1.ObjectsValidCondition)).Should(HaveSuffix(refusal))
		Eventually(message(now, v1alpha1.MachineReadyCondition)).Should(ContainSubstring(refusal))
		expectations.Delete(ctx, env.Client, full)
		Eventually(condition(now, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	})

	It("is Unknown while a provider's webhook is down", func() {
		gone, err := net.Listen("tcp", "127.0.0.1:0")
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(gone.Close)
		go func() {
			for {
				connection, err := gone.Accept()
				if err != nil {
					return // The listener was closed at the end of the spec.
				}
				_ = connection.Close()
			}
		}()
		only := map[string]string{"webhook": environment.Namespace}
		expectations.Create(ctx, env.Client, environment.HostWebhook("down", gone.Addr(), only))
		labelled := func(value string) *v1alpha1.ScheduledMachine {
			return create("webhook-"+value, schedule(environment.NeverOpen()), func(sm *v1alpha1.ScheduledMachine) {
				sm.Spec.InfrastructureSpec.Metadata = &v1alpha1.EmbeddedMetadata{Labels: only}
			})
		}
		// The API server may take a moment to start calling a new webhook.
		Eventually(func(g Gomega) {
			sm := labelled(rand.String(5))
			Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).ShouldNot(BeEmpty())
			g.Expect(condition(sm, v1alpha1.ObjectsValidCondition)(g)).To(Equal("Unknown/NotChecked"))
			g.Expect(message(sm, v1alpha1.ObjectsValidCondition)(g)).To(ContainSubstring("down.example.com"))
			g.Expect(condition(sm, v1alpha1.ReadyCondition)(g)).To(Equal("True/OutOfWindow"))
			g.Expect(events(sm, v1alpha1.CreateFailedReason)(g)).To(BeEmpty())
		}).Should(Succeed())
	})
})

var _ = It("ObjectsValid warns about a shutdown notice that covers a whole window", func() {
	sm := create("long-notice", schedule(v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9"}}), func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.ShutdownNotice = append(sm.Spec.ShutdownNotice, "2h")
	})
	Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("True/NoticeTooLong"))
})
