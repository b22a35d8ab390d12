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

package status

import (
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// windowOfMissingNodes combines the active schedules of the pools that lack Nodes. An early start or a short window
// changes the deadline only if no other schedule needs these Nodes now, or for longer.
func windowOfMissingNodes(all []observedPool) (w outcome.Window) {
	early := true
	for _, p := range all {
		if p.ReadyNodes >= p.decision.WantedNodes() {
			continue
		}
		target := &p.decision.Target
		if !target.Active || p.ReadyNodes < target.Outside.Min {
			return outcome.Window{}
		}
		for _, source := range target.Sources {
			state := source.State
			if state.Wants != schedule.On {
				continue
			}
			if state.Opens.IsZero() && (state.Since.IsZero() || state.Until.IsZero()) {
				return outcome.Window{}
			}
			w.Start, w.Opens, early = requeue.Earliest(w.Start, state.Since), requeue.Earliest(w.Opens, state.Opens), early && !state.Opens.IsZero()
			if state.Until.After(w.End) {
				w.End = state.Until
			}
		}
	}
	if !early {
		w.Opens = time.Time{}
	}
	return w
}
