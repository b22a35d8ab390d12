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
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var expiringSchedules = prometheus.NewDesc("caap5spot_expiring_sharedschedules",
	"Number of SharedSchedules in use whose exceptions, such as holidays, run out within 30 days (ExceptionsRunningOut) or have run out (ExceptionsExpired).", []string{"reason"}, nil)

var expiryReasons = []string{v1alpha1.ExceptionsRunningOutReason, v1alpha1.ExceptionsExpiredReason}

// sharedScheduleMetrics counts the lists of exceptions that need later dates. It ignores lists without users.
func sharedScheduleMetrics(all []v1alpha1.SharedSchedule) []prometheus.Metric {
	counts := map[string]int{}
	for i := range all {
		if ptr.Deref(all[i].Status.Users, 0) > 0 {
			counts[conditions.GetReason(&all[i], v1alpha1.ExceptionsCurrentCondition)]++
		}
	}
	return gaugesByState(expiringSchedules, counts, expiryReasons)
}
