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

// Package simulated is the backend that simulates a kubelet for each HostMachine. It registers a NotReady Node
// with taints and labels, marks it Ready, sends status and Lease heartbeats, and removes terminating Pods. It runs
// no containers.
//
// Like a kubelet, it registers only once: a deleted Node stays deleted until RecreateNode is called or the provider
// restarts. The exception is a machine that outlives its HostMachine (spec.simulated.survives). The backend never uses
// server-side apply, and includes the UID when it patches or deletes a Node, so it cannot create a Node by accident or
// modify a replacement.
package simulated
