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
	"fmt"
	"maps"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// Removing a hook from machineTemplate unblocks the deletion of the Machine.
func TestUpdatedMachineRemovesTemplateHooks(t *testing.T) {
	const hook, theirs = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/ours", clusterv1.PreDrainDeleteHookAnnotationPrefix + "/theirs"
	template := func(annotations map[string]string) Change {
		return func(o *state.Snapshot) {
			o.ScheduledMachine.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Annotations: annotations}
		}
	}
	held := func(o *state.Snapshot) {
		Terminating(o)
		o.Machine.Annotations = map[string]string{hook: "", theirs: "", v1alpha1.BoundPassedAnnotation: "x"}
		o.Machine.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: v1alpha1.FieldManager, FieldsV1: &metav1.FieldsV1{Raw: fmt.Appendf(nil,
			`{"f:metadata":{"f:annotations":{"f:%s":{},"f:%s":{}}}}`, hook, v1alpha1.BoundPassedAnnotation)}}}
	}
	for what, row := range map[string]struct {
		o    state.Snapshot
		left []string
	}{
		"keeps a hook that is in the template":          {NewSnapshot(schedule.Off, held, template(map[string]string{hook: ""})), []string{hook, theirs, v1alpha1.BoundPassedAnnotation}},
		"removes a hook that left the template":         {NewSnapshot(schedule.Off, held, template(nil)), []string{theirs, v1alpha1.BoundPassedAnnotation}},
		"does not restore a finished hook":              {NewSnapshot(schedule.Off, Terminating, template(map[string]string{hook: ""})), []string{v1alpha1.SourceHashAnnotation}},
		"keeps the hook while the schedule is disabled": {NewSnapshot(schedule.Keep, held), []string{hook, theirs, v1alpha1.BoundPassedAnnotation}},
	} {
		t.Run(what, func(t *testing.T) {
			NewWithT(t).Expect(slices.Collect(maps.Keys(desired.UpdatedMachine(row.o).Annotations))).To(ConsistOf(row.left))
		})
	}
}

func TestUpdatedMachineRestoresTheDrainAfterACancelledReclaim(t *testing.T) {
	reclaimed := func(o *state.Snapshot) {
		o.Inputs.Override = &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed}}
	}
	for name, row := range map[string]struct {
		o     state.Snapshot
		skips bool
	}{
		"the override was deleted":           {NewSnapshot(schedule.On, Running), false},
		"the override still applies":         {NewSnapshot(schedule.Gone, Running, reclaimed), true},
		"the Machine is already terminating": {NewSnapshot(schedule.On, Terminating), true},
	} {
		shutdown.SkipDrain(&row.o.Machine.ObjectMeta, v1alpha1.EmergencyReclaimEvent)
		NewWithT(t).Expect(metav1.HasAnnotation(desired.UpdatedMachine(row.o).ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation)).To(Equal(row.skips), name)
	}
}
