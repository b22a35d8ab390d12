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

// Package sizing decides the size of a pool from its schedules, its stored state and the time. It has no client, and
// keeps nothing in memory. Start reading at [Decide].
//
// # Terms
//
//   - A [Size] is a number of replicas, or the bounds within which the autoscaler scales the pool.
//   - A [Source] is one schedule of the pool. It asks for its inside size while it is active, and for its outside size
//     at other times. A transition is the moment at which it opens or closes.
//   - The own size is the size that the pool would have without schedules. It is saved while a schedule needs it back.
//     It is lost if an update removes the pool's annotations during that time.
//   - A schedule without an inside size hibernates the pool, which wakes with its own size. A schedule without an
//     outside size is a peak, and only raises the pool. A schedule with both sizes replaces the own size.
//   - A Booking is an additional window. The regular schedule is the schedule without its Bookings.
//   - A user starts or stops a schedule with a ScheduleOverride, and resumes it by deleting the override.
//   - The [Target] combines the valid and enabled schedules. The [Goal] adds the own size, which gives the wanted size.
//   - The [State] is what the pool stores: its replicas, its bounds, the applied size, and the schedules that the
//     manager has seen. The state that one decision returns is the input of the next one.
//   - A wanted size is due until it has been applied once. After that, others may scale the pool.
//   - An edit adds, changes or removes a schedule. It is unsettled, and removes nothing, until the schedules have been
//     unchanged for the settling time.
//   - Surplus replicas are those that a scale-down is going to remove. They stay for the grace period. A shutdown
//     notice announces their removal with a taint. They then stay until the manager has drained their Nodes, but others
//     may already scale the pool.
//   - A hold narrows the bounds while the first Nodes start, or during a notice.
//   - An [Obstacle], such as a pause or an invalid schedule, keeps the pool from shrinking. `kubectl 5spot pause`
//     cancels a grace period. Any other pause freezes the state, as a move or a restore needs.
//
// # An evening and a morning
//
// A pool has one schedule, with 10 replicas from 08:00 to 18:00, and 2 at other times. The grace period is 30 minutes,
// and the settling time is one minute. The numbers are those after each decision.
//
//	Time   What happens                  Wanted  Applied  Replicas  Why
//	17:00  Nothing                       10      10       10        Nothing is due
//	18:00  The window closes             2       2        10        8 surplus replicas start their grace period
//	18:30  The grace period ends         2       2        2         The surplus is removed
//	20:00  A user scales the pool to 4   2       2        4         Nothing is due, so the user's size stays
//	08:00  The window opens              10      10       10        A transition overrides manual scaling
//	09:00  A user changes the 10 to 6    6       10       10        The edit is unsettled
//	09:01  The edit settles              6       6        10        4 surplus replicas start their grace period
//	09:31  The grace period ends         6       6        6         The surplus is removed
//
// decide_example_test.go checks these rows, and takes the same pool through each branch of the decision. Longer
// examples are in test/sequences, starting with examples_test.go. Run both after a change.
package sizing
