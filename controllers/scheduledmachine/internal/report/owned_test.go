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
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// writeAfterConflict reads an object, stores a status through another copy, and then writes the computed status through
// the first copy. It returns the status in the API server.
func writeAfterConflict(t *testing.T, original *v1alpha1.ScheduledMachine, stored, computed v1alpha1.ScheduledMachineStatus) v1alpha1.ScheduledMachineStatus {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	read := original.DeepCopy()
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(read).WithStatusSubresource(read).Build()
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(read), read)).To(Succeed())

	other := read.DeepCopy()
	other.Status = stored
	g.Expect(c.Status().Update(t.Context(), other)).To(Succeed())

	updated := read.DeepCopy()
	updated.Status = computed
	g.Expect(status.Write(t.Context(), status.Writer{Client: c, Live: c, Recorder: &record.FakeRecorder{}}, OwnedFields, read, updated)).To(Succeed())
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(read), other)).To(Succeed())
	return other.Status
}

func objectWith(st v1alpha1.ScheduledMachineStatus) *v1alpha1.ScheduledMachine {
	return &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Name: "worker"}, Status: st}
}

func TestOwnedFieldsChangeAFailedWindowOnlyIfTheReconcileHasSeenIt(t *testing.T) {
	first := status.NewFailedWindow(Noon, v1alpha1.NoNodeYetReason, "first")
	second := status.NewFailedWindow(Noon.Add(time.Hour), v1alpha1.NoNodeYetReason, "second")
	for name, row := range map[string]struct {
		read, stored, computed, want *v1alpha1.FailedWindow
		hasWindowEnded               bool
	}{
		"an unseen failure stays":                  {stored: first, want: first},
		"an unseen failure outlasts an older one":  {read: first, stored: second, want: second},
		"a failure that has ended does not return": {read: first, computed: first},
		"a Node or a user ends a seen failure":     {read: first, stored: first},
		"a new failure is stored":                  {computed: first, want: first},
		"a window that has ended well stays so":    {computed: first, hasWindowEnded: true},
	} {
		t.Run(name, func(t *testing.T) {
			wanted := &v1alpha1.Outcome{WantedNodes: 1}
			stored := v1alpha1.ScheduledMachineStatus{Outcome: wanted, LastFailedWindow: row.stored}
			if row.hasWindowEnded {
				stored.Outcome = &v1alpha1.Outcome{}
			}

			written := writeAfterConflict(t, objectWith(v1alpha1.ScheduledMachineStatus{Outcome: wanted, LastFailedWindow: row.read}),
				stored, v1alpha1.ScheduledMachineStatus{Outcome: wanted, LastFailedWindow: row.computed, Phase: v1alpha1.PhaseActive})

			g := NewWithT(t)
			g.Expect(written.LastFailedWindow).To(BeComparableTo(row.want))
			g.Expect(written.Phase).To(Equal(v1alpha1.PhaseActive))
		})
	}
}

func TestOwnedFieldsKeepTheHistoryThatTheReconcileHasNotChanged(t *testing.T) {
	historyOf := func(host string, created time.Time) v1alpha1.ScheduledMachineStatus {
		at := metav1.NewTime(created)
		return v1alpha1.ScheduledMachineStatus{
			Phase:             v1alpha1.PhaseActive,
			Outcome:           &v1alpha1.Outcome{WantedNodes: 1, Replacements: int32(len(host))},
			LastStarts:        []v1alpha1.MachineStart{{Created: at}},
			NodeUsableTime:    &at,
			LastScheduledTime: &at,
			LastProviderID:    host,
		}
	}
	g := NewWithT(t)
	read := objectWith(v1alpha1.ScheduledMachineStatus{})
	stored := historyOf("a", Noon)
	newer := historyOf("ab", Noon.Add(time.Minute))

	g.Expect(writeAfterConflict(t, read, stored, v1alpha1.ScheduledMachineStatus{Phase: v1alpha1.PhaseActive})).To(BeComparableTo(stored))
	g.Expect(writeAfterConflict(t, read, stored, newer)).To(BeComparableTo(newer))
}
