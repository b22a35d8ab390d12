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

// Package scaling scales MachineDeployments and MachinePools according to ScheduledPools and the topology
// variable "schedule". It is the only writer of a pool's size, however many schedules the pool has.
//
// The controller writes the size only when its decision changes: on the first reconcile, at a schedule
// transition, when an edit has settled, and during a grace period. In between, users and the
// cluster-autoscaler can scale the pool freely. An annotation on the pool records the last decision.
//
// A reconcile has four parts:
//
//  1. controller.go reads the pool, its schedules and its Machines.
//  2. Package decide chooses the next step from them, and from the result of package sizing. It has no client.
//  3. write.go writes the pool, or machines.go its Machines. Before a removal, confirm.go repeats the reads without the cache.
//  4. status.go writes the conditions, with the warnings of package risks and of rollout.go.
//
// # In-memory state
//
// The [Reconciler] owns all of it. It only saves requests, and can safely be lost in a restart:
//
//   - confirmations shares the reads before a removal among the pools of one transition.
//   - plans shares one decision among the drains of a pool that ask for it at the same time.
//   - lastProbe keeps the latest check of the admission policy for takeOver.
//   - risks.Lookups keeps the objects of providers and the manager's Pod for five minutes.
//   - risks.SizeChecks keeps the dry run of each size to which a pool returns.
//   - stuck.Explainer keeps the latest error of each Machine's provider between its polls.
package scaling
