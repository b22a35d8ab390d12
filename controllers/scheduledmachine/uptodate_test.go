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
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestSetMachineUpToDate(t *testing.T) {
	version := func(o *observed) { o.sm.Spec.Version = "v1.37.0" }
	for _, row := range []struct {
		what string
		o    observed
		says string // empty: there is no Machine, or none but itself
	}{
		{"nothing was edited", newObserved(schedule.On, running), "True/UpToDate"},
		{"its version was written without a v", newObserved(schedule.On, running, func(o *observed) {
			o.sm.Spec.Version, o.machine.Spec.Version = "1.36.4", "v1.36.4"
		}), "True/UpToDate"},
		{"the version and the infrastructure were edited", newObserved(schedule.On, running, version, outdatedInfrastructure), "False/NextMachine"},
		{"it was adopted", newObserved(schedule.On, running, adoptedChildren), "Unknown/Adopted"},
		{"the Machine is terminating", newObserved(schedule.Off, terminating, version), "/"},
		{"there is no Machine", newObserved(schedule.Off, version), "/"},
	} {
		t.Run(row.what, func(t *testing.T) {
			g, s := NewWithT(t), newStatusBuilder(row.o, step{}, nil)
			(&Reconciler{}).setMachineUpToDate(t.Context(), s)
			is := conditions.Get(s.sm, v1alpha1.MachineUpToDateCondition)
			if is == nil {
				g.Expect(row.says).To(Equal("/"))
				return
			}
			g.Expect(string(is.Status) + "/" + is.Reason).To(Equal(row.says))
			if row.says == "False/NextMachine" {
				g.Expect(is.Message).To(And(ContainSubstring("spec.version, spec.infrastructureRef."), ContainSubstring("kubectl patch scheduledmachine worker -n team")))
			}
		})
	}
}

func TestChangedFieldsWithHoldUntilTainted(t *testing.T) {
	on := func(o *observed) { o.sm.Spec.HoldUntilTainted = true }
	off := func(o *observed) { o.sm.Spec.HoldUntilTainted = false }
	talos := func(o *observed) { o.sm.Spec.BootstrapSpec.Kind = "TalosConfig" }
	editBootstrap := func(o *observed) { o.sm.Spec.BootstrapSpec.Spec.Raw = []byte(`{"format":"ignition"}`) }
	for name, row := range map[string]struct {
		changes []change
		want    []string
	}{
		"on from the start":           {[]change{on, running}, nil},
		"turned on":                   {[]change{running, on}, []string{"spec.holdUntilTainted"}},
		"turned off":                  {[]change{on, running, off}, []string{"spec.holdUntilTainted"}},
		"turned on with another edit": {[]change{running, on, editBootstrap}, []string{"spec.bootstrapSpec", "spec.holdUntilTainted"}},
		"turned on for Talos":         {[]change{talos, running, on}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			g, o := NewWithT(t), newObserved(schedule.On, row.changes...)
			g.Expect(o.changedFields()).To(Equal(row.want))
			g.Expect(decide(o)).To(BeZero(), "a running Machine is not replaced")
			o.machine = nil
			g.Expect(decide(o).action == actionDeleteChildren).To(Equal(row.want != nil), "an unused, outdated bootstrap object is recreated")
		})
	}
}

func TestMachineUpToDateFollowsControlPlaneVersion(t *testing.T) {
	g, o := NewWithT(t), newObserved(schedule.On, running)
	o.machine.Spec.Version = "v1.36.3"
	g.Expect(o.machineUpToDateCondition("v1.36.3").Reason).To(Equal(v1alpha1.MachineUpToDateReason))
	g.Expect(o.machineUpToDateCondition("v1.37.0")).To(And(HaveField("Reason", v1alpha1.NextMachineReason),
		HaveField("Message", ContainSubstring("the control plane's version (from v1.36.3 to v1.37.0)"))))
}

func TestMachineWithoutVersionIsKeptIfTheNextOneGetsADefault(t *testing.T) {
	for _, kind := range []string{"RKE2Config", "TalosConfig", "KThreesConfig"} {
		g, o := NewWithT(t), newObserved(schedule.On, func(o *observed) { o.sm.Spec.BootstrapSpec.Kind = kind }, running, checked())
		o.version = "v1.31.0"
		g.Expect(decide(o)).To(Equal(step{}), kind)
		g.Expect(o.machineUpToDateCondition(o.version).Status).To(BeEquivalentTo("True"), kind)
	}
}
