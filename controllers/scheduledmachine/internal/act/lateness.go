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

package act

import (
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// unhandledWindowEnd returns the end of the last window, if status.nextCleanup predicted it and the grace period has
// yet to start. Otherwise it returns the zero time.
func unhandledWindowEnd(s state.Snapshot) time.Time {
	announced := s.ScheduledMachine.Status.NextCleanup
	if !s.AwaitsShutdownRecord() || !s.HasArrived(announced) {
		return time.Time{}
	}
	// The announced time is later if an override has expired and was deleted.
	return instants.Latest(s.LastTransition, announced.Time)
}
