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

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/annotation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// LastStartsAnnotation holds the recent scale-ups of a pool, in the format of a ScheduledPool's status.lastStarts. It is
// an input of the schedules with startEarly set to auto, and no part of the pool's [State].
const LastStartsAnnotation = "5spot.finos.org/last-starts"

// LastStarts returns the recent scale-ups of the pool, oldest first. It omits those that status.lastStarts would reject.
func (p Pool) LastStarts() []v1alpha1.MachineStart {
	text := p.GetAnnotations()[LastStartsAnnotation]
	if text == "" {
		return nil
	}
	var history []v1alpha1.MachineStart
	for _, start := range annotation.DecodeOrZero[[]v1alpha1.MachineStart](text) {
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
	return annotation.Encode(inputs.AppendStart(history, start))
}

// WithLeadTime returns the schedule of sp with the lead time that the pool has learned from its starts, if it has any.
func (s Source) WithLeadTime(sp *v1alpha1.ScheduledPool, history []v1alpha1.MachineStart, now time.Time) Source {
	learnsFromPool := sp.Spec.StartEarly == v1alpha1.StartEarlyAuto && len(history) > 0
	if !learnsFromPool || !s.counts() {
		return s
	}
	s.LearnsLeadTime = false
	s.plan = s.plan.WithEarlyStart(inputs.EarlyStart(sp.Spec.StartEarly, history))
	return s.at(now)
}
