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

// Package nodes has the one controller that writes the Node of a Machine: its declared taints, notices, closing taint and
// cordon. It is keyed by the Machine. A ScheduledMachine has the same name as its Machine, so the key serves both.
//
// The owners differ only in how they declare what they want, and where the result is reported:
//
//   - The host_ files read a ScheduledMachine, and write its status.
//   - The pool_ files read a pool, the ClusterClass variable and the Machine's annotations, and report on the Machine.
//
// Both build a [decide.Input]. In write.go, reconcile lets [decide.For] plan the changes from the cached Node, and write sends them:
//
//   - A declared taint is added or removed by a server-side apply, together with the record of its ownership. The rules are in
//     internal/taints/rules.go.
//   - The cordon is a patch, from internal/machine/shutdown/cordon.go. A drain requests it by storing its start on the Machine,
//     and evicts nothing until it is there.
//   - Nothing is written while [pause.Forbids] forbids upkeep for the Cluster, the Machine or its ScheduledMachine. A paused pool
//     keeps its declared taints, and asks for no cordon.
//
// The subdirectories have the manager's other writers of Nodes. They cannot be part of this controller: newnodes and nodegate
// act before a Node is linked to a Machine, leftnodes after its Machine is gone, and sweep on all Nodes of a cluster.
// Aether's guard is in agent/guard, because it must work without the manager. standby runs one more replica of it.
package nodes
