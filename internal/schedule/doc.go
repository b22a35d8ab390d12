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

// Package schedule computes whether a Machine should exist at a given time, why, and until when. [NewPlan]
// compiles [Inputs] into a [Plan], which returns a [State] for any instant. The package has no API client and
// never reads the current time.
//
// Whether a schedule is active depends only on the wall-clock time in its time zone. An hour that a daylight
// saving time (DST) change skips is therefore never active, and an hour that it repeats is active twice. A window
// that starts inside a skipped hour starts right after that hour.
//
// The code uses two time scales. Variables named unix hold Unix time. Variables named wall hold wall-clock
// seconds: Unix time plus the UTC offset of the time zone.
//
// Evaluation has these layers:
//
//   - The timeline (timeline.go) combines the weekly pattern with the exceptions. It works in wall-clock seconds
//     and is independent of time zones.
//   - If the schedule has recurring dates, onDayOff: Skip or keepTimezone, the timeline uses a calendar
//     (calendar.go), which expands the rules (occurrences.go) one month at a time.
//   - A time zone (zone.go) is a sequence of segments, each with a constant UTC offset.
//   - The Plan (transitions.go) walks the segments to translate the timeline into Unix time. Transitions are
//     therefore exact to the second, even if the UTC offset is not a whole number of hours or minutes.
//   - Bookings (bookings.go) add windows in Unix time.
//   - An early start (early.go) moves each activation to an earlier time.
//   - ScheduleOverrides (override.go) take precedence over all of the above.
//
// Callers compile a Plan for every reconcile. Schedules with many recurring rules are cached (cache.go).
package schedule
