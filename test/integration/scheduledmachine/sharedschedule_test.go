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
	"fmt"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// apply applies a manifest as Flux does.
func apply(o client.Object, kind string) {
	GinkgoHelper()
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	Expect(err).NotTo(HaveOccurred())
	delete(content, "status")
	applied := &unstructured.Unstructured{Object: content}
	applied.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
	Expect(env.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner("kustomize-controller"), client.ForceOwnership)).To(Succeed())
}

func sharedSchedule(name string, spec v1alpha1.Schedule) *v1alpha1.SharedSchedule {
	return &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}, Spec: spec}
}

func refersTo(shared *v1alpha1.SharedSchedule) change {
	return schedule(v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: shared.Name}})
}

func users(shared *v1alpha1.SharedSchedule) func(Gomega) *int32 {
	return func(g Gomega) *int32 { return expectations.Get(ctx, env.Client, shared)(g).Status.Users }
}

var _ = Describe("A SharedSchedule", func() {
	It("updates the status of each of its users once per edit", expectations.Periodic, func() {
		opens, later := now.TransitionTime(), minutes(now.TransitionTime(), 60)
		holidays := expectations.Create(ctx, env.Client, sharedSchedule("holidays", environment.NeverOpen()))
		hours := environment.Window(opens, minutes(opens, 10))
		hours.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: holidays.Name, Namespace: holidays.Namespace}}
		office := expectations.Create(ctx, env.Client, sharedSchedule("office", hours))
		all := make([]*v1alpha1.ScheduledMachine, 30)
		for i := range all {
			all[i] = create(fmt.Sprintf("sharing-%d", i), refersTo(office))
		}
		activation := func(sm *v1alpha1.ScheduledMachine) func(Gomega) time.Time {
			return func(g Gomega) time.Time {
				next := expectations.Get(ctx, env.Client, sm)(g).Status.NextActivation
				g.Expect(next).NotTo(BeNil())
				return next.Time
			}
		}
		for _, sm := range all {
			Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).ShouldNot(BeEmpty())
			Eventually(condition(sm, v1alpha1.ScheduleActiveCondition)).Should(Equal("False/OutOfWindow"))
			Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("True/Accepted"), "preflight checks are limited, so some run later")
			expectTransitions(sm, opens, minutes(opens, 10))
		}
		Eventually(expectations.Condition(ctx, env.Client, office, v1alpha1.ReadyCondition)).Should(Equal("True/OutOfWindow"))
		Expect(office.Status.Active).To(HaveValue(BeFalse()))
		Expect(office.Status.NextTransitionTime.Time).To(BeTemporally("==", opens))

		Eventually(users(office)).Should(HaveValue(BeEquivalentTo(len(all))))

		By("moving its window")
		edited := time.Now()
		expectations.Edit(ctx, env.Client, office, func(s *v1alpha1.SharedSchedule) {
			s.Spec.Windows = environment.Window(later, minutes(later, 10)).Windows
		})
		for _, sm := range all {
			Eventually(activation(sm)).Should(BeTemporally("==", later))
		}

		By("adding a holiday to the imported exceptions")
		day := later.UTC().Format(time.DateOnly)
		expectations.Edit(ctx, env.Client, holidays, func(s *v1alpha1.SharedSchedule) {
			s.Spec.Exceptions = []v1alpha1.Exception{{From: day, To: day, Active: new(false)}}
		})
		for _, sm := range all {
			Eventually(activation(sm)).Should(BeTemporally(">=", later.UTC().Truncate(24*time.Hour).Add(24*time.Hour)))
		}
		for _, sm := range all {
			Expect(slices.DeleteFunc(writes(sm, "scheduledmachines"), func(e controlplane.AuditEvent) bool { return e.Received.Before(edited) })).To(HaveLen(2), sm.Name)
		}
		Eventually(func() []controlplane.AuditEvent {
			written := expectations.Writes(env.Management, expectations.ByManager, "sharedschedules", client.ObjectKeyFromObject(office))
			return slices.DeleteFunc(written, func(e controlplane.AuditEvent) bool { return e.Received.Before(edited) })
		}).Should(HaveLen(2), "one for each edit")
	})

	It("counts the ScheduledMachines, ScheduledPools and SharedSchedules that use it", func() {
		counted := expectations.Create(ctx, env.Client, sharedSchedule("counted", v1alpha1.Schedule{OnDemand: true}))
		Eventually(users(counted)).Should(HaveValue(BeZero()))
		imports := v1alpha1.Schedule{ExceptionsFrom: []v1alpha1.ScheduleReference{{Name: counted.Name}, {Name: counted.Name}}}
		create("counted", refersTo(counted))
		importer := expectations.Create(ctx, env.Client, sharedSchedule("importer", imports))
		pool := expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, "counted", func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = imports }))
		Eventually(users(counted)).Should(HaveValue(BeEquivalentTo(3)))

		expectations.Edit(ctx, env.Client, importer, func(s *v1alpha1.SharedSchedule) { s.Spec = environment.AlwaysOpen() })
		Eventually(users(counted)).Should(HaveValue(BeEquivalentTo(2)))
		expectations.Delete(ctx, env.Client, pool)
		Eventually(users(counted)).Should(HaveValue(BeEquivalentTo(1)))
	})

	It("starts the grace period at an edit, and keeps the Machine when it is deleted", expectations.MainPath, func() {
		opened := now.TransitionTime()
		declared := sharedSchedule("edited", environment.Window(opened, minutes(opened, 600)))
		office := expectations.Create(ctx, env.Client, declared.DeepCopy())
		sm := create("edited", refersTo(office), grace("1h"))
		now.Jump(minutes(opened, 30))
		waitForPhase(sm, v1alpha1.PhaseActive)
		uid := machine(sm)(Default).UID
		Eventually(expectations.Condition(ctx, env.Client, office, v1alpha1.ReadyCondition)).Should(Equal("True/InWindow"))

		By("applying both manifests again")
		apply(declared, "SharedSchedule")
		apply(environment.ScheduledMachine(cluster, sm.Name, refersTo(office), grace("1h")), "ScheduledMachine")
		expectNoMoreWrites(sm)
		Expect(sm.Status.Phase).To(Equal(v1alpha1.PhaseActive))
		Expect(expectations.Get(ctx, env.Client, office)(Default).Status.Active).To(HaveValue(BeTrue()))

		By("closing the window with an edit, long after it opened")
		edited := now.Now()
		expectations.Edit(ctx, env.Client, office, func(s *v1alpha1.SharedSchedule) { s.Spec = environment.NeverOpen() })
		waitForPhase(sm, v1alpha1.PhaseShuttingDown)
		expectGracePeriodAfter(sm, edited)
		expectations.Edit(ctx, env.Client, office, func(s *v1alpha1.SharedSchedule) { s.Spec = declared.Spec })
		waitForPhase(sm, v1alpha1.PhaseActive)

		By("deleting the SharedSchedule")
		expectations.Delete(ctx, env.Client, office)
		waitForPhase(sm, v1alpha1.PhaseError)
		Expect(condition(sm, v1alpha1.ScheduleActiveCondition)(Default)).To(Equal("False/ScheduleNotFound"))
		Eventually(events(sm, v1alpha1.ScheduleNotFoundReason)).Should(ConsistOf(HavePrefix("There is no SharedSchedule edited in namespace " + environment.Namespace)))
		now.Jump(minutes(opened, 700))
		expectNoMoreWrites(sm)
		Expect(machine(sm)(Default)).To(And(HaveField("UID", uid), HaveField("DeletionTimestamp", BeNil())))

		By("recreating it after its window has closed")
		expectations.Create(ctx, env.Client, declared.DeepCopy())
		waitForPhase(sm, v1alpha1.PhaseShuttingDown)
	})

	It("applies its override to the users that have none of their own", expectations.Periodic, func() {
		opened := now.TransitionTime()
		until := minutes(opened, 30)
		office := expectations.Create(ctx, env.Client, sharedSchedule("stopped", environment.Window(opened, minutes(opened, 600))))
		follows, started := create("follows", refersTo(office), grace("1h")), create("started", refersTo(office), grace("1h"))
		now.Jump(opened)
		waitForPhase(follows, v1alpha1.PhaseActive)
		expectations.Create(ctx, env.Client, environment.Override(started, v1alpha1.OverrideStarted, minutes(until, 30)))
		Eventually(condition(started, v1alpha1.ScheduleActiveCondition)).Should(Equal("True/OverriddenOn"))

		override := environment.Override(started, v1alpha1.OverrideStopped, until)
		override.Name = office.Name + v1alpha1.SharedScheduleOverrideSuffix
		expectations.Create(ctx, env.Client, override)
		waitForPhase(follows, v1alpha1.PhaseShuttingDown)
		Expect(message(follows, v1alpha1.ScheduleActiveCondition)(Default)).To(HaveSuffix("stopped by anna (SharedSchedule stopped)."))
		Eventually(expectations.Condition(ctx, env.Client, office, v1alpha1.ReadyCondition)).Should(Equal("True/OverriddenOff"))
		Eventually(expectations.Get(ctx, env.Client, override)).Should(beTiedWithoutOwner())
		expectNoMoreWrites(started)
		Expect(condition(started, v1alpha1.ScheduleActiveCondition)(Default)).To(Equal("True/OverriddenOn"))

		now.Jump(until)
		waitForPhase(follows, v1alpha1.PhaseActive)
		Eventually(condition(follows, v1alpha1.ScheduleActiveCondition)).Should(Equal("True/InWindow"))
		Eventually(expectations.Condition(ctx, env.Client, office, v1alpha1.ReadyCondition)).Should(Equal("True/InWindow"))
	})
})
