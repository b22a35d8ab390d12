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

package decide

import (
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// reviewDrain discards the request or the answer of a draining Machine if it no longer counts.
func (o *Observed) reviewDrain(m *Member) {
	request := o.DrainOwners.Request(m.Machine)
	m.needsRequest = request.Started.IsZero() && !o.DrainOwners.IsPaused(m.Machine)

	node, _ := o.CachedNode(m.Attempt.CordonedNode) // An unknown Node has no cordon.
	if m.needsRequest || m.Attempt.IsOver && !m.Attempt.Ends(request, node) || o.hasOutdatedLoss(*m) {
		m.Attempt = shutdown.Attempt{}
	}
}

// hasOutdatedLoss reports whether a drain has given up on its Pods or volumes at a timeout that has been edited since.
func (o *Observed) hasOutdatedLoss(m Member) bool {
	if m.Attempt.LossReason == "" || m.DrainLimit == nil {
		return false
	}
	return o.Scheduled.PendingDrainLimit(m.DrainLimit).Timeout != m.DrainLimit.Timeout
}

// isDrained is valid after [Observed.reviewDrain].
func (m Member) isDrained() bool { return m.Stage == shutdown.Draining && m.Attempt.IsOver }

func (m Member) awaitsFirstAttempt() bool { return m.Attempt.IsZero() && m.Problem == "" }

// isDrainedEarly reports whether the Node is being drained because it was idle. A refusal shows that it no longer is.
func (m Member) isDrainedEarly() bool {
	return m.Stage == shutdown.Draining && m.IsEarly && !m.Attempt.IsRefused
}

// drainStage returns the stage that starts or continues the drain of a Machine. It belongs to the latest grace period, so
// that it outlasts an earlier one whose replicas are gone. An answer stays unless the timeout has changed.
func drainStage(d Step, m Member, isEarly bool) shutdown.PoolRecord {
	starts := d.GraceStarts()
	next := shutdown.PoolRecord{Stage: shutdown.Draining, Since: starts[len(starts)-1], IsEarly: isEarly, DrainLimit: new(d.PendingDrainLimit(m.DrainLimit))}
	if m.Stage == shutdown.Draining && equality.Semantic.DeepEqual(next.DrainLimit, m.DrainLimit) {
		next.Attempt = m.Attempt
	}
	return next
}
