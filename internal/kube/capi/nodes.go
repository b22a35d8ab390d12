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

package capi

import clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

// IsNodeUnknown reports whether a Machine has a host, and Cluster API has neither found its Node nor reported it
// missing. That is the state after a restore or a move, until Cluster API connects to the workload cluster. Cluster
// API would delete the host of such a Machine without a drain.
func IsNodeUnknown(machine *clusterv1.Machine) bool {
	return !machine.Status.NodeRef.IsDefined() && !HasNoNode(machine)
}
