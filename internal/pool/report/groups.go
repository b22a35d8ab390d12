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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

// maxGroupedPools limits the names in status.omittedPoolGroups.
const maxGroupedPools = 2000

// groupMessage stands in for the messages of grouped pools, which would not fit in the status.
const groupMessage = "Run `kubectl 5spot explain` for the pool"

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
				NextChange: p.NextChange, Ready: p.Ready, Reason: p.Reason, Verdict: state.Verdict, PoolSizes: p.PoolSizes,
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
	p.NextSizeTime.Time = p.NextSizeTime.UTC()
	p.Verdict.Message = ""
	if health.FindingOf(p.Verdict).NeedsAttention() {
		p.Verdict.Message = groupMessage
	}
	return p
}

// ungroupPools returns a report for each pool of the groups.
func ungroupPools(groups []v1alpha1.PoolGroup) (all []v1alpha1.PoolStatus) {
	for _, g := range groups {
		for _, name := range g.Names {
			all = append(all, v1alpha1.PoolStatus{
				Kind: g.Kind, Name: name, WantedNodes: g.WantedNodes, ReadyNodes: g.ReadyNodes, NodesWithoutMachine: g.NodesWithoutMachine,
				NextChange: g.NextChange, Ready: g.Ready, Reason: g.Reason, Verdict: g.Verdict, PoolSizes: g.PoolSizes,
			})
		}
	}
	return all
}
