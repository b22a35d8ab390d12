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
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// Reports holds what the status of a ScheduledPool says about each of its pools.
type Reports struct {
	// unlisted is the part of the total outcome that belongs to the pools without their own. The status names a limited
	// number of pools, and earlier managers and CRDs store fewer outcomes.
	unlisted *v1alpha1.Outcome
	status   v1alpha1.ScheduledPoolStatus
	ready    metav1.Condition
}

// ReportsOf reads the status of a ScheduledPool. Its cost grows with the number of pools, so call it once for all of them.
func ReportsOf(sp *v1alpha1.ScheduledPool) Reports {
	total := ptr.Deref(sp.Status.Outcome, v1alpha1.Outcome{})
	r := Reports{
		unlisted: &v1alpha1.Outcome{MissingNodes: total.MissingNodes, UnwantedHosts: total.UnwantedHosts},
		status:   sp.Status,
		ready:    ptr.Deref(conditions.Get(sp, v1alpha1.ReadyCondition), metav1.Condition{}),
	}

	r.status.OmittedPoolGroups = withSortedNames(r.status.OmittedPoolGroups)
	for _, listed := range r.status.PoolStatuses {
		r.subtractOutcome(listed.Outcome, 1)
	}

	for _, group := range r.status.OmittedPoolGroups {
		r.subtractOutcome(group.Outcome, int32(len(group.Names)))
	}
	return r
}

// withSortedNames returns groups whose names allow a binary search. It does not modify its argument, which the cache owns.
func withSortedNames(groups []v1alpha1.PoolGroup) []v1alpha1.PoolGroup {
	groups = slices.Clone(groups)
	for i := range groups {
		if !slices.IsSorted(groups[i].Names) {
			groups[i].Names = slices.Sorted(slices.Values(groups[i].Names))
		}
	}
	return groups
}

// subtractOutcome takes the outcome of some pools out of the total.
func (r Reports) subtractOutcome(each *v1alpha1.Outcome, pools int32) {
	o := ptr.Deref(each, v1alpha1.Outcome{})
	r.unlisted.MissingNodes = subtract(r.unlisted.MissingNodes, o.MissingNodes, pools)
	r.unlisted.UnwantedHosts = subtract(r.unlisted.UnwantedHosts, o.UnwantedHosts, pools)
}

// subtract takes a listed deviation out of a total. The rest gets its times, because the list is sorted by deadline.
func subtract(total, listed *v1alpha1.Deviation, pools int32) *v1alpha1.Deviation {
	if total == nil || listed == nil {
		return total
	}
	rest := *listed
	rest.Count = total.Count - listed.Count*pools
	if rest.Count <= 0 {
		return nil
	}
	return &rest
}

// Of returns the report about a pool, or else only the deadlines that all pools without a report share. Without a
// list, the totals describe a single pool.
func (r Reports) Of(p pool.Pool) (report v1alpha1.PoolStatus, found bool) {
	name := p.GetName()
	for i := range r.status.OmittedPoolGroups {
		group := &r.status.OmittedPoolGroups[i]
		_, hasName := slices.BinarySearch(group.Names, name)
		if hasName && group.Kind == p.Kind() {
			report = ReportInGroup(*group, name)
			report.Outcome = r.outcomeOf(group)
			return report, true
		}
	}

	for i := range r.status.PoolStatuses {
		listed := &r.status.PoolStatuses[i]
		if listed.Name == name && listed.Kind == p.Kind() {
			return *listed, true
		}
	}

	if len(r.status.PoolStatuses) > 0 || ptr.Deref(r.status.Pools, 0) != 1 {
		return v1alpha1.PoolStatus{Outcome: r.unlisted}, false
	}
	return v1alpha1.PoolStatus{
		Ready: r.ready.Status, Reason: r.ready.Reason, Message: r.ready.Message,
		ReadyNodes: ptr.Deref(r.status.ReadyNodes, p.ReadyReplicas()), Outcome: r.status.Outcome,
	}, true
}

// outcomeOf returns the outcome of each pool of a group. If the group has none, only the times come from other pools.
func (r Reports) outcomeOf(group *v1alpha1.PoolGroup) *v1alpha1.Outcome {
	if group.Outcome != nil {
		return group.Outcome.DeepCopy()
	}

	o := &v1alpha1.Outcome{WantedNodes: group.WantedNodes}
	if group.Reason == v1alpha1.PoolScalingDownReason || group.Reason == v1alpha1.HostNotDeletedReason {
		o.UnwantedHosts = r.unlisted.UnwantedHosts.DeepCopy()
	}
	if group.Reason == v1alpha1.PoolScaledByOthersReason {
		o.WantedNodes = min(group.WantedNodes, group.ReadyNodes)
	}
	if group.ReadyNodes >= o.WantedNodes || group.Reason == v1alpha1.NodeCordonedReason {
		return o
	}
	if r.unlisted.MissingNodes == nil { // A disabled schedule measures nothing.
		return nil
	}

	o.MissingNodes = r.unlisted.MissingNodes.DeepCopy()
	o.MissingNodes.Count = group.WantedNodes - group.ReadyNodes
	o.NodeLost = group.Reason == v1alpha1.PoolScalingUpReason && group.Verdict.Reason == v1alpha1.NodeMissingReason
	return o
}

// ReportInGroup returns what a group stores about one of its pools.
func ReportInGroup(g v1alpha1.PoolGroup, name string) v1alpha1.PoolStatus {
	return v1alpha1.PoolStatus{
		Kind: g.Kind, Name: name, WantedNodes: g.WantedNodes, ReadyNodes: g.ReadyNodes, NodesWithoutMachine: g.NodesWithoutMachine,
		NextChange: g.NextChange, Ready: g.Ready, Reason: g.Reason, Outcome: g.Outcome, LastFailedWindow: g.LastFailedWindow,
		Verdict: g.Verdict, PoolSizes: g.PoolSizes,
	}
}

// VerdictsOf returns the verdicts that a ScheduledPool has published, by the [pool.Pool.String] of each pool.
func VerdictsOf(sp *v1alpha1.ScheduledPool) map[string]health.Finding {
	_, published := health.Published(sp)
	if !published {
		return nil
	}

	all := map[string]health.Finding{}
	for _, p := range sp.Status.PoolStatuses {
		f := health.FindingOf(p.Verdict)
		f.Message = cmp.Or(f.Message, p.Message)
		if p.Verdict.Severity != "" {
			all[p.Kind+" "+p.Name] = f
		}
	}

	for _, group := range sp.Status.OmittedPoolGroups {
		if group.Verdict.Severity == "" {
			continue
		}
		f := health.FindingOf(group.Verdict)
		if f.IsFailedWindow() && group.LastFailedWindow != nil { // The verdict on a group has no details.
			f.Message = health.OfFailedWindow(*group.LastFailedWindow).Message
		}
		for _, name := range group.Names {
			all[group.Kind+" "+name] = f
		}
	}
	return all
}
