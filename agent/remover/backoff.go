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

package remover

import (
	"cmp"
	"context"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
)

const (
	// The agent assumes a conflict with another controller if the startup taint returns
	// conflictThreshold times in a row, each time within conflictWindow of its removal.
	conflictThreshold = 5
	conflictWindow    = 30 * time.Second

	// While another controller keeps adding the startup taint, the delay between removals doubles from
	// minConflictDelay to maxConflictDelay. The maximum is also how long the Node can stay tainted after
	// the conflict is resolved.
	minConflictDelay = 5 * time.Second
	maxConflictDelay = time.Minute
)

// conflictBackoff slows down the removal of a startup taint that another controller keeps adding.
// Cluster API does that for a Machine taint whose propagation is Always.
type conflictBackoff struct {
	// removals counts how often the agent removed the startup taint since the Node last stayed untainted
	// for conflictWindow.
	removals    int
	lastRemoval time.Time
	// delay is the time between lastRemoval and the next removal of the startup taint. It is zero unless
	// another controller keeps adding the taint.
	delay       time.Duration
	lastWarning time.Time
}

// observeTaint is called when the startup taint appears on the Node. It resets the backoff if the Node
// stayed untainted for longer than conflictWindow, or if aether-guard added the taint because the
// agent was not Ready.
func (b *conflictBackoff) observeTaint(node *corev1.Node, now time.Time) {
	if now.Sub(b.lastRemoval) > conflictWindow || gate.Aether.TaintedByGate(node) {
		*b = conflictBackoff{}
	}
}

// observeRemoval records that the agent removed the startup taint, and sets the delay that applies if
// the taint returns.
func (b *conflictBackoff) observeRemoval(now time.Time) {
	b.removals++
	b.lastRemoval = now
	if b.removals >= conflictThreshold {
		b.delay = min(max(2*b.delay, minConflictDelay), maxConflictDelay)
	}
}

func (b *conflictBackoff) active() bool { return b.delay > 0 }

// remaining returns how long the agent must wait before it removes the startup taint again.
func (b *conflictBackoff) remaining(now time.Time) time.Duration {
	return max(0, b.lastRemoval.Add(b.delay).Sub(now))
}

// reportConflict emits a Warning that names the field manager that added the taint, at most once per
// agent.EventRepeatInterval.
func (r *Reconciler) reportConflict(ctx context.Context, node *corev1.Node) {
	if r.Clock.Since(r.backoff.lastWarning) < agent.EventRepeatInterval {
		return
	}

	r.backoff.lastWarning = r.Clock.Now()
	managers := fields.Managers(node, "spec", "taints").Delete(agent.Name)
	manager := cmp.Or(strings.Join(sets.List(managers), ", "), "unknown")
	ctrl.LoggerFrom(ctx).Info("Another controller keeps adding the startup taint; backing off", "fieldManager", manager)
	r.Recorder.Eventf(node, corev1.EventTypeWarning, agent.TaintConflictEvent,
		"Another controller (field manager %q) keeps adding the taint %s after the agent removes it. "+
			"The agent is backing off, so new Pods may not be scheduled on this Node. "+
			"If the taint is in the Machine's spec.taints, change its propagation from Always to OnInitialization",
		manager, gate.TaintKey)
}
