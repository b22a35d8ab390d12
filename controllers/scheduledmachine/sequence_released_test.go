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
	"errors"
	"os"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// The ScheduledMachines of v0.1.6 have a daily window from 06:00 to 09:00 UTC, and a nodeDrainTimeout of 10 minutes.
var (
	storedDrainStart = time.Date(2026, time.December, 31, 11, 4, 49, 0, time.UTC)
	nextStoredWindow = time.Date(2027, time.January, 1, 6, 0, 0, 0, time.UTC)
)

// load adds an object that v0.1.6 stored. Unlike put, it keeps the UID and the creation time.
func (s *server) load(g Gomega, name string, o client.Object) {
	data, err := os.ReadFile("../../hack/compatibility/released/stored/v0.1.6/" + name + ".yaml")
	g.Expect(errors.Join(err, yaml.UnmarshalStrict(data, o))).To(Succeed())
	s.objects[keyOf(o)] = o
}

// runUpgrade runs steps with a stored ScheduledMachine, a minute after storedDrainStart.
func runUpgrade(t *testing.T, name string, steps func(Gomega, *world)) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		<-time.After(time.Until(storedDrainStart.Add(time.Minute)))
		w := newWorldIn(withoutControlPlane, v1alpha1.ScheduledMachineSpec{})
		w.windowHours = []string{"6", "7", "8"}
		w.management.load(g, "imported-cluster", &clusterv1.Cluster{})
		w.management.load(g, name+"-scheduledmachine", &v1alpha1.ScheduledMachine{})
		steps(g, w)
	})
}

// runUpgradeDuringDrain is like runUpgrade, but also loads the stored Machine and its cordoned Node. A
// PodDisruptionBudget protects a Pod on that Node.
func runUpgradeDuringDrain(t *testing.T, name string, steps func(Gomega, *world)) {
	runUpgrade(t, name, func(g Gomega, w *world) {
		w.management.load(g, "draining-machine", &clusterv1.Machine{})
		w.management.load(g, "draining-hostmachine", &unstructured.Unstructured{})
		w.management.load(g, "draining-hostconfig", &unstructured.Unstructured{})
		w.workload.load(g, "draining-node", &corev1.Node{})
		w.workload.put(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "build"}, Spec: corev1.PodSpec{Tolerations: podTolerations}})
		w.budgetBlocks = true
		w.leavingSeen = storedDrainStart
		w.stopSeen = storedDrainStart
		steps(g, w)
	})
}

func TestFailedWindowOfAReleaseStaysAWarningUntilANodeIsUsable(t *testing.T) {
	runUpgrade(t, "failed", func(g Gomega, w *world) {
		failed := w.sm().Status.LastFailedWindow.DeepCopy()
		w.run(time.Until(nextStoredWindow) - time.Minute)
		g.Expect(w.sm().Status.LastFailedWindow).To(BeComparableTo(failed))
		g.Expect(w.sm().Status.Verdict).To(And(HaveField("Severity", v1alpha1.SeverityWarning), HaveField("Reason", "LastWindowFailed")))

		w.run(5 * time.Minute)
		g.Expect(w.sm().Status.LastFailedWindow).To(BeNil())
		g.Expect(w.sm().Status.Verdict.Severity).To(Equal(v1alpha1.SeverityOK))
	})
}

func TestDrainOfAReleaseEndsAtItsTimeout(t *testing.T) {
	runUpgradeDuringDrain(t, "draining", func(g Gomega, w *world) {
		machine, node := w.machine().DeepCopy(), w.node().DeepCopy()
		w.run(9*time.Minute - time.Second)
		g.Expect(w.machine()).To(HaveField("Annotations", machine.Annotations), "a rollback needs the start of the drain")
		g.Expect(w.node()).To(And(HaveField("Spec", node.Spec), HaveField("Annotations", node.Annotations)), "a rollback must recognize the cordon")
		w.run(2 * time.Second)
		g.Expect(w.machine()).To(BeNil())
	})
}

func TestDrainOfAReleaseLeavesNoCordonIfItIsCancelled(t *testing.T) {
	runUpgradeDuringDrain(t, "draining", func(g Gomega, w *world) {
		uid := w.machine().UID
		w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStarted)
		w.run(30 * time.Minute)
		g.Expect(w.machine()).To(HaveField("UID", uid))
		g.Expect(w.node().Spec.Unschedulable).To(BeFalse())
	})
}

// The release has left the Node cordoned, because the pause began during the drain.
func TestPauseOfAReleaseKeepsTheMachineAndItsNodeWorking(t *testing.T) {
	runUpgradeDuringDrain(t, "paused", func(g Gomega, w *world) {
		uid := w.machine().UID
		w.run(time.Hour)
		g.Expect(pause.Of(w.sm())).To(HaveField("Reason", "storage incident"))
		g.Expect(w.machine()).To(HaveField("UID", uid))
		g.Expect(w.node().Spec.Unschedulable).To(BeFalse())
		g.Expect(w.hasTaint("lent")).To(BeTrue())

		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { pause.Clear(sm) })
		w.run(10*time.Minute - time.Second)
		g.Expect(w.machine()).NotTo(BeNil(), "the drain gets its whole timeout again")
		w.run(2 * time.Second)
		g.Expect(w.machine()).To(BeNil())
	})
}
