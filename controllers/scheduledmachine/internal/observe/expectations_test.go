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

package observe

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// A new Machine can be missing from the cache until its first event. After that, a missing Machine has
// been deleted.
func TestExpectationsAreClearedByMachineEvents(t *testing.T) {
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{
		UID: "machine", OwnerReferences: []metav1.OwnerReference{{UID: "owner", Controller: ptr.To(true)}},
	}}

	for _, row := range []struct {
		what               string
		happens            func(u *Expectations)
		creating, deleting bool
	}{
		{"no event", func(*Expectations) {}, true, true},
		{"a create event", func(u *Expectations) { u.ClearOnMachineEvents().Create(event.CreateEvent{Object: machine}) }, false, true},
		{"an update event", func(u *Expectations) {
			u.ClearOnMachineEvents().Update(event.UpdateEvent{ObjectOld: machine, ObjectNew: machine})
		}, false, true},
		{"a delete event", func(u *Expectations) { u.ClearOnMachineEvents().Delete(event.DeleteEvent{Object: machine}) }, false, false},
	} {
		t.Run(row.what, func(t *testing.T) {
			g := NewWithT(t)
			u := &Expectations{}
			succeeds := func() error { return nil }
			g.Expect(u.Create(&v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{UID: "owner"}}, succeeds)).To(Succeed())
			g.Expect(u.Delete(machine, succeeds)).To(Succeed())
			row.happens(u)
			g.Expect(u.isPending("owner")).To(Equal(row.creating), "the Machine is being created")
			g.Expect(u.isPending("machine")).To(Equal(row.deleting), "it is being deleted")
		})
	}
}
