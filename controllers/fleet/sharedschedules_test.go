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

package fleet

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestSharedScheduleMetricsCountExpiringListsInUse(t *testing.T) {
	list := func(reason string, users int32) v1alpha1.SharedSchedule {
		return v1alpha1.SharedSchedule{Status: v1alpha1.SharedScheduleStatus{
			Users: &users, Conditions: []metav1.Condition{{Type: v1alpha1.ExceptionsCurrentCondition, Reason: reason}},
		}}
	}
	NewWithT(t).Expect(sharedScheduleMetrics([]v1alpha1.SharedSchedule{
		{}, list(v1alpha1.ExceptionsCurrentReason, 1), list(v1alpha1.ExceptionsRunningOutReason, 3), list(v1alpha1.ExceptionsExpiredReason, 0),
	})).To(ConsistOf(gauge(expiringSchedules, 1, v1alpha1.ExceptionsRunningOutReason), gauge(expiringSchedules, 0, v1alpha1.ExceptionsExpiredReason)))
}
