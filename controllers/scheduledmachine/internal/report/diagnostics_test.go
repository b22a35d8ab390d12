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
	"os/exec"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestMachineReadyDiagnostics(t *testing.T) {
	const ready, failure = "* InfrastructureReady: False", "Failure detected from referenced resource HostMachine: no such flavor"
	now := time.Now()
	withoutBootstrapData := func(since time.Duration) func(*clusterv1.Machine) {
		return func(m *clusterv1.Machine) {
			m.Status.Conditions = append(m.Status.Conditions, metav1.Condition{
				Type: clusterv1.MachineBootstrapConfigReadyCondition, Status: metav1.ConditionUnknown, LastTransitionTime: metav1.NewTime(now.Add(-since)),
			})
		}
	}
	for name, row := range map[string]struct {
		change  func(*clusterv1.Machine)
		message string
		next    time.Time
	}{
		"no known cause": {func(*clusterv1.Machine) {}, ready, time.Time{}},
		"a v1beta1 failureMessage": {func(m *clusterv1.Machine) {
			m.Status.Deprecated = &clusterv1.MachineDeprecatedStatus{V1Beta1: &clusterv1.MachineV1Beta1DeprecatedStatus{FailureMessage: ptr.To(failure)}}
		}, failure + "\n" + ready, time.Time{}},
		"bootstrap data is pending": {withoutBootstrapData(time.Minute), ready, now.Add(time.Minute)},
		"bootstrap data is overdue": {withoutBootstrapData(2 * time.Minute), ready +
			"\n* There is no bootstrap data after 2 minutes: check the status of KubeadmConfig worker, and search the bootstrap provider's logs for its name", time.Time{}},
		"bootstrap data exists": {func(m *clusterv1.Machine) {
			withoutBootstrapData(time.Hour)(m)
			m.Status.Initialization.BootstrapDataSecretCreated = ptr.To(true)
		}, ready, time.Time{}},
		"the host was deleted": {func(m *clusterv1.Machine) {
			m.Status.Initialization.InfrastructureProvisioned = ptr.To(true)
			conditions.Set(m, metav1.Condition{Type: clusterv1.MachineInfrastructureReadyCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineInfrastructureDeletedReason})
		}, ready + "\n* The bootstrap or infrastructure object was deleted and cannot be recreated", time.Time{}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			machine := &clusterv1.Machine{}
			machine.Spec.Bootstrap.ConfigRef = clusterv1.ContractVersionedObjectReference{Kind: "KubeadmConfig", Name: "worker"}
			machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionFalse, Message: ready}}
			row.change(machine)
			s := builderFor(state.Snapshot{ScheduledMachine: &v1alpha1.ScheduledMachine{}, Clock: state.Clock{Now: now, RealNow: now}, Objects: state.Objects{Machine: machine}}, decide.Step{}, nil)
			s.Findings.Explanation = explain(machine)
			g.Expect(s.machineReadyCondition(nil).Message).To(HavePrefix(row.message))
			if row.message == ready {
				g.Expect(s.machineReadyCondition(nil).Message).To(Equal(ready))
			}
			g.Expect(s.nextRequeueTime()).To(Equal(row.next))
		})
	}
}

func TestHintsBlameNoProviderUntilTheControlPlaneIsInitialized(t *testing.T) {
	const waits = "the control plane is not initialized yet"
	g := NewWithT(t)
	o := NewSnapshot(schedule.On, Provisioning)
	o.Cluster.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{Kind: "KubeadmControlPlane", Name: "workload"}
	o.Machine.Status.Conditions = []metav1.Condition{{
		Type: clusterv1.MachineBootstrapConfigReadyCondition, Status: metav1.ConditionFalse, LastTransitionTime: metav1.NewTime(o.Now.Add(-time.Hour)),
	}}
	hints := func() string { return builderFor(o, decide.Step{}, nil).withDiagnostics("", nil) }

	g.Expect(hints()).To(BeEmpty())
	g.Expect(describeMissingNode(o)).To(And(HaveField("Reason", v1alpha1.MachineNotReadyReason), HaveField("Message", ContainSubstring(waits))))
	g.Expect(faultOfMachine(o, "")).To(And(HaveField("Reason", v1alpha1.MachineNotReadyReason), HaveField("Message", ContainSubstring(waits))))

	o.Cluster.Status.Initialization.ControlPlaneInitialized = new(true)
	g.Expect(hints()).To(ContainSubstring("search the bootstrap provider's logs"))
	g.Expect(describeMissingNode(o).Message).To(HavePrefix("The infrastructure provider has not provisioned a host"))
	g.Expect(faultOfMachine(o, "").Message).To(HavePrefix("The bootstrap provider has created no bootstrap data"))
}

func TestWithDiagnosticsNamesAnUnlinkedNodeOnce(t *testing.T) {
	const cause = "Node pc-7 has no providerID"
	g := NewWithT(t)
	o := NewSnapshot(schedule.On, Running)
	conditions.Set(o.ScheduledMachine, newCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, v1alpha1.NoNodeYetReason, cause))
	overdue := &v1alpha1.Outcome{WantedNodes: 1, MissingNodes: &v1alpha1.Deviation{Count: 1, Overdue: true}}
	b := builderFor(o, decide.Step{}, nil)

	g.Expect(b.withDiagnostics("* Waiting", overdue)).To(Equal("* Waiting\n* " + cause))
	g.Expect(b.withDiagnostics("* "+cause, overdue)).To(Equal("* " + cause))
}

func TestReplacementAdviceIsOmittedIfTheMachineIsLeavingOrWouldNotReturn(t *testing.T) {
	for name, o := range map[string]state.Snapshot{
		"killSwitch is set":        NewSnapshot(schedule.Gone, Running),
		"the window has closed":    NewSnapshot(schedule.Off, Running),
		"the schedule is disabled": NewSnapshot(schedule.Keep, Running),
		"it is being replaced":     NewSnapshot(schedule.On, Unhealthy, func(o *state.Snapshot) { o.Node.NeedsDrain = true }),
		"the next Machine may not join": NewSnapshot(schedule.On, Running, func(o *state.Snapshot) {
			conditions.Set(o.ScheduledMachine, newCondition(v1alpha1.ObjectsValidCondition, metav1.ConditionTrue, v1alpha1.VersionSkewReason, ""))
		}),
		"the next Machine is rejected": NewSnapshot(schedule.On, Running, Checked(errors.New("denied"))),
	} {
		NewWithT(t).Expect(builderFor(o, decide.Step{}, nil).replacementAdvice()).To(BeEmpty(), name)
	}
}

func TestReplacementAdviceUnsetsKillSwitchEvenIfTheWaitFails(t *testing.T) {
	g := NewWithT(t)
	command := strings.Split(builderFor(NewSnapshot(schedule.On, Running), decide.Step{}, nil).replacementAdvice(), "`")[1]
	const kubectl = `kubectl() { echo "$*"; [ "$1" != wait ]; }; `
	output, _ := exec.CommandContext(t.Context(), "sh", "-c", kubectl+command).Output() // The failed wait fails the command.
	g.Expect(strings.Split(strings.TrimSpace(string(output)), "\n")).To(HaveExactElements(
		HaveSuffix("spec: {killSwitch: true}"), HavePrefix("wait "), HaveSuffix("spec: {killSwitch: false}")))
}
