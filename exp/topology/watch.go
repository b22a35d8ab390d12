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

package topology

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// isEligibleMachine reports whether a Cluster's topology can declare taints for a Machine. That is the case if the
// Machine belongs to a pool of the topology or to a ScheduledMachine.
func isEligibleMachine(o client.Object) bool {
	machine, ok := o.(*clusterv1.Machine)
	if !ok {
		return false
	}
	_, found := variables.PoolOf(machine)
	return found || nodes.OfScheduledMachine(machine)
}
