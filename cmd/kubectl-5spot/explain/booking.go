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

package explain

import (
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// Booking explains whether the Nodes of a Booking are usable.
func Booking(b *v1alpha1.Booking) Answer {
	a := explainReady("Booking "+b.Name, conditions.Get(b, v1alpha1.ReadyCondition), b.Status.ObservedGeneration == b.Generation)
	a.Because = append(a.Because, bookings.Describe([]*v1alpha1.Booking{b}, time.UTC)...)
	return a
}
