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

package fleet

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

var objectNextSize = prometheus.NewDesc("caap5spot_object_next_size_timestamp_seconds",
	"Unix time at which a ScheduledMachine or scheduled pool next changes its size, with Bookings and overrides. A grace period starts then. The size is a number of hosts, or autoscaler bounds such as 2-20. The direction is down if either bound falls, and otherwise up. Absent if no change is in sight, for example during a pause.",
	[]string{"kind", "object_namespace", "name", "cluster_name", "size", "direction"}, nil)

// sizeChange is the next change of the size of a ScheduledMachine or a pool.
type sizeChange struct {
	from, to sizing.Size
	at       time.Time
	// metric is built by the first sample that needs it. Later samples reuse it with the demand.
	metric prometheus.Metric
}

// nextChangeOfMachine returns nil if no change is in sight.
func nextChangeOfMachine(state schedule.State) *sizeChange {
	switch {
	case !schedule.IsScheduleReason(state.Reason) || state.Until.IsZero():
		return nil
	case state.Wants == schedule.On:
		return &sizeChange{from: sizing.Exactly(1), to: sizing.Exactly(0), at: state.Until}
	default:
		return &sizeChange{from: sizing.Exactly(0), to: sizing.Exactly(1), at: state.Until}
	}
}

// nextChangeOfPool returns nil if no change is in sight. It does not read the status of ScheduledPools, because a pool
// with only the ClusterClass variable has none.
func nextChangeOfPool(decision sizing.Decision, p pool.Pool, owner *clusterv1.Cluster) *sizeChange {
	if p.ObstacleTo(decision, owner).KeepsSize() {
		return nil
	}
	size, at := decision.NextSize()
	if at.IsZero() {
		return nil
	}
	return &sizeChange{from: decision.ExpectedSize(), to: size, at: at}
}

func (c *sizeChange) direction() string {
	if c.to.Covers(c.from) {
		return "up"
	}
	return "down"
}

// nextSizeMetrics returns the next change of each object. With omitNames, it returns only the earliest one of those that
// then have the same labels.
func nextSizeMetrics(all []*usage, omitNames bool) []prometheus.Metric {
	type labels struct {
		diagnosis.Subject
		size      sizing.Size
		direction string
	}

	metrics := make([]prometheus.Metric, 0, len(all))
	earliest := map[labels]*sizeChange{}
	for _, u := range all {
		change := u.nextSize
		if change == nil || u.paused {
			continue
		}
		if !omitNames {
			metrics = append(metrics, change.gauge(u.Subject))
			continue
		}
		key := labels{u.Subject, change.to, change.direction()}
		key.Name = ""
		if earliest[key] == nil || change.at.Before(earliest[key].at) {
			earliest[key] = change
		}
	}

	for key, change := range earliest {
		metrics = append(metrics, change.gauge(key.Subject))
	}
	return metrics
}

func (c *sizeChange) gauge(who diagnosis.Subject) prometheus.Metric {
	if c.metric == nil {
		c.metric = gauge(objectNextSize, float64(c.at.Unix()), labelsOf(who, c.to.String(), c.direction())...)
	}
	return c.metric
}
