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

// Package scheduledmachine creates and deletes the Machine of a ScheduledMachine according to its schedule.
//
// A reconcile has four parts:
//
//  1. Observe: read the current state into a snapshot (observe.go).
//  2. Decide: choose the next step from that snapshot, in a pure function (decide.go).
//  3. Act: perform the step and decide again, until there is nothing left to write (act.go). Before a deletion,
//     repeat the reads without the cache (confirm.go), and drain the Node if Cluster API would not (drain.go).
//  4. Report: check the next Machine in a dry run (preflight.go), and write the status (status.go).
//
// # In-memory state
//
// The desired state depends only on API objects and the clock, so all in-memory state can safely be lost
// in a restart.
//
// Three mechanisms compensate for an informer cache that does not contain the controller's own writes yet:
//
//   - expectations tracks recent Machine creations and deletions, so that they are not repeated. An entry
//     is cleared by the Machine's watch event or after two seconds. It also tracks writes of the UpToDate condition.
//   - preflight keeps the latest ObjectsValid condition of each ScheduledMachine, so that a stale read
//     neither drops the condition nor repeats the dry runs. An entry lasts until it is replaced or the
//     ScheduledMachine is deleted.
//   - status.WriteCache keeps the objects returned by status writes for ten seconds, so that the next
//     write does not cause a conflict. It is shared with the nodetaints controller.
//
// Cluster API's util/controller package also handles cache lag. It is not used because its builder comes
// with a feature-gated limit of one reconcile per second for each object.
//
// The remaining state limits load, orders writes or tracks watches:
//
//   - preflight also counts the checks in progress and tracks the kinds whose dry run recently timed out.
//     It shares the reads of a control plane, and the repeated dry runs of equal objects.
//   - sharedReads shares the reads of templates and Secrets, and confirmations shares the reads before a deletion. Only
//     a preflight check reuses a read that started before it asked.
//   - drainer shares its reads of MachineDrainRules, Namespaces, DaemonSets and VolumeAttachments for ten seconds.
//   - throttle.Deletions holds the deletion times assigned to the Machines of unreachable clusters.
//   - throttle.Writes counts the writes in progress, so that a hanging webhook cannot occupy all workers.
//   - status.Combiner holds the time at which each delayed progress report is due.
//   - hostLocks keeps two workers from claiming the same fixed host.
//   - childWatcher tracks the API version in which each bootstrap and infrastructure kind is watched.
package scheduledmachine
