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
	"fmt"
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// Booking explains whether the Nodes of a Booking are usable.
func Booking(b *v1alpha1.Booking) Answer {
	period := "until " + b.Spec.Until.UTC().Format(time.RFC3339)
	if !b.Spec.From.IsZero() {
		period = "from " + b.Spec.From.UTC().Format(time.RFC3339) + " " + period
	}
	summary := fmt.Sprintf("%s: Cluster %s %s.", schedule.DescribeBooking(b), b.Spec.ClusterName, period)
	return explainReady(summary, conditions.Get(b, v1alpha1.ReadyCondition), b.Status.ObservedGeneration == b.Generation)
}
