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

package pool

import (
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// Pool is a MachineDeployment or a MachinePool. Pass the embedded Object to clients and recorders.
type Pool struct{ status.Object }

// Of wraps a pointer to a MachineDeployment or MachinePool.
func Of(o client.Object) Pool { return Pool{o.(status.Object)} }

// OfItems wraps the items of a list of MachineDeployments or MachinePools, without copying them.
func OfItems[T any, P object.PointerTo[T]](all []T) []Pool {
	pools := make([]Pool, len(all))
	for i := range all {
		pools[i] = Of(P(&all[i]))
	}
	return pools
}

// IsMachinePool reports whether the pool is a MachinePool, whose provider chooses the instances.
func (p Pool) IsMachinePool() bool {
	_, is := p.Object.(*clusterv1.MachinePool)
	return is
}

// Kind returns "MachineDeployment" or "MachinePool".
func (p Pool) Kind() string {
	if p.IsMachinePool() {
		return variables.MachinePool
	}
	return variables.MachineDeployment
}

// String formats the pool for messages, for example "MachineDeployment workers".
func (p Pool) String() string { return p.Kind() + " " + p.GetName() }

// ClusterName returns the name of the pool's Cluster.
func (p Pool) ClusterName() string {
	if mp, ok := p.Object.(*clusterv1.MachinePool); ok {
		return mp.Spec.ClusterName
	}
	return p.Object.(*clusterv1.MachineDeployment).Spec.ClusterName
}

// ClusterKey returns the namespace and name of the pool's Cluster.
func (p Pool) ClusterKey() client.ObjectKey {
	return client.ObjectKey{Namespace: p.GetNamespace(), Name: p.ClusterName()}
}

// TopologyName returns the pool's name in the Cluster's topology, or "" if it was not created from one.
func (p Pool) TopologyName() string {
	ref, _ := variables.PoolOf(p.Object)
	return ref.Name
}

// Replicas returns spec.replicas.
func (p Pool) Replicas() int32 {
	if mp, ok := p.Object.(*clusterv1.MachinePool); ok {
		return ptr.Deref(mp.Spec.Replicas, 0)
	}
	return ptr.Deref(p.Object.(*clusterv1.MachineDeployment).Spec.Replicas, 0)
}

// ReadyReplicas returns the number of replicas that have a Ready Node. Cluster API stops updating a MachinePool's
// count once all its Nodes have been Ready. [Progress.ExcludeUnschedulable] corrects that.
func (p Pool) ReadyReplicas() int32 {
	mp, ok := p.Object.(*clusterv1.MachinePool)
	if !ok {
		return ptr.Deref(p.Object.(*clusterv1.MachineDeployment).Status.ReadyReplicas, 0)
	}

	// If the provider creates no Machines, readyReplicas counts instances, even those without a Node. Only the
	// v1beta1 field then reflects the Ready condition of the Nodes.
	ready := min(ptr.Deref(mp.Status.ReadyReplicas, 0), int32(len(mp.Status.NodeRefs)))
	if older := mp.Status.Deprecated; older != nil && older.V1Beta1 != nil {
		ready = min(ready, older.V1Beta1.ReadyReplicas)
	}
	return ready
}

// Size returns the pool's autoscaler bounds, or its replicas if it has no valid bounds.
func (p Pool) Size() sizing.Size {
	return sizing.State{Replicas: p.Replicas(), Bounds: sizing.BoundsOf(p.GetAnnotations())}.Size()
}

// MachineSpec returns the template for the pool's Machines. It must not be modified.
func (p Pool) MachineSpec() *clusterv1.MachineSpec { return &p.machineTemplate().Spec }

// MachineLabels returns the labels in the pool's Machine template.
func (p Pool) MachineLabels() map[string]string { return p.machineTemplate().Labels }

func (p Pool) machineTemplate() *clusterv1.MachineTemplateSpec {
	if mp, ok := p.Object.(*clusterv1.MachinePool); ok {
		return &mp.Spec.Template
	}
	return &p.Object.(*clusterv1.MachineDeployment).Spec.Template
}
