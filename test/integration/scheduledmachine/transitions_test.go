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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// collected is Eventually with slower polling, for results that depend on the garbage collector. The garbage collector
// pauses for up to 30 seconds whenever another spec adds or removes a CRD.
func collected(actual any) AsyncAssertion {
	return EventuallyWithOffset(1, actual).WithPolling(500 * time.Millisecond)
}

// windows sets a schedule of daily windows in UTC. Each pair of times is the start and end of one window, at whole
// minutes.
func windows(edges ...time.Time) change {
	var s v1alpha1.Schedule
	for i := 0; i+1 < len(edges); i += 2 {
		s.Windows = append(s.Windows, environment.Window(edges[i], edges[i+1]).Windows...)
	}
	return schedule(s)
}

// minutes returns the time n minutes after from.
func minutes(from time.Time, n int) time.Time { return from.Add(time.Duration(n) * time.Minute) }

// expectOnce checks that the manager has sent a request exactly once since due, which is a time on the test clock.
func expectOnce(sm *v1alpha1.ScheduledMachine, verb, resource string, due time.Time) {
	GinkgoHelper()
	var at []time.Time
	for _, e := range writes(sm, resource, verb) {
		if received := now.At(e.Received); !received.Before(due) {
			at = append(at, received)
		}
	}
	Expect(at).To(HaveLen(1), "%s %s", verb, resource)
}

// expectGracePeriodAfter checks that the stored grace period has started between earliest and now, and returns its start.
func expectGracePeriodAfter(sm *v1alpha1.ScheduledMachine, earliest time.Time) time.Time {
	GinkgoHelper()
	since, err := time.Parse(time.RFC3339Nano, machine(sm)(Default).Annotations[v1alpha1.ShutdownSinceAnnotation])
	Expect(err).NotTo(HaveOccurred())
	Expect(since).To(And(BeTemporally(">=", earliest), BeTemporally("<=", now.Now())))
	return since
}

func expectTransitions(sm *v1alpha1.ScheduledMachine, activation, cleanup time.Time) {
	GinkgoHelper()
	at := func(t time.Time) any {
		return HaveValue(WithTransform(func(t metav1.Time) time.Time { return t.Time }, BeTemporally("==", t)))
	}
	next := activation
	if cleanup.Before(next) {
		next = cleanup
	}
	Expect(sm.Status).To(And(HaveField("NextActivation", at(activation)), HaveField("NextCleanup", at(cleanup)), HaveField("NextChange", at(next))))
}

// phases starts recording the phases of a ScheduledMachine. The returned function stops recording and returns them
// without consecutive duplicates.
func phases(sm *v1alpha1.ScheduledMachine) func() []v1alpha1.Phase {
	GinkgoHelper()
	seen := make(chan v1alpha1.Phase, 1000)
	stop, err := versions.Watch(ctx, env.Client, &v1alpha1.ScheduledMachineList{}, "", func(event watch.Event) {
		seen <- event.Object.(*v1alpha1.ScheduledMachine).Status.Phase
	}, client.InNamespace(sm.Namespace), client.MatchingFields{"metadata.name": sm.Name})
	Expect(err).NotTo(HaveOccurred())
	return func() (all []v1alpha1.Phase) {
		Expect(stop()).To(Succeed())
		close(seen)
		for phase := range seen {
			if phase != "" && (len(all) == 0 || all[len(all)-1] != phase) {
				all = append(all, phase)
			}
		}
		return all
	}
}

var _ = Describe("Schedule transitions", func() {
	It("create and delete the Machine on time", expectations.MainPath, func() {
		first := now.TransitionTime()
		end, second := minutes(first, 1), minutes(first, 3) // A gap of one minute would be closed.
		last := minutes(second, 30)
		sm := create("edges", windows(first, end, second, last), grace("3s"))
		seen := phases(sm)
		waitForPhase(sm, v1alpha1.PhaseInactive)
		expectTransitions(sm, first, end)
		Expect(existingKinds(sm)(Default)).To(BeEmpty())

		By("opening the window")
		now.Jump(first)
		waitForPhase(sm, v1alpha1.PhaseActive)
		expectOnce(sm, "create", "machines", first)
		expectTransitions(sm, second, end)
		Expect(condition(sm, v1alpha1.ScheduleActiveCondition)(Default)).To(Equal("True/InWindow"))

		By("starting the grace period when the window closes")
		now.Jump(end)
		waitForPhase(sm, v1alpha1.PhaseShuttingDown)
		due := expectGracePeriodAfter(sm, end).Add(3 * time.Second)
		Expect(writes(sm, "machines", "delete")).To(BeEmpty())
		expectTransitions(sm, second, last)

		By("ending the grace period")
		now.Jump(due)
		waitForPhase(sm, v1alpha1.PhaseInactive)
		expectOnce(sm, "delete", "machines", due)
		Expect(existingKinds(sm)(Default)).To(BeEmpty())
		Expect(sm.Status).To(And(HaveField("MachineRef", BeNil()), HaveField("InfrastructureRef", BeNil()), HaveField("BootstrapRef", BeNil())))
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.NodeRef", BeNil()), "or the next Machine waits for the Node to be gone")
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
		collected(expectations.Gone(ctx, env.Client, secret)).Should(BeTrue(), "or for the Secret")

		By("opening the next window")
		now.Jump(second)
		waitForPhase(sm, v1alpha1.PhaseActive)
		expectOnce(sm, "create", "machines", second)
		Expect(seen()).To(Equal([]v1alpha1.Phase{"Inactive", "Active", "ShuttingDown", "Inactive", "Active"}))
		for reason, n := range map[string]int{
			v1alpha1.MachineCreatedEvent: 2, v1alpha1.ShutdownStartedEvent: 1, v1alpha1.MachineDeletedEvent: 1,
		} {
			Eventually(events(sm, reason)).Should(HaveLen(n), reason)
		}
	})

	It("keep the Machine if the window reopens during the grace period", expectations.Periodic, func() {
		end := now.TransitionTime()
		again := minutes(end, 2)
		sm := create("reopened", windows(minutes(end, -30), end, again, minutes(again, 30)), grace("10m"))
		waitForPhase(sm, v1alpha1.PhaseActive)
		uid := machine(sm)(Default).UID
		now.Jump(end)
		waitForPhase(sm, v1alpha1.PhaseShuttingDown)
		due := expectGracePeriodAfter(sm, end).Add(10 * time.Minute)
		Expect(message(sm, v1alpha1.MachineReadyCondition)(Default)).To(ContainSubstring(due.UTC().Format(time.RFC3339)))

		now.Jump(again)
		waitForPhase(sm, v1alpha1.PhaseActive)
		Expect(machine(sm)(Default).Annotations).NotTo(HaveKey(v1alpha1.ShutdownSinceAnnotation))
		Eventually(events(sm, v1alpha1.ShutdownCancelledEvent)).Should(HaveLen(1))

		By("ignoring the deadline of the cancelled shutdown")
		now.Jump(due)
		expectNoMoreWrites(sm)
		Expect(machine(sm)(Default)).To(And(HaveField("UID", uid), HaveField("DeletionTimestamp", BeNil())))
	})

	It("are not delayed by the backoff after failed reconciles", expectations.Periodic, func() {
		failures := expectations.Metric("controller_runtime_reconcile_errors_total", "scheduledmachine")
		end := now.TransitionTime()
		before := failures(Default)
		sm := create("failing", windows(minutes(end, -30), end), fromTemplates("none"))
		waitForPhase(sm, v1alpha1.PhaseError)
		why := message(sm, v1alpha1.MachineReadyCondition)(Default)
		Expect(why).To(HavePrefix("spec.bootstrapRef: HostConfigTemplate none in namespace " + environment.Namespace + " does not exist; create the template or refer to a different one"))
		Eventually(events(sm, v1alpha1.TemplateNotFoundReason)).Should(ConsistOf(why))
		// The backoff starts at 50 ms and doubles, so after nine failures the next retry comes later than this spec waits.
		Eventually(func(g Gomega) float64 {
			now.Jump(now.Now().Add(time.Second))
			return failures(g)
		}).Should(BeNumerically(">=", before+9))
		now.Jump(end.Add(-3 * time.Second))
		// A reconcile that ran during the jump has set its timer from the old time, so trigger another reconcile.
		atJump := failures(Default)
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Annotations = map[string]string{"example.com/jumped": "true"} })
		Eventually(failures).Should(BeNumerically(">", atJump), "the next retry is due after the transition")
		now.Jump(end)
		Eventually(expectations.Get(ctx, env.Client, sm)).WithTimeout(20 * time.Second).Should(expectations.HavePhase(v1alpha1.PhaseInactive))
	})
})
