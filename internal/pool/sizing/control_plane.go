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

package sizing

// RestoreControlPlane returns the schedules that keep a control plane below their inside size, changed so that they ask
// for that size at all times. The result is empty unless the pool was scaled down by an earlier release, or before it got
// its label. It is empty again once the pool has grown, and the manager then unschedules the pool.
//
// A hibernated pool needs no schedule for this, because unscheduling restores its saved size.
func RestoreControlPlane(state State, sources []Source) (restoring []Source) {
	if state.Applied.Mode != Sized {
		return nil
	}

	for _, s := range sources {
		if !s.isValidAndEnabled() || s.usesOwnSize() {
			continue
		}
		if max(state.Replicas, state.Applied.Size.Min) >= s.Inside.Min {
			continue
		}
		s.Outside = Largest(*s.Inside, state.Size())
		s.Inside = new(s.Outside)
		s.Notices = nil
		restoring = append(restoring, s)
	}
	return restoring
}
