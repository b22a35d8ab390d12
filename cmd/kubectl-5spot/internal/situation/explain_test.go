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

package situation

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// condition returns a condition that has observed the current generation.
func condition(conditionType string, status metav1.ConditionStatus, reason, message string) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: status, Reason: reason, Message: message, ObservedGeneration: 2}
}

func scheduled(conditions ...metav1.Condition) *v1alpha1.ScheduledMachine {
	return &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Name: "a", UID: "its", Generation: 2},
		Spec: v1alpha1.ScheduledMachineSpec{NodeTaints: []v1alpha1.NodeTaint{
			{Key: "workload", Value: "batch", Effect: "NoSchedule"}, {Key: "dedicated", Value: "ml", Effect: "NoExecute"},
		}},
		Status: v1alpha1.ScheduledMachineStatus{Conditions: conditions},
	}
}

func machine(changes ...func(*clusterv1.Machine)) *clusterv1.Machine {
	m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "a", OwnerReferences: []metav1.OwnerReference{{UID: "its", Controller: new(true)}}}}
	for _, change := range changes {
		change(m)
	}
	return m
}

func foreign(m *clusterv1.Machine) { m.OwnerReferences = nil }
func deleted(m *clusterv1.Machine) {
	m.DeletionTimestamp = &metav1.Time{Time: time.Date(2026, 10, 22, 16, 5, 0, 0, time.UTC)}
}
func joined(m *clusterv1.Machine) { m.Status.NodeRef.Name = "n" }

var (
	open   = condition(v1alpha1.ScheduleActiveCondition, metav1.ConditionTrue, v1alpha1.InWindowReason, "Active until Thu 2026-10-22 18:00 CEST (Europe/Berlin): in daysOfWeek mon-fri with hoursOfDay 9-17.")
	closed = condition(v1alpha1.ScheduleActiveCondition, metav1.ConditionFalse, v1alpha1.OutOfWindowReason, "Inactive until Fri 2026-10-23 09:00 CEST (Europe/Berlin): outside daysOfWeek mon-fri with hoursOfDay 9-17.")
	isOpen = "The schedule is active until Thu 2026-10-22 18:00 CEST (Europe/Berlin): in daysOfWeek mon-fri with hoursOfDay 9-17."
	isShut = "The schedule is inactive until Fri 2026-10-23 09:00 CEST (Europe/Berlin): outside daysOfWeek mon-fri with hoursOfDay 9-17."
)

var (
	isPaused    = condition(v1alpha1.PausedCondition, metav1.ConditionTrue, "Paused", "Cluster spec.paused is set to true")
	unreachable = condition(v1alpha1.NodeTaintedCondition, metav1.ConditionUnknown, v1alpha1.ClusterUnreachableReason, "Workload cluster c cannot be reached: is its API server up?")
)

// beingDeleted sets the deletion timestamp of a ScheduledMachine.
func beingDeleted(sm *v1alpha1.ScheduledMachine) *v1alpha1.ScheduledMachine {
	sm.DeletionTimestamp = &metav1.Time{Time: time.Date(2026, 10, 22, 16, 0, 0, 0, time.UTC)}
	return sm
}

func machineReady(status metav1.ConditionStatus, reason, message string) metav1.Condition {
	return condition(v1alpha1.MachineReadyCondition, status, reason, message)
}

func TestMachineExplainsEachScheduledMachineState(t *testing.T) {
	for _, row := range []struct {
		what string
		is   Situation
		says Answer
	}{
		{"runs", Situation{ScheduledMachine: scheduled(open, machineReady(metav1.ConditionTrue, "Ready", "")), Machine: machine()},
			Answer{"Machine a exists.", []string{isOpen, "The Machine is Ready."}}},
		{"has a ScheduleActive condition without a message", Situation{ScheduledMachine: scheduled(
			condition(v1alpha1.ScheduleActiveCondition, metav1.ConditionTrue, v1alpha1.InWindowReason, ""), machineReady(metav1.ConditionTrue, "Ready", "")), Machine: machine()},
			Answer{"Machine a exists.", []string{"The controller reports ScheduleActive=True (InWindow).", "The Machine is Ready."}}},
		{"runs outside its window", Situation{ScheduledMachine: scheduled(condition(v1alpha1.ScheduleActiveCondition, metav1.ConditionTrue, v1alpha1.OverriddenOnReason,
			`Active until Thu 2026-10-22 22:00 CEST (Europe/Berlin): started by anna, "release night".`)), Machine: machine()},
			Answer{"Machine a exists.", []string{`A ScheduleOverride makes the schedule active until Thu 2026-10-22 22:00 CEST (Europe/Berlin): started by anna, "release night".`}}},
		{"is provisioning", Situation{ScheduledMachine: scheduled(open, machineReady(metav1.ConditionFalse, "NotReady", "* NodeHealthy: Waiting for a Node"),
			condition(v1alpha1.ReadyCondition, metav1.ConditionTrue, v1alpha1.MachineStartingReason, "MachineReady: * NodeHealthy: Waiting for a Node")), Machine: machine()},
			Answer{"Machine a exists.", []string{isOpen, "The Machine is starting: * NodeHealthy: Waiting for a Node."}}},
		{"is provisioning for too long", Situation{ScheduledMachine: scheduled(open, machineReady(metav1.ConditionFalse, "NotReady", "* NodeHealthy: Waiting for a Node")), Machine: machine()},
			Answer{"Machine a exists.", []string{isOpen, "The Machine is not Ready: * NodeHealthy: Waiting for a Node."}}},
		{"is outside its window", Situation{ScheduledMachine: scheduled(closed, machineReady(metav1.ConditionFalse, "NoMachine", closed.Message))},
			Answer{"Machine a does not exist.", []string{isShut}}},
		{"is shutting down", Situation{ScheduledMachine: scheduled(closed, machineReady(metav1.ConditionFalse, "ShuttingDown", "Machine a is deleted at 2026-10-22T16:05:00Z unless the window opens again"),
			condition(v1alpha1.ReadyCondition, metav1.ConditionTrue, "ShuttingDown", "MachineReady: Machine a is deleted at 2026-10-22T16:05:00Z unless the window opens again")), Machine: machine()},
			Answer{"Machine a exists.", []string{isShut, "Machine a is deleted at 2026-10-22T16:05:00Z unless the window opens again."}}},
		{"is being deleted", Situation{ScheduledMachine: scheduled(closed, machineReady(metav1.ConditionFalse, "Deleting", "Drain not completed yet")), Machine: machine(deleted)},
			Answer{"Machine a is being deleted (since 2026-10-22T16:05:00Z).", []string{isShut, "Drain not completed yet."}}},
		{"has a name that is taken", Situation{ScheduledMachine: scheduled(open, machineReady(metav1.ConditionFalse, "NameTaken", "Machine a exists and does not belong to this ScheduledMachine")), Machine: machine(foreign)},
			Answer{"Machine a exists, but this ScheduledMachine does not own it.", []string{isOpen, "Machine a exists and does not belong to this ScheduledMachine."}}},
		{"has killSwitch set", Situation{ScheduledMachine: scheduled(condition(v1alpha1.ScheduleActiveCondition, metav1.ConditionFalse, v1alpha1.KillSwitchReason, "spec.killSwitch is true; set it to false"))},
			Answer{"Machine a does not exist.", []string{"spec.killSwitch is true; set it to false."}}},
		{"is invalid", Situation{ScheduledMachine: scheduled(
			condition(v1alpha1.ScheduleActiveCondition, metav1.ConditionUnknown, v1alpha1.InvalidSpecReason, "The spec is invalid: nothing new starts"),
			condition(v1alpha1.ScheduleValidCondition, metav1.ConditionFalse, v1alpha1.InvalidSpecReason, "spec.schedule.timezone: write Europe/Berlin"))},
			Answer{"Machine a does not exist.", []string{"The spec is invalid: nothing new starts.", "spec.schedule.timezone: write Europe/Berlin."}}},
		{"is outside its window, and creation would fail", Situation{ScheduledMachine: scheduled(closed, machineReady(metav1.ConditionFalse, "NoMachine", closed.Message),
			condition(v1alpha1.ObjectsValidCondition, metav1.ConditionFalse, v1alpha1.TemplateNotFoundReason, "spec.bootstrapRef: create it"))},
			Answer{"Machine a does not exist.", []string{isShut, "spec.bootstrapRef: create it."}}},
		{"was created before an edit", Situation{ScheduledMachine: scheduled(open, machineReady(metav1.ConditionTrue, "Ready", ""),
			condition(v1alpha1.MachineUpToDateCondition, metav1.ConditionFalse, v1alpha1.NextMachineReason, "Edited since: spec.version")), Machine: machine()},
			Answer{"Machine a exists.", []string{isOpen, "Edited since: spec.version.", "The Machine is Ready."}}},
		{"is paused", Situation{ScheduledMachine: scheduled(isPaused)},
			Answer{"Machine a does not exist.", []string{"Cluster spec.paused is set to true."}}},
		{"is paused while its Machine should be deleted", Situation{ScheduledMachine: beingDeleted(scheduled(open, isPaused, machineReady(metav1.ConditionTrue, "Ready", ""))), Machine: machine()},
			Answer{"Machine a exists.", []string{"The ScheduledMachine is being deleted (since 2026-10-22T16:00:00Z).",
				"Cluster spec.paused is set to true.", "The Machine was Ready when it was last checked."}}},
		{"has an unreachable workload cluster", Situation{ScheduledMachine: scheduled(open, unreachable, machineReady(metav1.ConditionTrue, "Ready", "")), Machine: machine()},
			Answer{"Machine a exists.", []string{isOpen, "The Machine was Ready when it was last checked."}}},
		{"was never reconciled", Situation{ScheduledMachine: scheduled()}, Answer{"Machine a does not exist.", []string{notReconciledMessage}}},
		{"was just edited", Situation{ScheduledMachine: func() *v1alpha1.ScheduledMachine { sm := scheduled(closed); sm.Generation++; return sm }()},
			Answer{"Machine a does not exist.", []string{"The controller has not processed the latest edit yet. The following describes the previous spec.", isShut}}},
	} {
		t.Run(row.what, func(t *testing.T) { NewWithT(t).Expect(Machine(row.is)).To(Equal(row.says)) })
	}
}

func TestMachineReportsThePauseInsteadOfFrozenTimes(t *testing.T) {
	g := NewWithT(t)
	sm := scheduled(closed, isPaused, machineReady(metav1.ConditionFalse, v1alpha1.WaitingForShutdownGraceReason, "the manager is draining the Node"))
	sm.Status.Outcome = &v1alpha1.Outcome{UnwantedHosts: &v1alpha1.Deviation{Count: 1}}
	pause.Set(sm, pause.Record{By: "anna", Reason: "audit"})
	s := Situation{ScheduledMachine: sm, Machine: machine()}
	g.Expect(Machine(s).Because).To(HaveExactElements(MatchRegexp(`^Paused by anna .*\(audit\)`), "Before the pause: the manager is draining the Node."))

	sm.Status.Verdict = v1alpha1.Verdict{
		Severity: v1alpha1.SeverityProblem, Reason: v1alpha1.PoolSchedulePausedReason, Message: "A stop is due", Basis: health.Basis(sm.Status.Conditions),
	}
	g.Expect(Machine(s).Because).To(ContainElement("A stop is due."))
}

// node returns a Node with the given taints. record is the annotation that lists the taints that this provider owns.
func node(ready corev1.ConditionStatus, record string, list ...corev1.Taint) *corev1.Node {
	return &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: "n", Annotations: map[string]string{
			v1alpha1.AppliedTaintsAnnotation: record, taints.MachineTaintsAnnotation: "machine:NoSchedule",
		}},
		Spec:   corev1.NodeSpec{Taints: list},
		Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: ready}}},
	}
}

func TestNodeExplainsEachTaintState(t *testing.T) {
	workload := func(value string) corev1.Taint {
		return corev1.Taint{Key: "workload", Value: value, Effect: corev1.TaintEffectNoSchedule}
	}
	dedicated := corev1.Taint{Key: "dedicated", Value: "ml", Effect: corev1.TaintEffectNoExecute}
	other := func(key string) corev1.Taint { return corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule} }
	const both = `[{"key":"workload","value":"batch","effect":"NoSchedule"},{"key":"dedicated","value":"ml","effect":"NoExecute"}]`
	tainted := func(status metav1.ConditionStatus, reason, message string) *v1alpha1.ScheduledMachine {
		return scheduled(condition(v1alpha1.NodeTaintedCondition, status, reason, message))
	}
	unlinked := tainted(metav1.ConditionFalse, v1alpha1.NoNodeYetReason, "Node n has no providerID")
	for _, row := range []struct {
		what string
		is   Situation
		says Answer
	}{
		{"has no Machine", Situation{ScheduledMachine: tainted(metav1.ConditionUnknown, v1alpha1.NoNodeYetReason, "There is no Machine")},
			Answer{"There is no Node.", []string{"There is no Machine."}}},
		{"has no providerID", Situation{ScheduledMachine: unlinked, Machine: machine()},
			Answer{"No Node is linked to the Machine.", []string{"Node n has no providerID."}}},
		{"has no providerID, and a Machine that the user may not read", Situation{ScheduledMachine: unlinked},
			Answer{"No Node is linked to the Machine.", []string{"Node n has no providerID."}}},
		{"has its taints", Situation{ScheduledMachine: scheduled(), Machine: machine(joined), Node: node("True", both, workload("batch"), dedicated)},
			Answer{"Node n has 2 of 2 declared taints.", []string{
				"workload=batch:NoSchedule is present, applied by 5-Spot.", "dedicated=ml:NoExecute is present, applied by 5-Spot."}}},
		{"is not Ready", Situation{ScheduledMachine: scheduled(), Machine: machine(joined), Node: node("False", "", dedicated)},
			Answer{"Node n has 1 of 2 declared taints.", []string{
				"The Node is not Ready. Its taints are not changed until it becomes Ready.",
				"dedicated=ml:NoExecute is present, set by another user or controller: 5-Spot never removes it.",
				"workload=batch:NoSchedule will be added by 5-Spot once the Node is Ready."}}},
		{"has a conflicting taint and unrelated taints", Situation{ScheduledMachine: scheduled(), Machine: machine(joined),
			Node: node("True", both, workload("web"), dedicated, other("team"), other("machine"), other("aether.io/agent-not-ready"), other("node.kubernetes.io/unschedulable"), other("node.kubernetes.io/memory-pressure"))},
			Answer{"Node n has 1 of 2 declared taints.", []string{
				`Conflict: Taint workload:NoSchedule should have the value "batch", but another user or controller changed it from "batch" to "web". ` +
					"In spec.nodeTaints, set the taint to the value that it has on the Node, or delete the entry. Alternatively, overwrite the taint on the Node. Get the kubeconfig with `WORKLOAD=$(mktemp); clusterctl get kubeconfig CLUSTER > \"$WORKLOAD\"`, then run: kubectl --kubeconfig \"$WORKLOAD\" taint node n workload=batch:NoSchedule --overwrite",
				"dedicated=ml:NoExecute is present, applied by 5-Spot.",
				"team:NoSchedule is also present: another user or controller set it, and 5-Spot never changes it.",
				"machine:NoSchedule is also present: Cluster API manages it.",
				"aether.io/agent-not-ready:NoSchedule is also present: Aether uses it to keep new Pods off the Node until the Aether agent there is Ready.",
				"node.kubernetes.io/unschedulable:NoSchedule is also present: the Node is cordoned. Unless it is being drained or is under maintenance, run `kubectl uncordon` in the workload cluster.",
				"node.kubernetes.io/memory-pressure:NoSchedule is also present: Kubernetes sets and removes it."}}},
		{"rejects a write", Situation{ScheduledMachine: tainted(metav1.ConditionFalse, v1alpha1.PatchFailedReason, "The workload cluster refused: ask first"), Machine: machine(joined), Node: node("True", both, workload("batch"))},
			Answer{"Node n has 1 of 2 declared taints.", []string{"The workload cluster refused: ask first.",
				"workload=batch:NoSchedule is present, applied by 5-Spot.", "dedicated=ml:NoExecute will be added by 5-Spot, and will evict Pods that do not tolerate it."}}},
		{"has an unreachable workload cluster", Situation{ScheduledMachine: scheduled(unreachable), Machine: machine(joined), Node: node("True", both, workload("batch"), dedicated)},
			Answer{"Node n has 2 of 2 declared taints.", []string{
				"The controller reports NodeTainted=Unknown (ClusterUnreachable). Workload cluster c cannot be reached: is its API server up?",
				"workload=batch:NoSchedule is present, applied by 5-Spot.", "dedicated=ml:NoExecute is present, applied by 5-Spot."}}},
		{"is being deleted with its ScheduledMachine", Situation{ScheduledMachine: beingDeleted(scheduled()), Machine: machine(joined), Node: node("True", both, workload("batch"), dedicated)},
			Answer{"Node n has 2 of 2 declared taints.", []string{"The Machine is shutting down, so the declared taints are no longer updated.",
				"workload=batch:NoSchedule is present, applied by 5-Spot.", "dedicated=ml:NoExecute is present, applied by 5-Spot."}}},
		{"is being deleted with its Machine", Situation{ScheduledMachine: scheduled(), Machine: machine(joined, deleted), Node: node("True", both, workload("batch"), dedicated)},
			Answer{"Node n has 2 of 2 declared taints.", []string{"The Machine is shutting down, so the declared taints are no longer updated.",
				"workload=batch:NoSchedule is present, applied by 5-Spot.", "dedicated=ml:NoExecute is present, applied by 5-Spot."}}},
		{"cannot be read", Situation{ScheduledMachine: tainted(metav1.ConditionTrue, v1alpha1.TaintsAppliedReason, ""), Machine: machine(joined), NodeProblem: errors.New("no answer")},
			Answer{"Node n could not be read.", []string{"no answer.", "The controller reports NodeTainted=True (Applied)."}}},
		{"was deleted before its Machine", Situation{ScheduledMachine: scheduled(), Machine: machine(joined, deleted)},
			Answer{"Node n no longer exists.", []string{"The Machine is shutting down."}}},
	} {
		t.Run(row.what, func(t *testing.T) { NewWithT(t).Expect(Node(row.is)).To(Equal(row.says)) })
	}
}

func TestTaintsDescribesPendingChanges(t *testing.T) {
	g := NewWithT(t)
	n := node("True", `[{"key":"workload","value":"old","effect":"NoSchedule"},{"key":"gone","value":"","effect":"NoSchedule"},{"key":"kept","value":"1","effect":"NoSchedule"}]`,
		corev1.Taint{Key: "workload", Value: "old", Effect: "NoSchedule"}, corev1.Taint{Key: "gone", Effect: "NoSchedule"}, corev1.Taint{Key: "kept", Value: "2", Effect: "NoSchedule"},
		corev1.Taint{Key: "machine", Value: "x", Effect: "NoSchedule"})
	declared := Declaration{In: "spec.nodeTaints", Taints: []v1alpha1.NodeTaint{{Key: "workload", Value: "new", Effect: "NoSchedule"}, {Key: "machine", Value: "y", Effect: "NoSchedule"}}}
	g.Expect(Taints(n, declared)).To(Equal([]Taint{
		{Text: `Taint kept:NoSchedule is no longer declared, but stays on the Node because another user or controller changed its value from "1" to "2".`},
		{Text: `Conflict: Taint machine:NoSchedule should have the value "y", but the Machine's own spec.taints sets it to "x". Remove the taint from spec.nodeTaints or from the Machine's spec.taints.`, Conflict: true},
		{Text: "workload=new:NoSchedule will replace the value that 5-Spot applied earlier."},
		{Text: "gone:NoSchedule is not in spec.nodeTaints: 5-Spot removes it."},
	}))
	n.Annotations[v1alpha1.AppliedTaintsAnnotation] = "broken"
	g.Expect(Taints(n, Declaration{})).To(ConsistOf(HaveField("Text", HavePrefix("The Node's taint ownership annotation is invalid. 5-Spot owns no taints until"))))
	g.Expect(Taints(node("True", "", corev1.Taint{Key: v1alpha1.ClosingTaint, Effect: "NoSchedule"}), Declaration{})).To(Equal([]Taint{
		{Text: "5spot.finos.org/closing:NoSchedule keeps new Pods off the Node because the window has closed: 5-Spot removes the taint if the window opens again."},
	}))
}

func TestMachineReportsOverdueNodeAndCordon(t *testing.T) {
	since := time.Date(2026, 10, 22, 9, 0, 0, 0, time.UTC)
	sm := scheduled(open, condition(v1alpha1.NodeCordonedCondition, metav1.ConditionTrue, v1alpha1.NodeCordonedReason, "Node n is cordoned"))
	sm.Status.Outcome = outcome.Measure(nil, outcome.Observation{WantedNodes: 1, MissingSince: since, Replacements: 2}, since.Add(time.Hour))
	NewWithT(t).Expect(Machine(Situation{ScheduledMachine: sm, Machine: machine(joined)}).Because).To(Equal([]string{
		isOpen,
		"A Ready, schedulable Node has been missing since 2026-10-22T09:00:00Z, and 2 Machines were replaced after failing to start. The deadline passed at 2026-10-22T09:20:00Z.",
		"Node n is cordoned.",
	}))
}

func TestMachineShowsTheTimeAndCauseOfAFailedWindow(t *testing.T) {
	sm := scheduled(closed)
	sm.Status.LastFailedWindow = &v1alpha1.FailedWindow{Time: metav1.Date(2026, 10, 22, 7, 0, 0, 0, time.UTC), Message: "The host has not joined"}
	NewWithT(t).Expect(Machine(Situation{ScheduledMachine: sm}).Because).To(HaveExactElements(
		isShut, "The last window failed at 2026-10-22T07:00:00Z: The host has not joined."))
}

func TestMachineSaysThatItMayNotJoinDuringAnUpgrade(t *testing.T) {
	sm := scheduled(
		condition(v1alpha1.ScheduleActiveCondition, metav1.ConditionTrue, "InWindow", ""),
		condition(v1alpha1.ObjectsValidCondition, metav1.ConditionTrue, v1alpha1.ControlPlaneNotStableReason, "A new Machine may fail to join"))
	NewWithT(t).Expect(Machine(Situation{ScheduledMachine: sm}).Because).To(ContainElement("A new Machine may fail to join."))
}

func TestMachineShowsWhenTheHostLastRan(t *testing.T) {
	const lastRun = "The last Machine was created at 2026-12-21T19:00:00Z, and no failed window is recorded."
	g := NewWithT(t)
	sm := scheduled(condition(v1alpha1.ScheduleActiveCondition, metav1.ConditionFalse, v1alpha1.OutOfWindowReason, "Inactive"))
	sm.Status.LastScheduledTime = new(metav1.Date(2026, 12, 21, 19, 0, 0, 0, time.UTC))
	g.Expect(Machine(Situation{ScheduledMachine: sm}).Because).To(ContainElement(lastRun))

	sm.Status.LastFailedWindow = &v1alpha1.FailedWindow{Message: "no route to host"}
	g.Expect(Machine(Situation{ScheduledMachine: sm}).Because).NotTo(ContainElement(lastRun))
}

func TestForeignIsFalseForTheMachineOfAForegroundDeletion(t *testing.T) {
	g := NewWithT(t)
	s := Situation{ScheduledMachine: scheduled(), Machine: machine()}
	s.Machine.OwnerReferences = nil
	s.ScheduledMachine.DeletionTimestamp = new(metav1.Now())
	s.Machine.Labels = nil
	g.Expect(s.Foreign()).To(BeTrue())

	s.Machine.Labels = map[string]string{v1alpha1.ScheduledMachineLabel: s.ScheduledMachine.Name}
	g.Expect(s.Foreign()).To(BeFalse())
}
