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

package overview

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// addPause notes that `kubectl 5spot pause` has paused the object of an item, or one of its schedules.
func (i *Item) addPause(o metav1.Object) {
	record := pause.Of(o)
	if record != nil && !slices.ContainsFunc(i.Pauses, func(other pause.Record) bool { return isSamePause(*record, other) }) {
		i.Pauses = append(i.Pauses, *record)
	}
}

// isSamePause ignores the time, because a user may need several commands for one pause.
func isSamePause(a, b pause.Record) bool { return a.By == b.By && a.Reason == b.Reason }

// pausedItems returns an item for each pause, even if the verdict on the paused object has another subject.
func (r *Report) pausedItems() (paused []Item) {
	for _, item := range r.Items {
		item.Cause = "" // It has its own line.
		if item.IsPause() {
			paused = append(paused, item)
			continue
		}
		for _, record := range item.Pauses {
			item.Finding = health.OfPause("Paused "+record.Describe(r.zoneOf(item)), pause.DelaysNothing)
			paused = append(paused, item)
		}
	}

	for i := range paused {
		if len(paused[i].Pauses) > 0 {
			paused[i].Message += ". To end the pause, use `kubectl 5spot unpause`"
		}
	}
	return paused
}
