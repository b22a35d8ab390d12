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

package scaling

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestReconcileLowersTheReplicasOnlyIfTheLiveSchedulesAgree(t *testing.T) {
	newSchedule := func(name, end string) *v1alpha1.ScheduledPool {
		return &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: v1alpha1.ScheduledPoolSpec{
			ClusterName: "office", MachineDeployment: "workers", Outside: v1alpha1.PoolSize{Replicas: new(int32(1))},
			Schedule: v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: "08:00", End: end}}},
		}}
	}
	extension := &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Name: "morning" + v1alpha1.ScheduledPoolOverrideSuffix},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStarted, Until: metav1.NewTime(Noon.Add(time.Hour))},
	}
	booking := &v1alpha1.Booking{ObjectMeta: metav1.ObjectMeta{Name: "lunch"}, Spec: v1alpha1.BookingSpec{ClusterName: "office", Until: extension.Spec.Until}}
	for name, row := range map[string]struct {
		uncached []client.Object
		replicas int32
	}{
		"the cache is current":         {nil, 1},
		"the cache lacks an extension": {[]client.Object{extension}, 3},
		"the cache lacks a Booking":    {[]client.Object{booking}, 3},
		"the cache lacks a schedule":   {[]client.Object{newSchedule("day", "18:00")}, 3},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := NewFixture(3)
			newClient := func(more ...client.Object) client.Client {
				return NewClientBuilder().WithObjects(f.MD, f.Cluster, newSchedule("morning", "12:00")).WithObjects(more...).Build()
			}
			r := Reconciler{
				Client: newClient(), APIReader: newClient(row.uncached...), confirmations: &memo.Requests{},
				Recorder: &record.FakeRecorder{}, Clock: clocktesting.NewFakePassiveClock(Noon), Nodes: workloadtest.UnknownNodes{},
			}
			key := client.ObjectKeyFromObject(f.MD)

			result, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key})

			g.Expect(errors.Join(err, r.Client.Get(t.Context(), key, f.MD))).To(Succeed())
			g.Expect(*f.MD.Spec.Replicas).To(Equal(row.replicas))
			g.Expect(result.RequeueAfter == staleRetry).To(Equal(row.uncached != nil))
		})
	}
}
