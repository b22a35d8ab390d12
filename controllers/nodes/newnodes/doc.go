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

// Package newnodes keeps Pods off a new Node until it has its first taints, without any setting.
//
// Kubernetes keeps Pods off a Node until it is Ready. The manager's taints would come a moment after that, and the
// scheduler is faster. A Node that will get declared taints therefore has the pending taint until the write that adds them.
// The Node of a ScheduledMachine usually registers with this automatic hold, and this controller adds it to the others.
// Package standby adds Aether's taint to a Node without a hold, and a NodeGate adds its own taint.
//
// None of these taints may block a start. If a Node needs a Pod that they keep out, the controller opens the Node: it removes
// the hold and Aether's taint, and sets an annotation for which the gates remove theirs. It closes the Node again once that
// Pod is bound.
//
// One reconcile handles all Nodes of a Cluster, so that they share their reads. The controller keeps only those reads and
// the deadlines in memory.
package newnodes
