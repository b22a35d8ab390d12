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

package desired_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestChangedFieldsWithHoldUntilTainted(t *testing.T) {
	on := func(o *state.Snapshot) { o.ScheduledMachine.Spec.HoldUntilTainted = true }
	off := func(o *state.Snapshot) { o.ScheduledMachine.Spec.HoldUntilTainted = false }
	talos := func(o *state.Snapshot) { o.ScheduledMachine.Spec.BootstrapSpec.Kind = "TalosConfig" }
	editBootstrap := func(o *state.Snapshot) {
		o.ScheduledMachine.Spec.BootstrapSpec.Spec.Raw = []byte(`{"format":"ignition"}`)
	}
	for name, row := range map[string]struct {
		changes []Change
		want    []string
	}{
		"on from the start":           {[]Change{on, Running}, nil},
		"turned on":                   {[]Change{Running, on}, []string{"spec.holdUntilTainted"}},
		"turned off":                  {[]Change{on, Running, off}, []string{"spec.holdUntilTainted"}},
		"turned on with another edit": {[]Change{Running, on, editBootstrap}, []string{"spec.bootstrapSpec", "spec.holdUntilTainted"}},
		"turned on for Talos":         {[]Change{talos, Running, on}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			g, o := NewWithT(t), NewSnapshot(schedule.On, row.changes...)
			g.Expect(desired.ChangedFields(o)).To(Equal(row.want))
			g.Expect(decide.Next(o, decide.Attempts{})).To(BeZero(), "a running Machine is not replaced")
			o.Machine = nil
			g.Expect(decide.Next(o, decide.Attempts{}).Action == decide.DeleteChildren).To(Equal(row.want != nil), "an unused, outdated bootstrap object is recreated")
		})
	}
}
