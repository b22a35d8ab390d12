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
// A reconcile has four parts. Each is a package in the directory internal:
//
//  1. observe reads the objects into a snapshot. It writes nothing: its only other requests are dry runs.
//  2. decide chooses the next step from that snapshot and the attempts so far. It has no client.
//  3. act performs the step and calls decide again, until there is nothing left to write. Before a deletion, it has
//     observe repeat the reads without the cache.
//  4. report computes the status, its Events and the next requeue. It has no client.
//
// Package state defines the snapshot, and package desired builds the Machine from it. This package watches the objects,
// calls the parts, and writes the status.
//
// # In-memory state
//
// The desired state depends only on API objects and the clock, so all in-memory state can safely be lost
// in a restart. Each piece has one owner.
//
// The [Reconciler] owns what belongs to the status:
//
//   - status.Combiner holds the time at which each delayed progress report is due.
//   - computed keeps the status that the latest reconcile has sent, so that its watch event causes no reconcile.
//   - status.WriteCache keeps the objects returned by status writes for ten seconds, so that the next
//     write does not cause a conflict. It is shared with the nodetaints controller.
//
// The [observe.Observer] owns what belongs to reads:
//
//   - Expectations tracks the creations and deletions of Machines that the cache does not show yet, so that they are not
//     repeated. Cluster API's util/controller package also handles cache lag. It is not used because its builder comes
//     with a feature-gated limit of one reconcile per second for each object.
//   - preflight.Checker keeps the latest ObjectsValid condition of each ScheduledMachine, so that a stale read neither
//     drops the condition nor repeats the dry runs. It also counts the checks in progress, tracks the kinds whose dry run
//     recently timed out, and shares the reads of a control plane and the dry runs of equal objects.
//   - providers.SharedReads shares the reads of templates and Secrets, and memo.Requests shares the reads before a
//     deletion. Only a preflight check reuses a read that started before it asked.
//   - providers.Watcher tracks the API version in which each bootstrap and infrastructure kind is watched.
//   - closing.Drainer shares its reads of MachineDrainRules, Namespaces, DaemonSets and VolumeAttachments for ten seconds.
//     It also keeps the answers to the evictions of each drain, so that an attempt can continue where the last one ended,
//     a short watch on the Pods of each Cluster whose evicted Pods are stopping, and the versions of current lists of Pods.
//   - Losses keeps a Machine whose host was deleted with Pods or volumes until the next reconcile, and the failed window
//     until it ends or seven days have passed. Each status write includes that failure, because a pause or an outage can
//     prevent the first one.
//   - stuck.Explainer keeps the latest error of each Machine's provider between its polls.
//
// The [act.Actor] owns what belongs to writes:
//
//   - throttle.Deletions holds the deletion times assigned to the Machines of unreachable clusters.
//   - throttle.Writes counts the writes in progress, so that a hanging webhook cannot occupy all workers.
//   - upToDateWrites keeps the last write of each Machine's UpToDate condition until the cache shows it.
//   - hostLocks keeps two workers from claiming the same fixed host.
package scheduledmachine
