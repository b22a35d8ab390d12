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

package situation

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestScheduledPoolSaysThatABookingOutranksAnInactiveSchedule(t *testing.T) {
	for _, row := range []struct {
		status                metav1.ConditionStatus
		reason, message, want string
	}{
		{metav1.ConditionFalse, v1alpha1.OutOfWindowReason, "Inactive until 08:00.", "Without a Booking, the schedule is inactive until 08:00."},
		{metav1.ConditionFalse, v1alpha1.ForcedOffReason, "Inactive until 08:00.", "Without a Booking, the schedule is inactive until 08:00."},
		{metav1.ConditionFalse, v1alpha1.OverriddenOffReason, "Inactive until 08:00.", "A ScheduleOverride makes the schedule inactive until 08:00."},
		{metav1.ConditionTrue, v1alpha1.InWindowReason, "Active until 18:00.", "The schedule is active until 18:00."},
	} {
		t.Run(row.reason, func(t *testing.T) {
			sp := &v1alpha1.ScheduledPool{}
			sp.Status.Conditions = []metav1.Condition{
				{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.PoolAtSizeReason},
				{Type: v1alpha1.ScheduleActiveCondition, Status: row.status, Reason: row.reason, Message: row.message},
			}
			NewWithT(t).Expect(ScheduledPool(sp).Because).To(ContainElement(row.want))
		})
	}
}
