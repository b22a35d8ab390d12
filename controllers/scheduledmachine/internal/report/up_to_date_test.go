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
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestSetMachineUpToDate(t *testing.T) {
	version := func(o *state.Snapshot) { o.ScheduledMachine.Spec.Version = "v1.37.0" }
	for _, row := range []struct {
		what string
		o    state.Snapshot
		want string // want is the status and the reason of the condition.
	}{
		{"nothing was edited", NewSnapshot(schedule.On, Running), "True/UpToDate"},
		{"its version was written without a v", NewSnapshot(schedule.On, Running, func(o *state.Snapshot) {
			o.ScheduledMachine.Spec.Version, o.Machine.Spec.Version = "1.36.4", "v1.36.4"
		}), "True/UpToDate"},
		{"the version and the infrastructure were edited", NewSnapshot(schedule.On, Running, version, OutdatedInfrastructure), "False/NextMachine"},
		{"it was adopted", NewSnapshot(schedule.On, Running, AdoptedChildren), "Unknown/Adopted"},
		{"the Machine is terminating", NewSnapshot(schedule.Off, Terminating, version), "/"},
		{"there is no Machine", NewSnapshot(schedule.Off, version), "/"},
	} {
		t.Run(row.what, func(t *testing.T) {
			g, s := NewWithT(t), builderFor(row.o, decide.Step{}, nil)
			s.Findings.Comparison = &state.Comparison{Children: row.o.Children}
			s.setMachineUpToDate()
			is := conditions.Get(s.updated, v1alpha1.MachineUpToDateCondition)
			if is == nil {
				g.Expect(row.want).To(Equal("/"))
				return
			}
			g.Expect(string(is.Status) + "/" + is.Reason).To(Equal(row.want))
			if row.want == "False/NextMachine" {
				g.Expect(is.Message).To(And(ContainSubstring("spec.version, spec.infrastructureRef."), ContainSubstring("kubectl patch scheduledmachine worker -n team")))
			}
		})
	}
}

func TestMachineUpToDateFollowsControlPlaneVersion(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.On, Running)
	o.Machine.Spec.Version = "v1.36.3"
	g.Expect(Input{Snapshot: o}.machineUpToDateCondition(state.Comparison{Children: o.Children, NextVersion: "v1.36.3"}).Reason).To(Equal(v1alpha1.MachineUpToDateReason))
	g.Expect(Input{Snapshot: o}.machineUpToDateCondition(state.Comparison{Children: o.Children, NextVersion: "v1.37.0"})).To(And(HaveField("Reason", v1alpha1.NextMachineReason),
		HaveField("Message", ContainSubstring("the control plane's version (from v1.36.3 to v1.37.0)"))))
}

func TestMachineWithoutVersionIsKeptIfTheNextOneGetsADefault(t *testing.T) {
	for _, kind := range []string{"RKE2Config", "TalosConfig", "KThreesConfig"} {
		g, o := NewWithT(t), NewSnapshot(schedule.On, func(o *state.Snapshot) { o.ScheduledMachine.Spec.BootstrapSpec.Kind = kind }, Running, Checked())
		o.Creation.Version = "v1.31.0"
		g.Expect(decide.Next(o, decide.Attempts{})).To(Equal(decide.Step{}), kind)
		g.Expect(Input{Snapshot: o}.machineUpToDateCondition(state.Comparison{Children: o.Children, NextVersion: o.Creation.Version}).Status).To(BeEquivalentTo("True"), kind)
	}
}

func TestMachineUpToDateIsFalseIfTheImageHasAnOlderKubelet(t *testing.T) {
	for kubelet, want := range map[string]string{
		"v1.32.4":       "Machine worker has version v1.36.3, but its kubelet has v1.32.4. Change the version and the machine image together",
		"v1.36.3+k0s":   "",
		"v1.36.7-eks-1": "",
	} {
		o := NewSnapshot(schedule.On, Running)
		o.Machine.Spec.Version = "v1.36.3"
		o.Machine.Status.NodeInfo = &corev1.NodeSystemInfo{KubeletVersion: kubelet}
		c := Input{Snapshot: o}.machineUpToDateCondition(state.Comparison{Children: o.Children, NextVersion: "v1.36.3"})
		g := NewWithT(t)
		g.Expect(c.Message).To(Equal(want))
		g.Expect(c.Reason == v1alpha1.MachineUpToDateReason).To(Equal(want == ""))
	}
}
