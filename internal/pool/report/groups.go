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

package report

import (
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// maxGroupedPools limits the names in status.omittedPoolGroups.
const maxGroupedPools = 2000

// groupPools returns status.omittedPoolGroups. Most pools of a large fleet share a few states, so each adds little
// more than its name to the status.
func groupPools(omitted []v1alpha1.PoolStatus) (groups []v1alpha1.PoolGroup) {
	positions := map[v1alpha1.PoolStatus]int{}
	for _, p := range omitted[:min(len(omitted), maxGroupedPools)] {
		state := sharedState(p)
		i, found := positions[state]
		if !found {
			i = len(groups)
			positions[state] = i
			groups = append(groups, v1alpha1.PoolGroup{
				Kind: p.Kind, WantedNodes: p.WantedNodes, ReadyNodes: p.ReadyNodes, NodesWithoutMachine: p.NodesWithoutMachine,
				NextChange: p.NextChange, Ready: p.Ready, Reason: p.Reason,
			})
		}
		groups[i].Names = append(groups[i].Names, p.Name)
	}
	return groups
}

// sharedState returns the part of a report that is equal for all pools of a group.
func sharedState(p v1alpha1.PoolStatus) v1alpha1.PoolStatus {
	p.Name = ""
	p.ClusterName = ""
	p.Message = ""
	p.Outcome = nil
	p.NextChange.Time = p.NextChange.UTC()
	return p
}
