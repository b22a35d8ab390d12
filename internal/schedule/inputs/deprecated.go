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

package inputs

import "time"

// GracePeriod returns spec.gracefulShutdownTimeout, or zero if it is unset or invalid.
//
// Deprecated: Use the Policy of the pool's decision, which covers all its schedules.
func (o PoolObjects) GracePeriod() time.Duration {
	d, _ := parseDuration(o.ScheduledPool.Spec.GracefulShutdownTimeout)
	return d
}

// DrainTimeout returns spec.nodeDrainTimeout. Zero means that the drain never times out.
//
// Deprecated: Use the Policy of the pool's decision, which covers all its schedules.
func (o PoolObjects) DrainTimeout() time.Duration {
	d, _ := parseDuration(o.ScheduledPool.Spec.NodeDrainTimeout)
	return d
}
