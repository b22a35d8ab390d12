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

// Package instants chooses one of several points in time. The zero time stands for none.
package instants

import (
	"slices"
	"time"
)

// Earliest returns the earliest non-zero time, or the zero time if there is none.
func Earliest(times ...time.Time) time.Time { return Next(time.Time{}, times...) }

// Latest returns the latest of one or more times.
func Latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// Next returns the earliest time that is after now, or the zero time if there is none.
func Next(now time.Time, times ...time.Time) (next time.Time) {
	for _, t := range times {
		if t.After(now) && (next.IsZero() || t.Before(next)) {
			next = t
		}
	}
	return next
}
