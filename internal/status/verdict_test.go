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

package status

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

var wholeStatus = OwnedFields[*v1alpha1.ScheduledMachine]{Copy: func(from, to *v1alpha1.ScheduledMachine) { to.Status = *from.Status.DeepCopy() }}

func withCondition(sm *v1alpha1.ScheduledMachine, conditionType string, is metav1.ConditionStatus, reason string) *v1alpha1.ScheduledMachine {
	sm = sm.DeepCopy()
	conditions.Set(sm, metav1.Condition{Type: conditionType, Status: is, Reason: reason})
	return sm
}

func TestWritePublishesAVerdictWithTheChecksumOfItsConditions(t *testing.T) {
	g := NewWithT(t)
	c, _, read := setUp(t)
	sm := withCondition(read, v1alpha1.ReadyCondition, metav1.ConditionFalse, v1alpha1.NodeMissingReason)
	g.Expect(Write(t.Context(), Writer{Client: c}, wholeStatus, read, sm)).To(Succeed())
	f, published := health.Published(sm)
	g.Expect(published).To(BeTrue())
	g.Expect(f).To(Equal(health.Problem.Because(v1alpha1.NodeMissingReason, "")))
	g.Expect(sm.Status.Verdict.Basis).To(Equal(health.Basis(sm.Status.Conditions)))
}

func TestPublishShowsAFailedWindowDuringAPauseThatDelaysNothing(t *testing.T) {
	for effect, want := range map[pause.Effect]string{pause.DelaysNothing: v1alpha1.LastWindowFailedReason, pause.DelaysStart: v1alpha1.PoolSchedulePausedReason} {
		sm := withCondition(&v1alpha1.ScheduledMachine{}, v1alpha1.ReadyCondition, metav1.ConditionTrue, v1alpha1.OutOfWindowReason)
		sm = withCondition(sm, v1alpha1.PausedCondition, metav1.ConditionTrue, v1alpha1.PausedCondition)
		sm.Status.LastFailedWindow = NewFailedWindow(time.Unix(0, 0), v1alpha1.NoNodeYetReason, "")
		sm.Status.Verdict = VerdictOf(health.OfPause("Paused by anna", effect))
		Publish(sm, time.Now())
		NewWithT(t).Expect(sm.Status.Verdict.Reason).To(Equal(want))
	}
}

func TestPublishKeepsTheVerdictOnAPauseUntilItEnds(t *testing.T) {
	g := NewWithT(t)
	ready := withCondition(&v1alpha1.ScheduledMachine{}, v1alpha1.ReadyCondition, metav1.ConditionTrue, v1alpha1.MachineReadyReason)
	for reason, severity := range map[string]v1alpha1.Severity{"SchedulePaused": v1alpha1.SeverityProblem, "Paused": v1alpha1.SeverityWarning} {
		sm := withCondition(ready, v1alpha1.PausedCondition, metav1.ConditionTrue, "Paused")
		sm.Status.Verdict = v1alpha1.Verdict{Severity: severity, Reason: reason, Message: "Paused by anna"}
		Publish(sm, time.Now())
		g.Expect(sm.Status.Verdict).To(And(HaveField("Severity", severity), HaveField("Message", "Paused by anna")))

		sm = withCondition(sm, v1alpha1.PausedCondition, metav1.ConditionFalse, "NotPaused")
		Publish(sm, time.Now())
		g.Expect(sm.Status.Verdict.Severity).To(Equal(v1alpha1.SeverityOK))
	}
}

func TestRequeueForVerdictWaitsForTheEndOfProgress(t *testing.T) {
	g := NewWithT(t)
	sm := withCondition(&v1alpha1.ScheduledMachine{}, v1alpha1.ReadyCondition, metav1.ConditionFalse, v1alpha1.MachineDeletingReason)
	delay := RequeueForVerdict(sm).RequeueAfter
	g.Expect(delay).To(BeNumerically("~", 20*time.Minute, time.Minute))
	Publish(sm, time.Now().Add(delay))
	g.Expect(sm.Status.Verdict.Severity).To(Equal(v1alpha1.SeverityProblem))
}
