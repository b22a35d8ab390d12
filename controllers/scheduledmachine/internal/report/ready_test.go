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

package report

import (
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Flux and Helm use kstatus to wait for objects. The admission suite covers a new ScheduledMachine, and the tests of
// Paused in internal/status cover a paused one.
func TestReadyAndKstatus(t *testing.T) {
	const starts, drains = 20 * time.Minute, 35 * time.Minute
	realNow := time.Now()
	ago := func(d time.Duration) metav1.Time { return metav1.NewTime(realNow.Add(-d)) }
	withProblem := func(is metav1.ConditionStatus, reason string, since time.Duration) func(*Input) {
		return func(s *Input) {
			conditions.Set(s.ScheduledMachine, metav1.Condition{Type: v1alpha1.StalledCondition, Status: is, Reason: reason, LastTransitionTime: ago(since)})
			s.Result.Step.Problem = status.NewProblem(reason, "because")
		}
	}
	tainted := func(is metav1.ConditionStatus, reason string) func(*Input) {
		return func(s *Input) {
			conditions.Set(s.ScheduledMachine, newCondition(v1alpha1.NodeTaintedCondition, is, reason, ""))
		}
	}
	withMachine := func(age time.Duration, is metav1.ConditionStatus) func(*Input) {
		return func(s *Input) {
			s.Machine = &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{CreationTimestamp: ago(age)}}
			s.Machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineReadyCondition, Status: is, Reason: "NotReady", Message: "* NodeHealthy: no Node yet"}}
		}
	}
	held := func(reason string) func(*Input) {
		return func(s *Input) {
			conditions.Set(s.ScheduledMachine, newCondition(v1alpha1.NodeHeldCondition, metav1.ConditionTrue, reason, ""))
		}
	}
	refused := func(s *Input) {
		conditions.Set(s.Machine, newCondition(clusterv1.MachineDeletingCondition, metav1.ConditionTrue, "DrainingNode", "* Pod jobs/build: cannot evict pod"))
	}
	editSpec := func(s *Input) { s.ScheduledMachine.Generation++ }
	closed := func(s *Input) { s.Want, s.Reason = schedule.Off, v1alpha1.OutOfWindowReason }
	deleting := func(since time.Duration) func(*Input) {
		return func(s *Input) {
			closed(s)
			withMachine(time.Hour, metav1.ConditionTrue)(s)
			s.Machine.Status.NodeRef.Name = "worker"
			s.Machine.DeletionTimestamp = ptr.To(ago(since))
			s.Result.Step = decide.WaitFor(v1alpha1.MachineDeletingReason, "Waiting for Cluster API")
		}
	}
	for _, row := range []struct {
		what         string
		is           []func(*Input)
		ready        string
		tools        kstatus.Status
		changesAfter time.Duration // changesAfter is the time after which the status changes without an event, or zero.
	}{
		{"the Machine is about to be created", nil, "True/Starting", kstatus.CurrentStatus, starts},
		{"its Machine starts", []func(*Input){withMachine(0, metav1.ConditionFalse)}, "True/Starting", kstatus.CurrentStatus, starts},
		{"its Node waits for taints", []func(*Input){withMachine(time.Minute, metav1.ConditionTrue), tainted("False", v1alpha1.NodeNotReadyReason)}, "True/Starting", kstatus.CurrentStatus, starts - time.Minute},
		{"its Machine does not come up", []func(*Input){withMachine(starts, metav1.ConditionFalse)}, "False/NodeMissing", kstatus.FailedStatus, 0},
		{"the provider reports a terminal failure", []func(*Input){withMachine(0, metav1.ConditionFalse), func(s *Input) {
			s.Machine.Status.Deprecated = &clusterv1.MachineDeprecatedStatus{V1Beta1: &clusterv1.MachineV1Beta1DeprecatedStatus{FailureMessage: ptr.To("no such flavor")}}
		}}, "False/NotReady", kstatus.InProgressStatus, starts},
		{"the Machine is Ready and its Node is tainted", []func(*Input){withMachine(time.Hour, metav1.ConditionTrue), tainted("True", v1alpha1.TaintsAppliedReason)}, "True/Ready", kstatus.CurrentStatus, 0},
		{"NodeTainted describes the previous generation", []func(*Input){withMachine(time.Hour, "True"), tainted("True", v1alpha1.TaintsAppliedReason), editSpec},
			"Unknown/TaintsNotObserved", kstatus.InProgressStatus, 0},
		{"NodeTainted is stale on a new Machine", []func(*Input){withMachine(0, "True"), tainted("True", v1alpha1.TaintsAppliedReason), editSpec},
			"Unknown/TaintsNotObserved", kstatus.InProgressStatus, 0},
		{"NodeTainted is stale during shutdown", []func(*Input){deleting(0), tainted("True", v1alpha1.TaintsAppliedReason), editSpec},
			"True/ShuttingDown", kstatus.CurrentStatus, drains + starts},
		{"the Node is held", []func(*Input){withMachine(0, "False"), held(v1alpha1.WaitingForTaintsReason)}, "True/Starting", kstatus.CurrentStatus, starts},
		{"the Node is held too long while starting", []func(*Input){withMachine(0, "False"), held(v1alpha1.NodeHeldTooLongReason)},
			"False/NodeHeldTooLong", kstatus.InProgressStatus, starts},
		{"the Node is tainted but held too long", []func(*Input){withMachine(0, "True"), tainted("True", v1alpha1.TaintsAppliedReason), held(v1alpha1.NodeHeldTooLongReason)},
			"False/NodeHeldTooLong", kstatus.InProgressStatus, starts},
		{"the Node is held because of a conflict", []func(*Input){withMachine(0, "True"), tainted("False", v1alpha1.TaintOwnershipConflictReason), held(v1alpha1.NodeHeldTooLongReason)},
			"False/TaintOwnershipConflict", kstatus.InProgressStatus, time.Minute},
		{"a new Machine loses its Node", []func(*Input){withMachine(0, metav1.ConditionFalse), func(s *Input) {
			s.ScheduledMachine.Status.Outcome = &v1alpha1.Outcome{WantedNodes: 1}
		}}, "False/NotReady", kstatus.InProgressStatus, starts},
		{"the Node is cordoned", []func(*Input){withMachine(0, "True"), tainted("True", v1alpha1.TaintsAppliedReason), func(s *Input) {
			conditions.Set(s.ScheduledMachine, newCondition(v1alpha1.NodeCordonedCondition, metav1.ConditionTrue, v1alpha1.NodeCordonedReason, ""))
		}}, "False/NodeCordoned", kstatus.InProgressStatus, starts},
		{"a taint is in conflict", []func(*Input){withMachine(0, metav1.ConditionTrue), tainted("False", v1alpha1.TaintOwnershipConflictReason)}, "False/TaintOwnershipConflict", kstatus.InProgressStatus, time.Minute},

		{"the grace period is running", []func(*Input){closed, withMachine(time.Hour, metav1.ConditionTrue), func(s *Input) {
			s.Result.Step = decide.WaitFor(v1alpha1.WaitingForShutdownGraceReason, "Machine worker will be drained later")
			s.Result.Step.RequeueAt = s.Now.Add(time.Hour)
		}}, "True/ShuttingDown", kstatus.CurrentStatus, 0},
		{"the Machine is terminating", []func(*Input){deleting(0)}, "True/ShuttingDown", kstatus.CurrentStatus, drains + starts},
		{"an eviction is refused", []func(*Input){deleting(0), refused}, "True/DrainBlocked", kstatus.CurrentStatus, drains + starts},
		{"an eviction is refused until the deadline", []func(*Input){deleting(drains + starts), refused}, "False/HostNotDeleted", kstatus.FailedStatus, 0},
		{"the attempt after a refusal is postponed", []func(*Input){closed, withMachine(time.Hour, metav1.ConditionTrue), func(s *Input) {
			conditions.Set(s.ScheduledMachine, newCondition(v1alpha1.ReadyCondition, metav1.ConditionTrue, v1alpha1.DrainBlockedReason, ""))
			conditions.Set(s.ScheduledMachine, newCondition(v1alpha1.MachineReadyCondition, metav1.ConditionFalse, v1alpha1.WaitingForShutdownGraceReason, ""))
			s.Result.Step = decide.WaitFor(v1alpha1.WaitingForShutdownGraceReason, "Waiting to delete Machine worker")
			s.Result.Step.KeepsCondition = true
		}}, "True/DrainBlocked", kstatus.CurrentStatus, 0},
		{"the deletion is overdue", []func(*Input){deleting(drains + starts)}, "False/HostNotDeleted", kstatus.FailedStatus, 0},
		{"the window is closed", []func(*Input){closed}, "True/OutOfWindow", kstatus.CurrentStatus, 0},

		{"the spec is invalid", []func(*Input){func(s *Input) {
			s.SpecErrors = field.ErrorList{field.Required(field.NewPath("spec"), "")}
			s.Want, s.Reason = schedule.Keep, v1alpha1.InvalidSpecReason
		}}, "False/InvalidSpec", kstatus.FailedStatus, 0},
		{"there is no Cluster yet", []func(*Input){func(s *Input) { s.Want, s.Reason = schedule.Keep, v1alpha1.ClusterNotFoundReason }},
			"False/ClusterNotFound", kstatus.InProgressStatus, time.Minute},
		{"a template is missing", []func(*Input){func(s *Input) { s.Result.Step.Problem = status.NewProblem(v1alpha1.TemplateNotFoundReason, "because") }},
			"False/TemplateNotFound", kstatus.InProgressStatus, time.Minute},
		{"a template has been missing for a minute", []func(*Input){withProblem("False", v1alpha1.TemplateNotFoundReason, time.Minute)}, "False/TemplateNotFound", kstatus.FailedStatus, starts},
		{"a name conflict is stalled", []func(*Input){withProblem("True", v1alpha1.NameTakenReason, time.Second)}, "False/NameTaken", kstatus.FailedStatus, starts},
		{"the spec was edited during a name conflict", []func(*Input){withProblem("True", v1alpha1.NameTakenReason, time.Hour), func(s *Input) { s.ScheduledMachine.Generation++ }},
			"False/NameTaken", kstatus.InProgressStatus, time.Minute},
		{"the problem was fixed", []func(*Input){withProblem("True", v1alpha1.NameTakenReason, time.Hour), closed, func(s *Input) { s.Result.Step.Problem = nil }},
			"True/OutOfWindow", kstatus.CurrentStatus, 0},
		{"it is being deleted", []func(*Input){deleting(0), func(s *Input) { s.Want, s.ScheduledMachine.DeletionTimestamp = schedule.Gone, ptr.To(ago(0)) }},
			"False/Deleting", kstatus.TerminatingStatus, drains + starts},
	} {
		t.Run(row.what, func(t *testing.T) {
			g := NewWithT(t)
			in := &Input{Snapshot: state.Snapshot{
				ScheduledMachine: &v1alpha1.ScheduledMachine{}, Clock: state.Clock{Now: Noon, RealNow: realNow}, Schedule: state.Schedule{Want: schedule.On, Reason: v1alpha1.InWindowReason},
			}}
			in.ScheduledMachine.Generation = 1
			in.ScheduledMachine.Spec.NodeDrainTimeout = "5m"
			in.ScheduledMachine.Spec.NodeVolumeDetachTimeout = "30m"
			for _, is := range row.is {
				is(in)
			}
			s := newBuilder(*in)
			s.computeStatus()
			ready := conditions.Get(s.updated, v1alpha1.ReadyCondition)
			g.Expect(string(ready.Status) + "/" + ready.Reason).To(Equal(row.ready))
			g.Expect(kstatusOf(g, s.updated)).To(Equal(row.tools))
			if row.changesAfter == 0 {
				g.Expect(s.refreshAt).To(BeZero())
			} else {
				g.Expect(s.nextRequeueTime()).To(BeTemporally("~", Noon.Add(row.changesAfter), 2*time.Second), "the status changes then")
			}

			s.updated.Generation++
			if s.updated.DeletionTimestamp == nil {
				g.Expect(kstatusOf(g, s.updated)).To(Equal(kstatus.InProgressStatus), "tools wait for an edit to be observed")
			}
		})
	}
}

func kstatusOf(g Gomega, sm *v1alpha1.ScheduledMachine) kstatus.Status {
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(sm)
	g.Expect(err).NotTo(HaveOccurred())
	result, err := kstatus.Compute(&unstructured.Unstructured{Object: object})
	g.Expect(err).NotTo(HaveOccurred())
	return result.Status
}

func TestReadyUsesObjectsValidOfCurrentGeneration(t *testing.T) {
	for _, row := range []struct {
		objects    metav1.ConditionStatus
		generation int64 // generation is the condition's observedGeneration. The object is at generation 2.
		ready      metav1.ConditionStatus
	}{
		{metav1.ConditionFalse, 2, metav1.ConditionFalse},
		{metav1.ConditionFalse, 1, metav1.ConditionTrue},
		{metav1.ConditionUnknown, 2, metav1.ConditionTrue},
	} {
		t.Run(fmt.Sprintf("%s of generation %d", row.objects, row.generation), func(t *testing.T) {
			s := NewSnapshot(schedule.Off)
			s.Reason = v1alpha1.OutOfWindowReason
			s.ScheduledMachine.Generation = row.generation
			conditions.Set(s.ScheduledMachine, newCondition(v1alpha1.ObjectsValidCondition, row.objects, v1alpha1.TemplateNotFoundReason, "x"))
			s.ScheduledMachine.Generation = 2
			g := NewWithT(t)
			g.Expect(builderFor(s, decide.Step{}, nil).readyCondition().Status).To(Equal(row.ready))
			failed := builderFor(s, decide.Step{}, errors.New("no answer"))
			failed.computeStatus()
			g.Expect(conditions.Has(failed.updated, v1alpha1.ObjectsValidCondition)).To(Equal(row.generation == 2), "also after another error")
		})
	}
}
