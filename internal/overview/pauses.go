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
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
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

// reportsOnlyPause reports whether a line of [Report.pauseLines] stands for the item's finding.
func (i Item) reportsOnlyPause() bool {
	isAboutPause := i.Reason == v1alpha1.PausedCondition || i.Reason == v1alpha1.PoolSchedulePausedReason
	return isAboutPause && len(i.Pauses) > 0
}

// pauseSummary counts the items that a pause affects, and those whose start or stop it delays.
type pauseSummary struct {
	pause.Record
	affected, delayed int
}

func (s *pauseSummary) add(item Item, record pause.Record) {
	s.affected++
	if item.reportsOnlyPause() && item.Health == health.Problem {
		s.delayed++
	}
	if record.Since.Before(&s.Since) {
		s.Since = record.Since
	}
}

// pauseLines returns one line for each user and reason.
func (r *Report) pauseLines() []Line {
	var summaries []pauseSummary
	for _, item := range r.Items {
		for _, record := range item.Pauses {
			i := slices.IndexFunc(summaries, func(s pauseSummary) bool { return isSamePause(s.Record, record) })
			if i < 0 {
				i = len(summaries)
				summaries = append(summaries, pauseSummary{Record: record})
			}
			summaries[i].add(item, record)
		}
	}
	var lines []Line
	for _, s := range summaries {
		line := Line{health.Warning, fmt.Sprintf("Paused %s. Affected objects: %d", s.Describe(r.Zone()), s.affected)}
		if s.delayed > 0 {
			line.Health = health.Problem
			line.Text += fmt.Sprintf(", of which %d should have started or stopped", s.delayed)
		}
		line.Text += ". To end the pause, use `kubectl 5spot unpause`"
		lines = append(lines, line)
	}
	return lines
}
