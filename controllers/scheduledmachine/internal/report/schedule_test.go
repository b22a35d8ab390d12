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
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func TestSetScheduleFieldsAnnouncesANextSizeOnlyWhileTheScheduleIsInEffect(t *testing.T) {
	next := metav1.NewTime(Noon)
	for reason, want := range map[string]metav1.Time{v1alpha1.OutOfWindowReason: next, v1alpha1.KillSwitchReason: {}, v1alpha1.DisabledReason: {}} {
		sm := &v1alpha1.ScheduledMachine{Status: v1alpha1.ScheduledMachineStatus{NextChange: &next, NextActivation: &next, NextSizeTime: next}}
		s := builderFor(state.Snapshot{ScheduledMachine: sm, Schedule: state.Schedule{Reason: reason, NextActivation: Noon}}, decide.Step{}, nil)
		s.setScheduleFields()
		NewWithT(t).Expect(s.updated.Status.NextSizeTime).To(Equal(want), reason)
	}
}

func TestSetScheduleFieldsRequeuesWhenAnOverrideExpires(t *testing.T) {
	const why = "the expiry need not be a transition"
	g := NewWithT(t)
	end := Noon.Add(time.Second)
	refreshWith := func(in inputs.Objects) time.Time {
		s := builderFor(NewSnapshot(schedule.On), decide.Step{}, nil)
		s.Inputs = in
		s.setScheduleFields()
		return s.refreshAt
	}
	g.Expect(refreshWith(inputs.Objects{Override: OverrideUntil(end)})).To(BeTemporally("==", end), why)
	g.Expect(refreshWith(inputs.Objects{SharedOverride: OverrideUntil(end)})).To(BeTemporally("==", end), why)
	g.Expect(refreshWith(inputs.Objects{Override: OverrideUntil(Noon)})).To(BeZero(), "it has expired")
}
