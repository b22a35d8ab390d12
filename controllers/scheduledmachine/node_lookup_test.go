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
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDeletionWaitsForTheNodeLookupUntilTheDrainTimeout(t *testing.T) {
	restored := func(o *observed) { o.machine.Spec.ProviderID = "host://1" }
	later := metav1.NewTime(noon.Add(time.Hour))
	deletedAnd := func(more change) change {
		return func(o *observed) {
			o.want = schedule.Gone
			o.sm.DeletionTimestamp = &later
			more(o)
		}
	}
	reclaim := &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed}}
	for name, row := range map[string]struct {
		change change
		waits  time.Duration
	}{
		"the Node is unknown": {func(*observed) {}, 5 * time.Minute},
		"the Node was found":  {func(o *observed) { o.machine.Status.NodeRef.Name = "node" }, 0},
		"the Node was reported missing": {func(o *observed) {
			o.machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineNodeReadyCondition, Message: "Waiting for a Node with spec.providerID host://1 to exist"}}
		}, 0},
		"killSwitch is set":              {func(o *observed) { o.want = schedule.Gone }, 0},
		"the Machine was restored later": {func(o *observed) { o.machine.CreationTimestamp = later }, 65 * time.Minute},
		"the Cluster was restored later": {func(o *observed) { o.cluster.CreationTimestamp = later }, 65 * time.Minute},
		"the Cluster was unpaused later": {func(o *observed) {
			o.sm.Status.Conditions = []metav1.Condition{{Type: clusterv1.PausedCondition, Status: metav1.ConditionFalse, LastTransitionTime: later}}
		}, 65 * time.Minute},
		"the ScheduledMachine is deleted": {deletedAnd(func(*observed) {}), 65 * time.Minute},
		"it is deleted with killSwitch":   {deletedAnd(func(o *observed) { o.sm.Spec.KillSwitch = true }), 0},
		"it is deleted and reclaimed":     {deletedAnd(func(o *observed) { o.inputs.Override = reclaim }), 0},
		"it is deleted with its Cluster":  {deletedAnd(func(o *observed) { o.cluster.DeletionTimestamp = &later }), 0},
		"it is deleted after its Cluster": {deletedAnd(func(o *observed) { o.cluster = nil }), 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			stepAfter := func(d time.Duration) step {
				o := newObserved(schedule.Off, running, gracePeriodExpired, shutdownRecorded, restored, row.change, after(d))
				o.now = o.realNow
				return decideRunning(o)
			}
			g.Expect(stepAfter(row.waits).action).To(Equal(actionDeleteMachine))
			if row.waits > 0 {
				waiting := stepAfter(row.waits - time.Second)
				g.Expect(waiting.action).To(Equal(actionNone))
				g.Expect(waiting.message).To(ContainSubstring("Cluster API has not found its Node yet"))
				g.Expect(waiting.requeueAt).To(Equal(noon.Add(row.waits)))
			}
		})
	}
}
