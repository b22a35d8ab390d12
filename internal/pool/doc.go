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

// Package pool provides a common view of MachineDeployments and MachinePools. It reads a pool's annotations, taints and
// Machines, and explains missing Nodes. It writes nothing.
//
// The other parts are packages in its directory. The first two send no requests:
//
//   - sizing decides the size from the schedules and the stored state, which it parses and encodes.
//   - scaledown follows the Machines that a scale-down removes.
//   - schedules matches pools and ScheduledPools, and evaluates them with their Bookings for sizing.
//   - ownership finds the other tools that write the size.
//   - declared computes the declared taints of a pool, for its own Nodes and for those of ScheduledMachines.
//   - report computes the status of a ScheduledPool from the decision and the Nodes.
//   - targets finds what a Booking applies to, and templates what a ScheduledMachine takes from a pool.
//
// The controllers in controllers/scheduledpool do all writes. Only scaling writes the size, and its package
// risks has the warnings about a pool's configuration.
//
// # In-memory state
//
// Everything that the size depends on is stored on the pool, in the same request as the size. The parts keep only this:
//
//   - schedules.Evaluator keeps the schedules and Bookings that it has read. It serves one instant, and is then dropped.
//   - report.Observer keeps the decisions of unchanged pools, the start of each pool's current wait, the Nodes that are
//     stopping, and the last cause of missing Nodes, with the schedules that were active then.
//   - report.StartTimer keeps the scale-ups that it is measuring for startEarly. A restart loses these measurements.
//
// The status controller has one Observer and one StartTimer for each ScheduledPool. The fields of its Reconciler list
// what else it keeps, and the documentation of package scaling does so for that controller.
package pool
