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

package variables

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Pool identifies a part of a Cluster's topology that can override variables. The zero value selects the
// Cluster-wide values.
type Pool struct {
	// Kind is MachineDeployment, MachinePool or ControlPlane.
	Kind string
	// Name is the pool's name in spec.topology. It is empty for the control plane.
	Name string
}

// Values of Pool.Kind.
const (
	MachineDeployment = "MachineDeployment"
	MachinePool       = "MachinePool"
	ControlPlane      = "ControlPlane"
)

// PoolOf returns the pool that a Machine, MachineDeployment or MachinePool belongs to, based on the labels
// set by Cluster API's topology controller. It returns false if the object is not part of a topology, like
// the Machine of a ScheduledMachine.
func PoolOf(o client.Object) (Pool, bool) {
	labels := o.GetLabels()
	if _, owned := labels[clusterv1.ClusterTopologyOwnedLabel]; !owned {
		return Pool{}, false
	}
	if name := labels[clusterv1.ClusterTopologyMachineDeploymentNameLabel]; name != "" {
		return Pool{Kind: MachineDeployment, Name: name}, true
	}
	if name := labels[clusterv1.ClusterTopologyMachinePoolNameLabel]; name != "" {
		return Pool{Kind: MachinePool, Name: name}, true
	}
	if _, found := labels[clusterv1.MachineControlPlaneLabel]; found {
		return Pool{Kind: ControlPlane}, true
	}
	return Pool{}, false
}

// String formats the pool for messages, for example "MachineDeployment workers".
func (p Pool) String() string {
	switch {
	case p.Kind == "":
		return "the Cluster"
	case p.Name == "":
		return "the " + p.Kind
	}
	return p.Kind + " " + p.Name
}

// HasPool reports whether the Cluster's topology lists the pool. Cluster API deletes a pool only after it has left that list.
func HasPool(cluster *clusterv1.Cluster, p Pool) bool {
	_, found := p.overrides(cluster)
	return found
}

func (p Pool) overrides(cluster *clusterv1.Cluster) (overrides []clusterv1.ClusterVariable, found bool) {
	topology := cluster.Spec.Topology
	switch p.Kind {
	case ControlPlane:
		return topology.ControlPlane.Variables.Overrides, true
	case MachineDeployment:
		for i := range topology.Workers.MachineDeployments {
			if md := &topology.Workers.MachineDeployments[i]; md.Name == p.Name {
				return md.Variables.Overrides, true
			}
		}
	case MachinePool:
		for i := range topology.Workers.MachinePools {
			if mp := &topology.Workers.MachinePools[i]; mp.Name == p.Name {
				return mp.Variables.Overrides, true
			}
		}
	}
	return nil, false
}
