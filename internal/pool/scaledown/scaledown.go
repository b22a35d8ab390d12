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

// Package scaledown follows the Machines that a scheduled scale-down removes. It sends no requests.
package scaledown

import clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

// CountRemaining returns the number of Machines that are not terminating.
func CountRemaining(machines []clusterv1.Machine) (count int32) {
	for i := range machines {
		if machines[i].DeletionTimestamp.IsZero() {
			count++
		}
	}
	return count
}
