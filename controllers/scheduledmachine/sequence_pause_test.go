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
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// commandPause is the annotation that every release of `kubectl 5spot pause` writes.
const commandPause = `{"origin":"kubectl 5spot pause","by":"anna","since":"2000-01-01T00:00:00Z"}`

func (w *world) hasCommandPause() bool {
	return w.sm() != nil && w.sm().Annotations[clusterv1.PausedAnnotation] == commandPause
}

func (w *world) toggleCommandPause() {
	begins := !w.hasCommandPause()
	w.log("the plugin has paused the ScheduledMachine: %t", begins)
	edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
		delete(sm.Annotations, clusterv1.PausedAnnotation)
		if begins {
			metav1.SetMetaDataAnnotation(&sm.ObjectMeta, clusterv1.PausedAnnotation, commandPause)
		}
	})
}

// isHeld reports whether `kubectl 5spot pause` is the only thing that keeps the manager from acting.
func (w *world) isHeld() bool {
	if !w.hasCommandPause() || w.managerDown || w.restoring {
		return false
	}
	return !ptr.Deref(get[clusterv1.Cluster](w.management).Spec.Paused, false)
}

func (w *world) hasShutdownMark() bool {
	return w.hasTaint(v1alpha1.ClosingTaint) || w.hasTaint(v1alpha1.NoticeTaintPrefix+notice) || w.hasDrainCordon()
}

func (w *world) checkHeldNodeWorks() {
	const guarantee = "Taints have one owner"
	if !w.isHeld() || !w.isNodeManaged() || !w.isNodeReady() {
		return
	}
	w.require(!w.hasShutdownMark(), guarantee, "the Node accepts no Pods during the pause: %v", w.node().Spec)
	w.require(w.sm().Spec.NodeTaints == nil || w.hasTaint(declaredTaint), guarantee, "the Node lacks its declared taint")
}

func TestPauseReopensTheNodeAndTheShutdownStartsAgain(t *testing.T) {
	for stage, elapsed := range map[string]time.Duration{"notice": time.Minute, "idle wait": 12 * time.Minute, "drain": 17 * time.Minute} {
		t.Run(stage, func(t *testing.T) {
			runDrainExample(t, func(g Gomega, w *world) {
				edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
					sm.Spec.ShutdownNotice = []string{notice}
					sm.Spec.ShutdownWhenIdle = true
					sm.Spec.GracefulShutdownTimeout = "5m"
				})
				w.run(elapsed)
				g.Expect(w.hasShutdownMark()).To(BeTrue())
				g.Expect(w.node().Spec.Unschedulable).To(Equal(stage == "drain"))

				w.toggleCommandPause()
				w.run(time.Second)
				g.Expect(w.hasShutdownMark()).To(BeFalse())
				w.run(20 * time.Minute)
				g.Expect(w.sm().Status.Verdict.Severity).To(Equal(v1alpha1.SeverityProblem), "the pause delays a stop")
				g.Expect(w.sm().Status.Verdict.Message).To(HavePrefix("Paused by anna since 2000-01-01T00:00:00Z. A stop is due"))
				g.Expect(w.sm().Status.Phase).To(Equal(v1alpha1.PhaseActive))
				g.Expect(w.sm().Status.NextSize).To(BeEmpty())
				g.Expect(w.sm().Status.NextSizeTime.IsZero()).To(BeTrue())
				g.Expect(conditions.IsTrue(w.sm(), v1alpha1.MachineReadyCondition)).To(BeTrue())

				w.toggleCommandPause()
				w.run(5*time.Minute - time.Second)
				g.Expect(w.node().Spec.Unschedulable).To(BeFalse())
				w.run(10 * time.Minute)
				g.Expect(w.node().Spec.Unschedulable).To(BeTrue())
				g.Expect(w.sm().Status.LastFailedWindow).To(BeNil())
				w.expectTimeoutIn(g, time.Second)
			})
		})
	}
}

func TestPauseReportsACancelledDrainOnceAndEndsItsDeadline(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.run(12 * time.Minute)
		g.Expect(w.sm().Status.Outcome.UnwantedHosts).NotTo(BeNil())
		w.toggleCommandPause()
		w.run(45 * time.Minute)
		var events []string
		g.Expect(w.eventReasons).To(ContainElement(v1alpha1.ShutdownCancelledEvent, &events))
		g.Expect(events).To(HaveLen(1))

		w.toggleCommandPause()
		w.run(time.Minute)
		g.Expect(w.sm().Status.Outcome.UnwantedHosts.Overdue).To(BeFalse())
	})
}

func TestFailedWriteDoesNotDateTheGracePeriodFromAnEarlierFault(t *testing.T) {
	runLossExample(t, "the Node is not Ready, and the SharedSchedule is missing", withControlPlane, func(g Gomega, w *world) {
		w.run(35 * time.Minute)
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.GracefulShutdownTimeout = "5m"
			sm.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "office"}}
		})
		edit(w.workload, func(n *corev1.Node) { n.Status.Conditions[0].Status = corev1.ConditionFalse })
		w.run(10 * time.Minute)
		hasFailed := false
		w.management.admit = func(verb, kind string) error {
			if kind == "Machine" && !hasFailed {
				hasFailed = true
				return apierrors.NewServiceUnavailable("overloaded")
			}
			return w.admit(verb, kind)
		}
		w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStopped)
		w.run(4 * time.Minute)
		g.Expect(hasFailed).To(BeTrue())
		g.Expect(w.hasDrainCordon()).To(BeFalse())
		w.run(time.Minute + drainTime)
		g.Expect(w.machine()).To(BeNil())
	})
}

func TestGracePeriodStartsAgainAfterAPauseThatFollowedARejectedDeletion(t *testing.T) {
	runExample(t, func(g Gomega, w *world) {
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.GracefulShutdownTimeout = "5m" })
		w.rejectsDeletions = true
		w.run(20 * time.Minute)
		w.toggleCommandPause()
		w.rejectsDeletions = false
		w.run(10 * time.Minute)
		w.toggleCommandPause()
		w.run(5*time.Minute - time.Second)
		g.Expect(w.machine()).NotTo(BeNil())
	})
}

func TestHostThatJoinsDuringAPauseGetsItsTaintsAndFailsNoWindow(t *testing.T) {
	runExample(t, func(g Gomega, w *world) {
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: declaredTaint, Effect: "NoSchedule"}}
		})
		w.hostsFail = true
		w.run(71 * time.Minute)
		w.toggleCommandPause()
		w.run(time.Minute)
		g.Expect(w.sm().Status.Verdict.Message).To(ContainSubstring("A start is due"))
		w.hostsFail = false
		w.run(time.Minute)
		g.Expect(w.hasTaint(declaredTaint)).To(BeTrue())
		g.Expect(w.sm().Status.Outcome.MissingNodes).To(BeNil())
		g.Expect(w.sm().Status.Verdict.Severity).To(Equal(v1alpha1.SeverityWarning), "the pause delays nothing")
		g.Expect(w.sm().Status.Verdict.Message).To(MatchRegexp("^Paused by anna .* Nothing starts or stops"))

		w.run(time.Hour)
		w.toggleCommandPause()
		w.run(drainTime)
		g.Expect(w.machine()).To(BeNil())
		g.Expect(w.sm().Status.LastFailedWindow).To(BeNil())
	})
}

func TestHostThatJoinsDuringAPauseEndsAnEarlierFailure(t *testing.T) {
	runLossExample(t, "a drain timeout", withControlPlane, func(g Gomega, w *world) {
		w.budgetBlocks = true
		g.Expect(w.verdictAfter(2 * time.Hour)).To(MatchRegexp(hasLostPods))
		w.budgetBlocks = false
		w.hostsFail = true
		w.run(31 * time.Minute)
		w.toggleCommandPause()
		w.run(time.Minute)
		w.hostsFail = false
		w.run(time.Hour)
		w.toggleCommandPause()
		g.Expect(w.verdictAfter(10 * time.Minute)).To(MatchRegexp(isOK))
	})
}

func TestPauseDuringADrainReportsTheLossAndNoMachine(t *testing.T) {
	runLossExample(t, "the drain times out", withHook, func(g Gomega, w *world) {
		w.budgetBlocks = true
		w.run(91 * time.Minute)
		w.toggleCommandPause()
		g.Expect(w.verdictAfter(10 * time.Minute)).To(MatchRegexp(hasLostPods + "at 2000-01-01T03:05:00Z"))
		g.Expect(w.sm().Status.MachineRef).To(BeNil())
	})
}

var ownTemplateKind = providerKinds[1].GroupVersion().WithKind("HostMachineTemplate")

// useUnownedTemplate stores an infrastructure template without owners, and makes the ScheduledMachine refer to it.
func (w *world) useUnownedTemplate() {
	template := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"template": map[string]any{}}}}
	template.SetGroupVersionKind(ownTemplateKind)
	template.SetNamespace(worker.Namespace)
	template.SetName("own")
	w.management.put(template)
	if w.sm().Spec.InfrastructureRef != nil {
		return
	}
	edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.InfrastructureSpec = nil
		sm.Spec.InfrastructureRef = &v1alpha1.TemplateReference{APIGroup: ownTemplateKind.Group, Kind: ownTemplateKind.Kind, Name: "own"}
	})
}

func TestOwnTemplateGetsItsOwnerBackAfterAPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(v1alpha1.ScheduledMachineSpec{Schedule: everyOtherHour("even")})
		setPaused := func(paused bool) {
			edit(w.management, func(c *clusterv1.Cluster) { c.Spec.Paused = &paused })
			w.run(5 * time.Second)
		}
		w.useUnownedTemplate()
		w.run(10 * time.Minute)

		setPaused(true)
		w.useUnownedTemplate()
		setPaused(false)
		NewWithT(t).Expect(w.management.objects[ownTemplateKind.Kind].GetOwnerReferences()).To(ConsistOf(HaveField("Kind", "Cluster")))
	})
}

func TestRejectedOwnerOfATemplateFailsThePreflightCheckUntilItIsAccepted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, w := NewWithT(t), newWorld(v1alpha1.ScheduledMachineSpec{Schedule: everyOtherHour("odd")})
		admit := w.management.admit
		w.management.admit = func(verb, kind string) error {
			if verb == "update" && kind == ownTemplateKind.Kind {
				return apierrors.NewBadRequest("the template is immutable")
			}
			return admit(verb, kind)
		}
		w.useUnownedTemplate()
		w.run(5 * time.Minute)
		g.Expect(conditions.Get(w.sm(), v1alpha1.ObjectsValidCondition)).To(And(
			HaveField("Status", metav1.ConditionFalse), HaveField("Message", ContainSubstring("adding the Cluster as an owner"))))

		w.management.admit = admit
		w.run(10 * time.Minute)
		g.Expect(conditions.IsTrue(w.sm(), v1alpha1.ObjectsValidCondition)).To(BeTrue())
		g.Expect(w.management.objects[ownTemplateKind.Kind].GetOwnerReferences()).To(ConsistOf(HaveField("Kind", "Cluster")))
	})
}
