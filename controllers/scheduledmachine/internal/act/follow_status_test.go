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

package act

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/parent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestReconcileOverrideDeletesExpiredOverride(t *testing.T) {
	changed := func(o *v1alpha1.ScheduleOverride) { o.Spec.Reason = "later" }
	for _, row := range []struct {
		name              string
		end               time.Time
		shuttingDown      bool
		meanwhile         func(*v1alpha1.ScheduleOverride)
		exists, hasParent bool
	}{
		{"expired", Noon, false, nil, false, false},
		{"expired during a shutdown", Noon, true, nil, true, true},
		{"expired but edited concurrently", Noon, false, changed, true, false},
		{"in effect", Noon.Add(time.Second), false, nil, true, true},
		{"in effect and edited concurrently", Noon.Add(time.Second), false, changed, true, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			a := actorWith(OverrideUntil(row.end))
			now := OverrideUntil(row.end)
			g.Expect(a.Client.Get(t.Context(), client.ObjectKeyFromObject(now), now)).To(Succeed())
			s := NewSnapshot(schedule.On, Running)
			s.Inputs.Override = now.DeepCopy()
			if row.shuttingDown {
				s.Machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: Noon.Format(time.RFC3339)}
			}
			if row.meanwhile != nil {
				row.meanwhile(now)
				g.Expect(a.Client.Update(t.Context(), now)).To(Succeed())
			}
			g.Expect(a.reconcileOverride(t.Context(), s)).To(Succeed())
			err := a.Client.Get(t.Context(), client.ObjectKeyFromObject(now), now)
			g.Expect(client.IgnoreNotFound(err)).To(Succeed())
			g.Expect(err == nil).To(Equal(row.exists))
			g.Expect(err == nil && parent.IsRecorded(now, s.ScheduledMachine)).To(Equal(row.hasParent))
		})
	}
}

func TestHasConditionTrustsAWriteOnlyUntilTheCacheShowsIt(t *testing.T) {
	version := func(resourceVersion string) *clusterv1.Machine {
		return &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{UID: "1", ResourceVersion: resourceVersion}}
	}
	upToDate := metav1.Condition{Type: clusterv1.MachineUpToDateCondition, Status: metav1.ConditionTrue}
	outdated := metav1.Condition{Type: clusterv1.MachineUpToDateCondition, Status: metav1.ConditionFalse}
	g, a := NewWithT(t), &Actor{}
	a.upToDateWrites.Set("1", writtenCondition{upToDate, "10"}, time.Minute)
	g.Expect(a.hasCondition(version("9"), upToDate)).To(BeTrue())
	g.Expect(a.hasCondition(version("9"), outdated)).To(BeFalse())
	g.Expect(a.hasCondition(version("11"), upToDate)).To(BeFalse())
}
