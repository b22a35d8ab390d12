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

package ownership

import (
	"fmt"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// TopologyEntry is the declaration of a pool in its Cluster's topology.
type TopologyEntry struct {
	// list is machineDeployments or machinePools.
	list, name, class string
	replicas          *int32
	annotations       map[string]string
}

// Path returns the field path of the entry in its Cluster.
func (e *TopologyEntry) Path() string {
	return fmt.Sprintf("spec.topology.workers.%s[%s]", e.list, e.name)
}

// SetsFewerThan reports whether the entry, which may be nil, sets fewer than the given replicas.
func (e *TopologyEntry) SetsFewerThan(replicas int32) bool {
	return e != nil && e.replicas != nil && *e.replicas < replicas
}

// TopologyOf returns nil if the pool was not created from the topology or has been removed from it.
func TopologyOf(cluster *clusterv1.Cluster, p pool.Pool) *TopologyEntry {
	workers, name := cluster.Spec.Topology.Workers, p.TopologyName()
	for _, md := range workers.MachineDeployments {
		if md.Name == name && !p.IsMachinePool() {
			return &TopologyEntry{"machineDeployments", name, md.Class, md.Replicas, md.Metadata.Annotations}
		}
	}

	for _, mp := range workers.MachinePools {
		if mp.Name == name && p.IsMachinePool() {
			return &TopologyEntry{"machinePools", name, mp.Class, mp.Replicas, mp.Metadata.Annotations}
		}
	}
	return nil
}

// TopologyObserved reports whether Cluster API's topology controller has observed the Cluster's current
// generation.
func TopologyObserved(cluster *clusterv1.Cluster) bool {
	c := conditions.Get(cluster, clusterv1.ClusterTopologyReconciledCondition)
	return c != nil && c.ObservedGeneration >= cluster.Generation
}
