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
	"fmt"
	"maps"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

func TestMergeOwned(t *testing.T) {
	for _, row := range []struct {
		name                   string
		current, desired, want map[string]string
		owned                  []string
	}{
		{"no keys", nil, nil, nil, nil},
		{"first label", nil, map[string]string{"a": "1"}, map[string]string{"a": "1"}, nil},
		{"keeps the keys of other users", map[string]string{"theirs": "x"}, map[string]string{"a": "1"}, map[string]string{"theirs": "x", "a": "1"}, nil},
		{"removes an owned key that is no longer declared", map[string]string{"a": "1", "theirs": "x"}, nil, map[string]string{"theirs": "x"}, []string{"a"}},
		{"updates an owned key", map[string]string{"a": "1"}, map[string]string{"a": "2"}, map[string]string{"a": "2"}, []string{"a"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			NewWithT(t).Expect(mergeOwned(row.current, row.desired, row.owned)).To(Equal(row.want))
		})
	}
}

func TestOwnedKeysListsOnlyKeysOfThisFieldManager(t *testing.T) {
	entry := func(manager, fields string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{Manager: manager, FieldsV1: &metav1.FieldsV1{Raw: []byte(fields)}}
	}
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{ManagedFields: []metav1.ManagedFieldsEntry{
		entry("5spot-controller", `{"f:metadata":{"f:labels":{".":{},"f:team":{},"f:x.io/y":{}},"f:annotations":{"f:note":{}}}}`),
		entry("manager", `{"f:metadata":{"f:labels":{"f:theirs":{}}}}`),
		entry("5spot-controller", `garbage`),
	}}}
	g := NewWithT(t)
	g.Expect(keysUnder(ownedFields(machine), "metadata", "labels")).To(ConsistOf("team", "x.io/y"))
	g.Expect(keysUnder(ownedFields(machine), "metadata", "annotations")).To(ConsistOf("note"))
}

// Removing a hook from machineTemplate unblocks the deletion of the Machine.
func TestDesiredMachineRemovesTemplateHooks(t *testing.T) {
	const hook, theirs = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/ours", clusterv1.PreDrainDeleteHookAnnotationPrefix + "/theirs"
	template := func(annotations map[string]string) change {
		return func(o *observed) { o.sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Annotations: annotations} }
	}
	held := func(o *observed) {
		terminating(o)
		o.machine.Annotations = map[string]string{hook: "", theirs: "", v1alpha1.BoundPassedAnnotation: "x"}
		o.machine.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: v1alpha1.FieldManager, FieldsV1: &metav1.FieldsV1{Raw: fmt.Appendf(nil,
			`{"f:metadata":{"f:annotations":{"f:%s":{},"f:%s":{}}}}`, hook, v1alpha1.BoundPassedAnnotation)}}}
	}
	for what, row := range map[string]struct {
		o    observed
		left []string
	}{
		"keeps a hook that is in the template":          {newObserved(schedule.Off, held, template(map[string]string{hook: ""})), []string{hook, theirs, v1alpha1.BoundPassedAnnotation}},
		"removes a hook that left the template":         {newObserved(schedule.Off, held, template(nil)), []string{theirs, v1alpha1.BoundPassedAnnotation}},
		"does not restore a finished hook":              {newObserved(schedule.Off, terminating, template(map[string]string{hook: ""})), []string{v1alpha1.SourceHashAnnotation}},
		"keeps the hook while the schedule is disabled": {newObserved(schedule.Keep, held), []string{hook, theirs, v1alpha1.BoundPassedAnnotation}},
	} {
		t.Run(what, func(t *testing.T) {
			NewWithT(t).Expect(slices.Collect(maps.Keys(row.o.desiredMachine().Annotations))).To(ConsistOf(row.left))
		})
	}
}

func TestDesiredMachineRestoresTheDrainAfterACancelledReclaim(t *testing.T) {
	reclaimed := func(o *observed) {
		o.inputs.Override = &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed}}
	}
	for name, row := range map[string]struct {
		o     observed
		skips bool
	}{
		"the override was deleted":           {newObserved(schedule.On, running), false},
		"the override still applies":         {newObserved(schedule.Gone, running, reclaimed), true},
		"the Machine is already terminating": {newObserved(schedule.On, terminating), true},
	} {
		shutdown.SkipDrain(&row.o.machine.ObjectMeta, v1alpha1.EmergencyReclaimEvent)
		NewWithT(t).Expect(metav1.HasAnnotation(row.o.desiredMachine().ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation)).To(Equal(row.skips), name)
	}
}
