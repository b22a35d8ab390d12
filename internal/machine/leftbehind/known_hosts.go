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
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// This file copies the hosts of pools between a [HostMemory] and status.knownHosts of a ScheduledPool.

// The limits of status.knownHosts.
const (
	maxKnownHosts      = 500
	maxProviderIDBytes = 512
	// MaxKnownHostsBytes limits the encoded size of the list.
	MaxKnownHostsBytes = 80 << 10
	entryOverhead      = len(`{"nodeName":"","providerID":"","pool":""},`)
)

// Pool is a MachineDeployment or MachinePool of a ScheduledPool.
type Pool struct {
	Cluster    client.ObjectKey
	Kind, Name string
	// Suspects are the pool's part of the [PoolIndex], if its Nodes were read.
	Suspects []Suspect
}

func (p Pool) storedName() string { return p.Kind + "/" + p.Name }

// key returns the key of the pool in a [PoolIndex].
func (p Pool) key() string {
	if p.Kind == "MachineDeployment" {
		return deploymentKey(p.Name)
	}
	return ownerKey(p.Kind, p.Name)
}

func byStoredName(pools []Pool) map[string]Pool {
	named := make(map[string]Pool, len(pools))
	for _, p := range pools {
		named[p.storedName()] = p
	}
	return named
}

// Restore adds the stored hosts that the memory lacks. It returns the Clusters whose [PoolIndex] is now outdated.
func (m *HostMemory) Restore(stored []v1alpha1.KnownHost, pools []Pool) sets.Set[client.ObjectKey] {
	outdated := sets.New[client.ObjectKey]()
	named := byStoredName(pools)
	for _, entry := range stored {
		p, matches := named[entry.Pool]
		if !matches {
			continue
		}
		hosts := m.Of(p.Cluster)
		_, isKnown := hosts.get(entry.NodeName)
		if !isKnown {
			hosts.all.Add(nameInCluster{p.Cluster, entry.NodeName}, host{pool: p.key(), providerID: entry.ProviderID})
			outdated.Insert(p.Cluster)
		}
	}
	return outdated
}

type entryKey struct{ pool, node string }

func keyOf(entry v1alpha1.KnownHost) entryKey { return entryKey{entry.Pool, entry.NodeName} }

// Record returns the next value of status.knownHosts. The order changes only if there is a new host, so a scale-down causes
// no write. The hosts that have a Node then move to the front, and the limits cut off the end.
func (m *HostMemory) Record(stored []v1alpha1.KnownHost, pools []Pool) []v1alpha1.KnownHost {
	var kept, added []v1alpha1.KnownHost
	listed := sets.New[entryKey]()
	named := byStoredName(pools)
	for _, old := range stored {
		entry, isOfPool := m.entryOf(named[old.Pool], old.NodeName)
		if isOfPool {
			kept = append(kept, entry)
			listed.Insert(keyOf(entry))
		}
	}

	hasNode := sets.New[entryKey]()
	for _, p := range pools {
		for _, suspect := range p.Suspects {
			entry, isOfPool := m.entryOf(p, suspect.Name)
			if !isOfPool {
				continue
			}
			hasNode.Insert(keyOf(entry))
			if !listed.Has(keyOf(entry)) {
				added = append(added, entry)
				listed.Insert(keyOf(entry))
			}
		}
	}

	if len(added) == 0 {
		return withinLimits(kept)
	}

	slices.SortFunc(added, func(a, b v1alpha1.KnownHost) int {
		return strings.Compare(a.Pool+"/"+a.NodeName, b.Pool+"/"+b.NodeName)
	})
	var current, former []v1alpha1.KnownHost
	for _, entry := range kept {
		if hasNode.Has(keyOf(entry)) {
			current = append(current, entry)
		} else {
			former = append(former, entry)
		}
	}
	return withinLimits(slices.Concat(current, added, former))
}

// entryOf returns false if the host is unknown, or has since joined another pool.
func (m *HostMemory) entryOf(p Pool, node string) (v1alpha1.KnownHost, bool) {
	last, isKnown := m.Of(p.Cluster).get(node)
	entry := v1alpha1.KnownHost{NodeName: node, ProviderID: last.providerID, Pool: p.storedName()}
	return entry, isKnown && last.pool == p.key() && len(last.providerID) <= maxProviderIDBytes
}

func withinLimits(entries []v1alpha1.KnownHost) []v1alpha1.KnownHost {
	size := 0
	for i, entry := range entries {
		size += entryOverhead + len(entry.NodeName) + len(entry.ProviderID) + len(entry.Pool)
		if i == maxKnownHosts || size >= MaxKnownHostsBytes {
			return entries[:i]
		}
	}
	return entries
}
