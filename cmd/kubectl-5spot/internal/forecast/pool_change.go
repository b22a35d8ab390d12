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

package forecast

import (
	"cmp"
	"fmt"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// PoolChange describes what the schedules of one pool do to it now.
type PoolChange struct {
	Kind    string `json:"kind"`
	Name    string `json:"name"`
	Cluster string `json:"cluster"`
	// Current is the size now, and Resulting the size after the settling time and the grace period.
	Current   v1alpha1.PoolSize `json:"current"`
	Resulting v1alpha1.PoolSize `json:"resulting"`
	// Message describes the change and its cause.
	Message string `json:"message"`
	// Paused is true if the pool, its Cluster or one of its ScheduledPools is paused.
	Paused bool `json:"paused,omitempty"`
	// EmptyWake explains why a hibernating pool gets no Machines although it is awake. It is usually empty.
	EmptyWake string `json:"-"`
	Hours

	decision   sizing.Decision
	readyNodes int32
	// warning describes a tool that will reset the size, or is empty.
	warning string
}

// NewPoolChange describes the manager's decision for a pool. cluster may be nil.
func NewPoolChange(p pool.Pool, cluster *clusterv1.Cluster, d sizing.Decision) PoolChange {
	conflict := ownership.PredictConflict(p, cluster, d)
	d.Obstacle = cmp.Or(LastingObstacle(p, cluster, d), conflict.Obstacle)
	current, result := p.State(), d.Result()
	message := fmt.Sprintf("changes from %s to %s", current.Describe(), result.Describe())
	switch period := result.Policy().GracePeriod; {
	case d.Obstacle != nil && d.Obstacle.Reason == sizing.InvalidScheduleReason && current.Describe() != result.Describe():
		message += ", and cannot shrink: " + d.Obstacle.Message
	case isHandedBack(current, d):
		result = d.HandedBack()
		message = fmt.Sprintf("returns from %s to its own size of %s: %s", current.Describe(), result.Describe(), d.Obstacle.Message)
	case d.Obstacle != nil:
		result, message = current, fmt.Sprintf("stays at %s: %s", current.Describe(), d.Obstacle.Message)
	case current.Describe() == result.Describe():
		message = "stays at " + current.Describe()
	case result.Replicas < current.Replicas && period > 0:
		message += fmt.Sprintf(", with a grace period of %s", period)
	}

	if len(d.Target.Sources)+len(d.Target.Superseded) > 1 && d.Obstacle == nil {
		message += fmt.Sprintf(" (%s sets the size)", d.Target.Deciding)
	}

	for _, s := range d.Target.Superseded {
		message += fmt.Sprintf(". %s has no effect while another schedule has both inside and outside", s)
	}
	return PoolChange{
		Kind: p.Kind(), Name: p.GetName(), Cluster: p.ClusterName(), Current: sizeOf(current), Resulting: sizeOf(result), Message: message,
		Paused: d.Obstacle != nil && d.Obstacle.Reason == sizing.SchedulePausedReason, decision: d, readyNodes: p.ReadyReplicas(),
		warning: conflict.Warning, EmptyWake: pool.DescribeEmptyWake(p, d),
	}
}

// LastingObstacle is like [pool.Pool.ObstacleTo], but ignores a reported pin that takeOver will end.
func LastingObstacle(p pool.Pool, cluster *clusterv1.Cluster, d sizing.Decision) *sizing.Obstacle {
	obstacle := p.ObstacleTo(d, cluster)
	if d.TakesOver() && obstacle != nil && obstacle.Reason == sizing.ReplicasPinnedReason {
		return d.Obstacle
	}
	return obstacle
}

// isHandedBack reports whether a pool will leave its scheduled size, because takeOver ends or lacks its policy.
func isHandedBack(current sizing.State, d sizing.Decision) bool {
	return isPinned(d) && current.TakenOver && current.HasScheduledSize()
}

// isPinned reports whether the manager would leave the size of a pool to another tool.
func isPinned(d sizing.Decision) bool {
	return d.Obstacle != nil && d.Obstacle.Reason == sizing.ReplicasPinnedReason
}

// MissingNodes returns the number of wanted Nodes that Cluster API does not report as Ready.
func (c PoolChange) MissingNodes() int32 { return max(c.decision.WantedNodes()-c.readyNodes, 0) }

// KeptOnBy returns the names of the active ScheduledPools that keep the pool above its size outside all schedules.
func (c PoolChange) KeptOnBy() (names []string) {
	for _, s := range c.decision.Target.Sources {
		if c.decision.Obstacle == nil && s.Name != "" && s.State.Wants == schedule.On && !c.decision.Target.Outside.Covers(ptr.Deref(s.Inside, c.decision.Own.Size())) {
			names = append(names, s.Name)
		}
	}
	return names
}

// IsDraining reports whether the pool waits for the manager's drain before it shrinks.
func (c PoolChange) IsDraining() bool { return c.decision.IsDraining() }

// InactiveSchedule returns the name of a ScheduledPool of the pool that is off, or "".
func (c PoolChange) InactiveSchedule() string {
	isOff := func(s sizing.Source) bool { return s.Name != "" && s.State.Wants == schedule.Off }
	return lists.First(c.decision.Target.Sources, isOff).Name
}

func sizeOf(state sizing.State) v1alpha1.PoolSize {
	size := v1alpha1.PoolSize{Replicas: &state.Replicas}
	if bounds, valid := state.Bounds.Size(); valid {
		size.Min = &bounds.Min
		size.Max = &bounds.Max
	}
	return size
}

// SeePools adds the pools that the ScheduledPool matches in the cluster. err is the error from reading them. existing
// returns the names of all pools, and is called if none matches.
func (p *Preview) SeePools(changes []PoolChange, err error, existing func() []string) {
	switch p.Pools = changes; {
	case err != nil:
		p.Unseen = cmp.Or(p.Unseen, err.Error())
	case len(changes) == 0:
		p.Notes = append(p.Notes, fmt.Sprintf("No pool matches, so nothing is scaled or saved. Namespace %s has %s.", p.Namespace, cmp.Or(status.JoinTruncated(existing()), "no pools")))
		p.Pool.setHours(nil)
	default:
		for i := range changes {
			changes[i].Message = timezone.ConvertTimestamps(changes[i].Message, p.At.Location())
			changes[i].Hours = p.hoursOf(changes[i])
			if changes[i].warning != "" {
				p.Notes = append(p.Notes, changes[i].warning+".")
			}
		}
		p.Pool.setHours(changes)
		p.combineHibernationSavings(changes)
	}
}

func (c PoolChange) String() string {
	return fmt.Sprintf("%s %s of Cluster %s %s", c.Kind, c.Name, c.Cluster, c.Message)
}
