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

package preview

import (
	"cmp"
	"fmt"

	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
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
}

// NewPoolChange describes the manager's decision for a pool.
func NewPoolChange(p pool.Pool, d pool.Decision) PoolChange {
	current, result := p.State(), d.Result()
	message := fmt.Sprintf("changes from %s to %s", current.Describe(), result.Describe())
	switch period := result.Policy().GracePeriod; {
	case d.Obstacle != nil:
		message = fmt.Sprintf("stays at %s: %s", current.Describe(), d.Obstacle.Message)
	case current.Applied.Mode == pool.Pinned:
		result, message = current, fmt.Sprintf("stays at %s. %s", current.Describe(), conditions.GetMessage(p, pool.ReplicasScheduledCondition))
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
	return PoolChange{Kind: p.Kind(), Name: p.GetName(), Cluster: p.ClusterName(), Current: sizeOf(current), Resulting: sizeOf(result), Message: message}
}

func sizeOf(state pool.State) v1alpha1.PoolSize {
	size := v1alpha1.PoolSize{Replicas: &state.Replicas}
	if bounds, valid := state.Bounds.Size(); valid {
		size.Min, size.Max = &bounds.Min, &bounds.Max
	}
	return size
}

// SeePools adds the pools that the ScheduledPool matches in the cluster. err is the error from reading them.
func (p *Preview) SeePools(changes []PoolChange, err error) {
	switch p.Pools = changes; {
	case err != nil:
		p.Unseen = cmp.Or(p.Unseen, err.Error())
	case len(changes) == 0:
		p.Notes = append(p.Notes, fmt.Sprintf("No pool matches, so nothing is scaled. Compare the spec with `kubectl get machinedeployments,machinepools -n %s --show-labels`.", p.Namespace))
	}
}

func (c PoolChange) String() string {
	return fmt.Sprintf("%s %s of Cluster %s %s", c.Kind, c.Name, c.Cluster, c.Message)
}
