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

package scheduledmachine

import (
	"encoding/json"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// runUntil reconciles every five minutes until a time after noon, each time from what the API server would have stored.
// It returns the messages of the Events about failed windows.
func (w *simulation) runUntil(g Gomega, end time.Duration) (events []string) {
	for ; w.now.Before(noon.Add(end)); w.advance() {
		before := w.sm
		stored, err := json.Marshal(w.reconcile().sm)
		g.Expect(err).NotTo(HaveOccurred())
		w.sm = &v1alpha1.ScheduledMachine{}
		g.Expect(json.Unmarshal(stored, w.sm)).To(Succeed())
		ownedStatus.Events(before, w.sm, func(_, reason, message string) {
			if reason == v1alpha1.LastWindowFailedReason {
				events = append(events, message)
			}
		})
	}
	return events
}

func (w *simulation) verdict() string {
	f := health.JudgeObject(w.sm, w.now)
	return f.Health.String() + " " + f.Reason
}

func TestFailedWindowIsAWarningUntilANodeIsUsable(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.neverJoins = true
	g.Expect(w.runUntil(g, 2*time.Hour)).To(BeEmpty())
	g.Expect(w.runUntil(g, 4*time.Hour)).To(ConsistOf(MatchRegexp("at 2026-12-01T12:00:00Z: The host has not joined")))
	g.Expect(w.verdict()).To(Equal("Warning LastWindowFailed"))
	g.Expect(w.runUntil(g, 8*time.Hour)).To(ConsistOf(MatchRegexp("at 2026-12-01T16:00:00Z: The host has not joined")))

	w.neverJoins = false
	w.runUntil(g, 8*time.Hour+time.Minute)
	g.Expect(w.verdict()).To(Equal("Warning LastWindowFailed"), "the next Machine is only starting")
	g.Expect(w.runUntil(g, 12*time.Hour)).To(BeEmpty())
	g.Expect(w.verdict()).To(Equal("OK OutOfWindow"))
}

func TestFailedWindowOutlastsTheShutdownOfAGatedNode(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.gated = true
	g.Expect(w.runUntil(g, 2*time.Hour)).To(BeEmpty())

	w.gated = false // Gates and cordons are not reported during a shutdown.
	g.Expect(w.runUntil(g, 3*time.Hour)).To(HaveLen(1))
	g.Expect(w.verdict()).To(Equal("Warning LastWindowFailed"))
}

func TestFailedWindowKeepsTheErrorOfAMachineThatWasReplacedJustBeforeTheEnd(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.neverJoins = true
	w.runUntil(g, 105*time.Minute)
	w.machine.Status.Deprecated = &clusterv1.MachineDeprecatedStatus{V1Beta1: &clusterv1.MachineV1Beta1DeprecatedStatus{FailureMessage: new("no route to host")}}
	w.setMachineCondition(clusterv1.MachineHealthCheckSucceededCondition, metav1.ConditionFalse)
	w.setMachineCondition(clusterv1.MachineOwnerRemediatedCondition, metav1.ConditionFalse)
	w.runUntil(g, 2*time.Hour)
	g.Expect(w.sm.Status.Outcome.Replacements).To(BeEquivalentTo(1))
	g.Expect(w.runUntil(g, 3*time.Hour)).To(ConsistOf(HaveSuffix("no route to host")))
}

func TestFailedWindowHasTheErrorOfARejectedCreation(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.rejectsWrites = true
	g.Expect(w.runUntil(g, 3*time.Hour)).To(ConsistOf(HaveSuffix("the webhook denied the request")))
	g.Expect(w.sm.Status.LastFailedWindow.Reason).To(Equal(v1alpha1.CreateFailedReason))
}

func TestFailedWindowIsAbsentAfterAUserStopsANormalStart(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.neverJoins = true
	w.runUntil(g, 10*time.Minute)
	w.override = overrideUntil(noon.Add(3 * time.Hour))
	w.override.Spec.State = v1alpha1.OverrideStopped
	g.Expect(w.runUntil(g, 3*time.Hour)).To(BeEmpty())
	g.Expect(w.verdict()).To(Equal("OK OverriddenOff"))
}

func TestFailedWindowAfterAnOutageOfTheManagerDependsOnTheMachine(t *testing.T) {
	for neverJoins, want := range map[bool]string{true: "Warning LastWindowFailed", false: "OK OutOfWindow"} {
		g, w := NewWithT(t), newSimulation()
		w.neverJoins = neverJoins
		w.runUntil(g, time.Minute)
		w.now = noon.Add(3 * time.Hour)
		w.runUntil(g, 4*time.Hour)
		g.Expect(w.verdict()).To(Equal(want))
	}
}

func TestFailedWindowIsNotJudgedAgainFromAStaleCache(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.neverJoins = true
	w.runUntil(g, time.Minute)
	stale := w.sm
	w.now = noon.Add(2 * time.Hour)
	stored := w.reconcile().sm
	w.sm = stale
	w.machine = nil
	ownedStatus.Copy(w.reconcile().sm, stored)
	g.Expect(stored.Status.LastFailedWindow.Reason).To(Equal(v1alpha1.NoNodeYetReason))
}

func TestFailedWindowHasTheDateOfAReclaimFromTheEndOfTheWindowUntilTheResume(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.runUntil(g, time.Hour)
	w.override = overrideUntil(time.Time{})
	w.override.Spec.State = v1alpha1.OverrideReclaimed
	w.override.CreationTimestamp = metav1.NewTime(noon.Add(-24 * time.Hour)) // The reclaim reuses the override of a manual start.
	w.reconcile()
	for i := range w.sm.Status.Conditions { // Conditions get the real time.
		w.sm.Status.Conditions[i].LastTransitionTime = metav1.NewTime(w.now)
	}
	g.Expect(w.runUntil(g, 115*time.Minute)).To(BeEmpty())
	g.Expect(w.reconcile().nextRequeueTime()).To(BeTemporally("==", noon.Add(2*time.Hour)))
	g.Expect(w.verdict()).To(Equal("OK Reclaimed"))

	g.Expect(w.runUntil(g, 7*time.Hour)).To(ConsistOf(MatchRegexp("at 2026-12-01T13:00:00Z: The host was reclaimed.*kubectl 5spot resume")))
	g.Expect(w.verdict()).To(Equal("Warning LastWindowFailed"))
	w.override = nil
	w.reconcile()
	g.Expect(w.verdict()).To(Equal("OK OutOfWindow"))
}

func TestFaultOfMachineNamesTheFirstStepThatFailed(t *testing.T) {
	ofMachine := func(conditionType string, is metav1.ConditionStatus, message string) change {
		return func(o *observed) { conditions.Set(o.machine, newCondition(conditionType, is, "Any", message)) }
	}
	ofNode := func(conditionType string, is metav1.ConditionStatus, reason, message string) change {
		return func(o *observed) {
			o.machine.Status.NodeRef.Name = "pc-7"
			conditions.Set(o.sm, newCondition(conditionType, is, reason, message))
		}
	}
	const isFalse, isTrue = metav1.ConditionFalse, metav1.ConditionTrue
	tainted := ofNode(v1alpha1.NodeTaintedCondition, isTrue, v1alpha1.TaintsAppliedReason, "")
	ready := ofMachine(clusterv1.MachineReadyCondition, isTrue, "")
	for want, changes := range map[string][]change{
		"NotReady: .*no bootstrap data.*no token":  {provisioning, ofMachine(clusterv1.MachineBootstrapConfigReadyCondition, isFalse, "no token")},
		"NotReady: .*not provisioned.*no capacity": {provisioning, ofMachine(clusterv1.MachineInfrastructureReadyCondition, isFalse, "no capacity")},
		"NoNodeYet: The host has not joined":       {running},
		"NodeNotReady: Node pc-7 is not Ready":     {running, ofNode(v1alpha1.NodeTaintedCondition, isFalse, v1alpha1.NodeNotReadyReason, "")},
		"ClusterUnreachable: .*Cluster workload":   {running, ofNode(v1alpha1.NodeTaintedCondition, isFalse, v1alpha1.ClusterUnreachableReason, "")},
		"NotReady: .*DiskPressure":                 {running, tainted, ofMachine(clusterv1.MachineReadyCondition, isFalse, "DiskPressure")},
		"StartupTaint: the taint":                  {running, tainted, ready, ofNode(v1alpha1.NodeGatedCondition, isTrue, v1alpha1.NodeHasStartupTaintReason, "the taint")},
	} {
		cause := newObserved(schedule.On, changes...).faultOfMachine("")
		NewWithT(t).Expect(cause.Reason + ": " + cause.Message).To(MatchRegexp("^" + want))
	}
	const quote = "HostMachine worker reports no capacity"
	NewWithT(t).Expect(newObserved(schedule.On, provisioning).faultOfMachine(quote)).To(Equal(status.NewProblem(v1alpha1.MachineNotReadyReason, quote)))
}

func TestFaultOfMachineJudgesTheNodeInAClusterWithoutAControlPlane(t *testing.T) {
	g := NewWithT(t)
	o := newObserved(schedule.On, running, uncheckedNode)
	o.machine.Status.Initialization.BootstrapDataSecretCreated = new(true)
	o.sm.Status.NodeRef = &v1alpha1.NodeReference{Name: "pc-7"} // Cluster API sets the nodeRef of the Machine late.
	g.Expect(o.faultOfMachine("")).To(BeNil())

	conditions.Set(o.sm, newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, v1alpha1.NodeNotReadyReason, ""))
	g.Expect(o.faultOfMachine("").Message).To(HavePrefix("Node pc-7 is not Ready"))

	conditions.Set(o.sm, newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionUnknown, v1alpha1.NoNodeYetReason, ""))
	g.Expect(o.faultOfMachine("").Message).To(HavePrefix("The host has not joined"))
}
