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
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

// maxGroupedPools limits the names in status.omittedPoolGroups.
const maxGroupedPools = 2000

// The number of groups that fit in the status with the message of a failed window, and with deadlines.
const maxGroupsWithCause, maxGroupsWithOutcome = 400, 1000

// GroupMessage stands in for the messages of grouped pools, which would not fit in the status.
const GroupMessage = "Run `kubectl 5spot explain` for the pool"

// groupPools returns status.omittedPoolGroups. Most pools of a large fleet share a few states, so each adds little
// more than its name to the status. If they do not, the groups lose details, because etcd limits the size of an object.
func groupPools(omitted []v1alpha1.PoolStatus) []v1alpha1.PoolGroup {
	omitted = omitted[:min(len(omitted), maxGroupedPools)]
	groups := groupBy(omitted, sharedState)
	if len(groups) > maxGroupsWithCause {
		groups = groupBy(omitted, shorterState)
	}
	if len(groups) > maxGroupsWithOutcome {
		groups = groupBy(omitted, shortestState)
	}
	return groups
}

// groupBy puts the pools for which stateOf has the same result into one group.
func groupBy(all []v1alpha1.PoolStatus, stateOf func(v1alpha1.PoolStatus) v1alpha1.PoolStatus) (groups []v1alpha1.PoolGroup) {
	positions := map[groupKey]int{}
	for _, p := range all {
		state := stateOf(p)
		key := keyOf(state)
		i, found := positions[key]
		if !found {
			i = len(groups)
			positions[key] = i
			groups = append(groups, v1alpha1.PoolGroup{
				Kind: p.Kind, WantedNodes: p.WantedNodes, ReadyNodes: p.ReadyNodes, NodesWithoutMachine: p.NodesWithoutMachine,
				NextChange: p.NextChange, Ready: p.Ready, Reason: p.Reason, Outcome: state.Outcome, LastFailedWindow: state.LastFailedWindow,
				Verdict: state.Verdict, PoolSizes: p.PoolSizes,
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
	hasDeadline := p.Outcome != nil && (p.Outcome.MissingNodes != nil || p.Outcome.UnwantedHosts != nil)
	if !hasDeadline {
		p.Outcome = nil
	}

	p.Verdict.Message = ""
	if health.FindingOf(p.Verdict).NeedsAttention() {
		p.Verdict.Message = GroupMessage
	}
	return p
}

// shorterState is like [sharedState] without the message of a failed window.
func shorterState(p v1alpha1.PoolStatus) v1alpha1.PoolStatus {
	failed := p.LastFailedWindow
	if failed != nil {
		p.LastFailedWindow = &v1alpha1.FailedWindow{Time: failed.Time, Reason: failed.Reason}
	}
	return sharedState(p)
}

// shortestState is like [shorterState] without the deadlines and any message.
func shortestState(p v1alpha1.PoolStatus) v1alpha1.PoolStatus {
	p = shorterState(p)
	p.Outcome = nil
	p.Verdict.Message = ""
	return p
}

// groupKey is a state without pointers or time zones, so that equal states have equal keys.
type groupKey struct {
	v1alpha1.PoolStatus
	missing, unwanted v1alpha1.Deviation
	nodeLost          bool
	failed            v1alpha1.FailedWindow
}

func keyOf(state v1alpha1.PoolStatus) groupKey {
	key := groupKey{PoolStatus: state}
	key.NextChange.Time = state.NextChange.UTC()
	key.NextSizeTime.Time = state.NextSizeTime.UTC()
	key.LastFailedWindow = nil
	key.failed = ptr.Deref(state.LastFailedWindow, v1alpha1.FailedWindow{})
	key.failed.Time.Time = key.failed.Time.UTC()
	key.Outcome = nil
	if state.Outcome != nil {
		key.missing = inUTC(state.Outcome.MissingNodes)
		key.unwanted = inUTC(state.Outcome.UnwantedHosts)
		key.nodeLost = state.Outcome.NodeLost
	}
	return key
}

func inUTC(original *v1alpha1.Deviation) v1alpha1.Deviation {
	d := ptr.Deref(original, v1alpha1.Deviation{})
	d.Since.Time = d.Since.UTC()
	d.Deadline.Time = d.Deadline.UTC()
	return d
}

// ungroupPools returns a report for each pool of the groups.
func ungroupPools(groups []v1alpha1.PoolGroup) (all []v1alpha1.PoolStatus) {
	for _, g := range groups {
		for _, name := range g.Names {
			all = append(all, ReportInGroup(g, name))
		}
	}
	return all
}
