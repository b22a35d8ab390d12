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
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

// The documented deadlines with the default timeouts. They are repeated here to keep the test independent of
// the code under test.
const (
	documentedDeadline         = 20 * time.Minute
	documentedGracePeriod      = 5 * time.Minute
	documentedDeletionTimeouts = 35 * time.Minute
)

// simulation plays Cluster API, a provider, the nodetaints controller and a user around the pure decision and
// status code. The window is open for two hours and closed for two hours.
type simulation struct {
	now      time.Time
	sm       *v1alpha1.ScheduledMachine
	cluster  *clusterv1.Cluster
	machine  *clusterv1.Machine
	override *v1alpha1.ScheduleOverride

	rejectsWrites, neverJoins, neverDeletes, cordoned, gated, managerDown bool
	// closedSince is when a manager first saw that the window has closed. The other times are since when the Node has
	// really been missing and the host unwanted.
	closedSince, missingSince, unwantedSince time.Time
}

func newSimulation() *simulation {
	o := newObserved(schedule.On)
	o.sm.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"0-1", "4-5", "8-9", "12-13", "16-17", "20-21"}}
	return &simulation{now: noon, sm: o.sm, cluster: o.cluster}
}

func (w *simulation) setMachineCondition(conditionType string, is metav1.ConditionStatus) {
	if w.machine != nil {
		conditions.Set(w.machine, metav1.Condition{Type: conditionType, Status: is, Reason: "Simulated", LastTransitionTime: metav1.NewTime(w.now)})
	}
}

func (w *simulation) hasNode() bool { return w.machine != nil && w.machine.Status.NodeRef.IsDefined() }

func (w *simulation) deleteMachine() {
	if w.machine != nil && !isDeleting(w.machine) {
		w.machine.DeletionTimestamp = ptr.To(metav1.NewTime(w.now))
	}
}

// advance moves the clock by five minutes, in which a working provider starts or deletes a host.
func (w *simulation) advance() {
	w.now = w.now.Add(5 * time.Minute)
	switch {
	case w.machine == nil:
	case isDeleting(w.machine) && !w.neverDeletes:
		w.machine, w.cordoned, w.gated = nil, false, false
	case !isDeleting(w.machine) && !w.hasNode() && !w.neverJoins:
		w.machine.Status.NodeRef.Name = "worker"
		w.setMachineCondition(clusterv1.MachineReadyCondition, metav1.ConditionTrue)
	}
}

// disturb may cause or end a failure, edit the spec, or restart the manager.
func (w *simulation) disturb(g Gomega, random *rand.Rand, withDowntime bool) {
	begins := random.IntN(3) == 0
	switch random.IntN(20) {
	case 0:
		w.rejectsWrites = begins
	case 1:
		w.neverJoins = begins
	case 2:
		w.neverDeletes = begins
	case 3:
		w.cordoned = begins && w.hasNode()
	case 4: // The Node is lost.
		w.setMachineCondition(clusterv1.MachineReadyCondition, metav1.ConditionFalse)
	case 5, 6: // A MachineHealthCheck asks for a replacement.
		if w.machine != nil && !conditions.IsTrue(w.machine, clusterv1.MachineReadyCondition) {
			w.setMachineCondition(clusterv1.MachineHealthCheckSucceededCondition, metav1.ConditionFalse)
			w.setMachineCondition(clusterv1.MachineOwnerRemediatedCondition, metav1.ConditionFalse)
		}
	case 7:
		w.deleteMachine()
	case 8: // An edit has no timestamp, so the deadlines apply from when a manager sees it.
		w.sm.Spec.KillSwitch, w.managerDown = begins, false
		w.sm.Generation++
	case 9:
		w.sm.Spec.Version = fmt.Sprintf("v1.36.%d", random.IntN(10))
		w.sm.Generation++
	case 10, 11: // A restarted manager knows only what the API server stored.
		stored, err := json.Marshal(w.sm)
		g.Expect(err).NotTo(HaveOccurred())
		w.sm, w.managerDown = &v1alpha1.ScheduledMachine{}, begins && withDowntime && conditions.Has(w.sm, v1alpha1.ReadyCondition)
		g.Expect(json.Unmarshal(stored, w.sm)).To(Succeed())
	case 12:
		w.gated = begins && w.hasNode()
	}
}

// reportNode sets the conditions of the nodetaints controller.
func (w *simulation) reportNode() {
	tainted := newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionUnknown, v1alpha1.NoNodeYetReason, "")
	if w.hasNode() {
		tainted.Status, tainted.Reason = metav1.ConditionTrue, v1alpha1.TaintsAppliedReason
	}
	conditions.Set(w.sm, tainted)
	conditions.Delete(w.sm, v1alpha1.NodeCordonedCondition)
	if w.cordoned {
		conditions.Set(w.sm, newCondition(v1alpha1.NodeCordonedCondition, metav1.ConditionTrue, v1alpha1.NodeCordonedReason, ""))
	}
	conditions.Delete(w.sm, v1alpha1.NodeGatedCondition)
	if w.gated {
		conditions.Set(w.sm, newCondition(v1alpha1.NodeGatedCondition, metav1.ConditionTrue, v1alpha1.NodeHasStartupTaintReason, "the taint"))
	}
}

// reconcile performs the step that decide chooses, and returns the resulting status.
func (w *simulation) reconcile() *statusBuilder {
	w.reportNode()
	o := evaluateSchedule(inputs.Objects{ScheduledMachine: w.sm, Cluster: w.cluster, Machine: w.machine, Override: w.override}, w.now)
	o.realNow = w.now
	o.fault = (&Reconciler{}).findFault(context.Background(), o)
	var err error
	switch a := decide(o).action; {
	case w.rejectsWrites && (a == actionCreate || a == actionDeleteMachine):
		err = errors.New("the webhook denied the request")
	case a == actionCreate:
		running(&o)
		w.machine = o.machine
		w.machine.CreationTimestamp = metav1.NewTime(w.now)
		w.setMachineCondition(clusterv1.MachineReadyCondition, metav1.ConditionFalse)
	case a == actionDeleteMachine:
		w.deleteMachine()
	}
	if w.machine != nil {
		w.machine = o.withShutdownAnnotation()
		o.machine = w.machine
	}
	s := newStatusBuilder(o, decide(o), err)
	s.computeStatus(func(gk schema.GroupKind) (schema.GroupVersionKind, error) { return gk.WithVersion("v1"), nil })
	w.sm = s.sm
	return s
}

// trueDeadline records what has really happened, and returns the earliest deadline, or the zero time.
func (w *simulation) trueDeadline() (deadline time.Time) {
	track := func(since *time.Time, holds bool) bool {
		if *since = requeue.Earliest(*since, w.now); !holds {
			*since = time.Time{}
		}
		return holds
	}
	closed := w.now.Hour()%4 >= 2
	seen := !w.closedSince.IsZero() || !w.managerDown && !w.sm.Spec.KillSwitch
	inGracePeriod := track(&w.closedSince, closed && seen)
	usable := w.hasNode() && !isDeleting(w.machine) && !w.cordoned && !w.gated && conditions.IsTrue(w.machine, clusterv1.MachineReadyCondition)
	if track(&w.missingSince, !closed && !w.sm.Spec.KillSwitch && !usable) {
		deadline = w.missingSince.Add(documentedDeadline)
	}
	graceOver := inGracePeriod && w.now.Sub(w.closedSince) >= documentedGracePeriod
	if track(&w.unwantedSince, w.machine != nil && (isDeleting(w.machine) || w.sm.Spec.KillSwitch || graceOver)) {
		allowed := documentedDeadline
		if w.hasNode() {
			allowed += documentedDeletionTimeouts
		}
		deadline = requeue.Earliest(deadline, w.unwantedSince.Add(allowed))
	}
	return deadline
}

func TestReadyIsNeverTruePastADeadline(t *testing.T) {
	g, reasons := NewWithT(t), map[string]int{}
	for seed := range uint64(80) {
		w, random, withDowntime := newSimulation(), rand.New(rand.NewPCG(seed, 0)), seed%2 == 1
		for range 150 {
			w.advance()
			w.disturb(g, random, withDowntime)
			if w.managerDown {
				w.trueDeadline()
				continue
			}
			s := w.reconcile()
			deadline, ready := w.trueDeadline(), conditions.Get(w.sm, v1alpha1.ReadyCondition)
			reasons[ready.Reason]++
			describe := func() string {
				stored, _ := json.Marshal(w.sm.Status.Outcome)
				return fmt.Sprintf("seed %d at %s, deadline %s, outcome %s, %s", seed, w.now, deadline, stored, ready)
			}
			if ready.Status == metav1.ConditionTrue && !deadline.IsZero() {
				g.Expect(w.now).To(BeTemporally("<", deadline), describe)
				g.Expect(s.nextRequeueTime()).To(BeTemporally("<=", deadline), describe)
			}
			if s.hasPassed(deadline) && !withDowntime {
				g.Expect(conditions.Has(w.sm, v1alpha1.StalledCondition)).To(BeTrue(), describe)
			}
		}
	}
	for _, reason := range []string{v1alpha1.MachineReadyReason, v1alpha1.MachineStartingReason, v1alpha1.NodeMissingReason, v1alpha1.HostNotDeletedReason} {
		g.Expect(reasons[reason]).To(BeNumerically(">", 100), "the simulation rarely reaches %s: %v", reason, reasons)
	}
}

func TestReadyStaysTrueWithoutWarningsOnANormalDay(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	for ; w.now.Sub(noon) < 24*time.Hour; w.advance() {
		before := w.sm
		w.reconcile()
		g.Expect(conditions.Get(w.sm, v1alpha1.ReadyCondition)).To(HaveField("Status", metav1.ConditionTrue), "at %s", w.now)
		ownedStatus.Events(before, w.sm, func(_, reason, message string) { t.Errorf("unexpected Event %s: %s", reason, message) })
	}
}

func TestGatedNodeMakesReadyFalseOnlyAtTheDeadline(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.reconcile()
	w.advance()
	w.reconcile()
	w.gated = true
	for since := w.now; w.now.Sub(since) < documentedDeadline; w.advance() {
		g.Expect(conditions.IsTrue(w.reconcile().sm, v1alpha1.ReadyCondition)).To(BeTrue(), "at %s", w.now)
	}
	g.Expect(conditions.Get(w.reconcile().sm, v1alpha1.ReadyCondition)).To(And(
		HaveField("Reason", v1alpha1.NodeMissingReason), HaveField("Message", HavePrefix("NodeGated: the taint"))))
}

func TestReadyAllowsAHostItsWholeEarlyStart(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.sm.Spec.StartEarly, w.neverJoins = "45m", true
	for w.now = noon.Add(-45 * time.Minute); w.now.Before(noon); w.advance() {
		g.Expect(conditions.GetReason(w.reconcile().sm, v1alpha1.ReadyCondition)).To(Equal(v1alpha1.MachineStartingReason), "at %s", w.now)
	}
	g.Expect(conditions.Get(w.reconcile().sm, v1alpha1.ReadyCondition)).To(And(
		HaveField("Reason", v1alpha1.NodeMissingReason), HaveField("Message", ContainSubstring("the host's bootstrap logs"))))
}

func TestReadyReportsAMissingNodeBeforeAShortWindowEnds(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.sm.Spec.Schedule = v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: "12:00", End: "12:15"}}}
	w.now = w.reconcile().nextRequeueTime()
	g.Expect(w.now).To(BeTemporally("==", noon.Add(14*time.Minute)))
	g.Expect(conditions.GetReason(w.reconcile().sm, v1alpha1.ReadyCondition)).To(Equal(v1alpha1.NodeMissingReason))
}

func TestMeasureOutcomeCountsTheDeadlineFromAReclaimDuringADeletion(t *testing.T) {
	for reclaimedAfter, deadline := range map[time.Duration]time.Duration{
		0:                documentedDeadline,
		25 * time.Minute: 25*time.Minute + documentedDeadline,
		45 * time.Minute: documentedDeletionTimeouts + documentedDeadline,
	} {
		o := newObserved(schedule.Gone, terminating)
		o.machine.Status.NodeRef.Name = "worker"
		for elapsed := time.Duration(0); elapsed <= time.Hour; elapsed += time.Minute {
			if elapsed == reclaimedAfter {
				shutdown.SkipDrain(&o.machine.ObjectMeta, v1alpha1.EmergencyReclaimEvent)
				shutdown.SkipVolumeWait(&o.machine.ObjectMeta, v1alpha1.EmergencyReclaimEvent)
			}
			o.realNow = noon.Add(elapsed)
			o.sm.Status.Outcome = o.measureOutcome()
			NewWithT(t).Expect(o.sm.Status.Outcome.UnwantedHosts.Overdue).To(Equal(elapsed >= deadline), "after %s, with a reclaim after %s", elapsed, reclaimedAfter)
		}
	}
}
