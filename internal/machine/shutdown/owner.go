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

package shutdown

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// Owner is a ScheduledMachine or a pool.
type Owner interface {
	metav1.Object
	conditions.Getter
}

// ResumedAt returns the time since which an object has existed without a pause. now must be the real time.
func ResumedAt(o Owner, now time.Time) time.Time {
	paused := ptr.Deref(conditions.Get(o, clusterv1.PausedCondition), metav1.Condition{})
	if paused.Status == metav1.ConditionTrue {
		return now
	}
	return instants.Latest(o.GetCreationTimestamp().Time, paused.LastTransitionTime.Time)
}
