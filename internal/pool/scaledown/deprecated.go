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

package scaledown

import (
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// TimedOutAt returns the time at which a timeout ends the drain of a terminating Machine, or the zero time if none has
// expired. now must be the real time.
//
// Deprecated: Use RemainsOf.
func (l DrainLimit) TimedOutAt(m *clusterv1.Machine, now time.Time) time.Time {
	stage, _ := l.Policy().At(shutdown.Progress{Machine: m}, now)
	if stage == shutdown.DrainOverdue {
		return now
	}

	skipsDrain := shutdown.OwnDrainTimeout(&m.Spec) <= time.Second
	if skipsDrain || !l.Policy().RemainsOf(m, now).Pods {
		return time.Time{}
	}
	return m.Status.Deletion.WaitForNodeVolumeDetachStartTime.Time
}
