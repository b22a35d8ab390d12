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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func TestStatusWarnsWhileItCannotNameAllPools(t *testing.T) {
	f := newFixture(t)
	seen, err := f.newObserver().Observe(t.Context(), f.client(), f.sp, f.now)
	f.g.Expect(err).NotTo(HaveOccurred())
	update := func(pools int) (events []string) {
		for len(seen.pools) < pools {
			seen.pools = append(seen.pools, seen.pools[0])
		}
		seen.pools = seen.pools[:pools]
		before := f.sp.DeepCopy()
		ComputeStatus(seen, f.now)
		EmitEvents(before, f.sp, func(eventType, reason, _ string) { events = append(events, eventType+" "+reason) })
		return events
	}

	f.g.Expect(update(2101)).To(ConsistOf("Warning TooManyPools"))
	status.Publish(f.sp, f.now)
	f.g.Expect(f.sp.Status.Verdict.Reason).To(Equal(pool.TooManyPoolsReason))
	finding := health.Judge(f.sp.Status.Conditions, f.sp.Status.Outcome, f.now)
	f.g.Expect(finding.Health).To(Equal(health.Warning))
	f.g.Expect(finding.Message).To(MatchRegexp("matches 2101 pools, but its status can name only 2100.*several ScheduledPools"))
	f.g.Expect(update(2102)).To(BeEmpty())

	update(2100)
	f.g.Expect(conditions.Has(f.sp, pool.PoolsReportedCondition)).To(BeFalse())
	f.g.Expect(f.sp.Status.OmittedPoolGroups).To(ConsistOf(HaveField("Names", HaveLen(2000))))
}

func TestStatusNamesAClusterOfAnotherShardInsteadOfMissingItsNodes(t *testing.T) {
	f := newFixture(t)
	f.watchFilter = "a"
	f.disconnected = true
	f.setReadyMachines(0)
	const unwatched = "False/PoolNotWatched: MachineDeployment office: Cluster fleet lacks the label cluster.x-k8s.io/watch-filter=a, " +
		"so the manager of this ScheduledPool does not read its Nodes. Add the label, or give each shard its own ScheduledPool"
	f.g.Expect(f.update()).To(Equal(unwatched))

	f.setReadyMachines(2)
	f.now = f.now.Add(time.Hour)
	f.g.Expect(f.update()).To(Equal(unwatched))
	f.g.Expect(f.sp.Status.ReadyNodes).To(HaveValue(BeEquivalentTo(2)))
	f.g.Expect(f.sp.Status.Outcome.MissingNodes).To(BeNil())
	f.g.Expect(f.warnings).To(ConsistOf("PoolNotWatched"))
	f.g.Expect(f.requeueAfter).To(BeNumerically(">", searchRetry))
}

func TestStatusReportsMissingNodesOfAPoolThatNoManagerScales(t *testing.T) {
	f := newFixture(t)
	f.watchFilter = "a"
	f.cluster.Labels = map[string]string{clusterv1.WatchLabel: "a"}
	f.md.Annotations = nil
	f.md.Spec.Replicas = new(int32(0))
	f.setReadyMachines(0)
	const cause = "the pool lacks the label cluster.x-k8s.io/watch-filter=a"
	f.g.Expect(f.update()).To(And(HavePrefix("False/PoolNotWatched"), ContainSubstring(cause)))
	f.now = f.now.Add(time.Hour)
	f.g.Expect(f.update()).To(And(HavePrefix("False/NodeMissing"), ContainSubstring(cause)))
}
