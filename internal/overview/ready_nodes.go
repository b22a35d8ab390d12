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

package overview

import (
	"cmp"
	"context"
	"regexp"
	"slices"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// countReadyNodes prefers the counts of ScheduledPools. That of Cluster API includes Nodes that accept no Pods, and
// can be out of date for a MachinePool.
func countReadyNodes(p pool.Pool, schedules []*scheduledPool) int32 {
	ready := p.ReadyReplicas()
	for _, s := range schedules {
		if st := &s.ScheduledPool.Status; s.Reason != staleReason && ptr.Deref(st.Pools, 0) == 1 && st.ReadyNodes != nil {
			return *st.ReadyNodes
		}
		if estimate := s.suspects[p.String()]; estimate != nil {
			ready = min(ready, estimate.Ready)
		}
	}
	return ready
}

// truncatedList matches the end of a list that omits names.
var truncatedList = regexp.MustCompile(` and \d+ more`)

// locateMissingNodes sets the suspects if a ScheduledPool with several pools lacks more Nodes than Cluster API
// reports. Its status has only the total, so the difference is spread over the pools that may be affected.
func (s *scheduledPool) locateMissingNodes(ctx context.Context, evaluator *pool.Evaluator) error {
	sp := s.ScheduledPool
	if s.Reason == staleReason || ptr.Deref(sp.Status.Pools, 0) <= 1 || sp.Status.Outcome == nil || sp.Status.Outcome.MissingNodes == nil {
		return nil
	}
	pools, err := pool.List(ctx, evaluator.Reader, sp)
	if err != nil {
		return err
	}
	unexplained, named := sp.Status.Outcome.MissingNodes.Count, poolsWithMissingNodes(sp)
	var counts []*Nodes
	suspects := map[string]*Nodes{}
	for _, p := range pools {
		d, err := evaluator.Decide(ctx, p)
		if err != nil {
			return err
		}
		n := &Nodes{Wanted: d.WantedNodes(), Ready: min(p.ReadyReplicas(), d.WantedNodes())}
		if unexplained -= n.Wanted - n.Ready; n.Ready > 0 && (named == nil || slices.Contains(named, p.String())) {
			suspects[p.String()], counts = n, append(counts, n)
		}
	}
	if unexplained > 0 {
		s.suspects = suspects
		subtractEvenly(counts, unexplained)
	}
	return nil
}

// poolsWithMissingNodes returns nil unless the Ready condition names all such pools.
func poolsWithMissingNodes(sp *v1alpha1.ScheduledPool) []string {
	reason, message := conditions.GetReason(sp, v1alpha1.ReadyCondition), conditions.GetMessage(sp, v1alpha1.ReadyCondition)
	if reason != v1alpha1.NodeMissingReason && reason != v1alpha1.PoolScalingUpReason || truncatedList.MatchString(message) {
		return nil
	}
	return poolReference.FindAllString(message, -1)
}

// subtractEvenly takes each missing Node from the pool with the smallest shortfall.
func subtractEvenly(counts []*Nodes, missing int32) {
	for ; missing > 0 && len(counts) > 0; missing-- {
		slices.MinFunc(counts, func(a, b *Nodes) int { return cmp.Compare(a.Wanted-a.Ready, b.Wanted-b.Ready) }).Ready--
		counts = slices.DeleteFunc(counts, func(n *Nodes) bool { return n.Ready == 0 })
	}
}
