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

package leftbehind

import (
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/lru"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// maxHosts limits the memory of a [HostMemory] to a few megabytes. A cloud's hosts can have new names each night.
const maxHosts = 20_000

// HostMemory remembers the pools of the Nodes that are not named after their Machines, because Cluster API deletes every
// other trace of them. The status of ScheduledPools carries it across a restart. It is safe for concurrent use, and the zero value is ready to use.
type HostMemory struct {
	create sync.Once
	hosts  *lru.Cache
}

// Of returns the hosts of one Cluster.
func (m *HostMemory) Of(cluster client.ObjectKey) Hosts {
	m.create.Do(func() { m.hosts = lru.New(maxHosts) })
	return Hosts{all: m.hosts, cluster: cluster}
}

// Hosts is the part of a [HostMemory] that belongs to one Cluster.
type Hosts struct {
	all     *lru.Cache
	cluster client.ObjectKey
}

type nameInCluster struct {
	cluster client.ObjectKey
	name    string
}

type host struct {
	pool       string
	providerID string
}

func (h Hosts) remember(node *corev1.Node) {
	hasMachine := node.Annotations[clusterv1.MachineAnnotation] != ""
	if hasMachine && !isNamedAfterMachineSet(node) {
		h.all.Add(nameInCluster{h.cluster, node.Name}, host{pool: annotatedPool(node), providerID: node.Spec.ProviderID})
	}
}

func (h Hosts) get(node string) (host, bool) {
	value, _ := h.all.Get(nameInCluster{h.cluster, node})
	last, found := value.(host)
	return last, found
}

// lastPoolOf returns the key of the pool that last had the host of a Node, or "".
func (h Hosts) lastPoolOf(node *corev1.Node) string {
	last, _ := h.get(node.Name)
	isAdopted := node.Annotations[clusterv1.MachineAnnotation] != ""
	if isAdopted || awaitsCloud(node) || isOtherHost(node, last.providerID) {
		return ""
	}
	return last.pool
}
