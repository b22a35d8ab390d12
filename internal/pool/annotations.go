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

package pool

import (
	"slices"
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// State reads the size and the stored state of the pool.
func (p Pool) State() sizing.State {
	return sizing.ParseState(p.GetName(), p.Replicas(), p.GetAnnotations())
}

// Input returns the input for the pool as it is now.
func (p Pool) Input(sources []sizing.Source, now time.Time) sizing.Input {
	state := p.State()
	return sizing.Input{
		State:         state,
		ManagerDrains: state.ManagerDrains(),
		Sources:       sources,
		Now:           now,
		ReadyNodes:    p.ReadyReplicas(),
		PoolName:      p.GetName(),
		StateLost:     !p.WasScheduled() && conditions.IsTrue(p, ReplicasScheduledCondition),
	}
}

// Has reports whether the pool already has the given state.
func (p Pool) Has(s sizing.State) bool {
	current, desired := p.GetAnnotations(), s.Annotations()
	return p.Replicas() == s.Replicas && !slices.ContainsFunc(sizing.Keys, func(key string) bool { return current[key] != desired[key] })
}

// DroppedAnnotations returns the keys that must be removed from the pool to store the given state.
func (p Pool) DroppedAnnotations(s sizing.State) (keys []string) {
	desired := s.Annotations()
	for _, key := range sizing.Keys {
		_, exists := p.GetAnnotations()[key]
		_, stays := desired[key]
		if exists && !stays {
			keys = append(keys, key)
		}
	}
	return keys
}

// WasScheduled reports whether the pool has stored state from a schedule.
func (p Pool) WasScheduled() bool {
	return slices.ContainsFunc(sizing.OwnKeys, func(key string) bool { return p.GetAnnotations()[key] != "" })
}

// LastStartsAnnotation holds the recent scale-ups of a pool, in the format of a ScheduledPool's status.lastStarts. It is
// an input of the schedules with startEarly set to auto, and no part of the pool's [sizing.State].
const LastStartsAnnotation = "5spot.finos.org/last-starts"

// LastStarts returns the recent scale-ups of the pool, oldest first. It omits those that status.lastStarts would reject.
func (p Pool) LastStarts() []v1alpha1.MachineStart {
	text := p.GetAnnotations()[LastStartsAnnotation]
	if text == "" {
		return nil
	}

	var history []v1alpha1.MachineStart
	for _, start := range codec.DecodeOrZero[[]v1alpha1.MachineStart](text) {
		if !start.Created.IsZero() && !start.Ready.IsZero() {
			history = inputs.AppendStart(history, start)
		}
	}
	return history
}

// LastStartsWith returns the value of [LastStartsAnnotation] after one more scale-up. A pool without that annotation
// continues the history of its ScheduledPool.
func (p Pool) LastStartsWith(start v1alpha1.MachineStart, sp *v1alpha1.ScheduledPool) string {
	history := p.LastStarts()
	if len(history) == 0 {
		history = slices.Clone(sp.Status.LastStarts)
	}
	// Another ScheduledPool of the pool may have measured the same scale-up.
	history = slices.DeleteFunc(history, func(earlier v1alpha1.MachineStart) bool { return !earlier.Ready.Before(&start.Created) })
	return codec.Encode(inputs.AppendStart(history, start))
}
