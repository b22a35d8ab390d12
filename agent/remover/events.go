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
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

const (
	// minProblemDuration is how long a problem must persist before an Event is emitted. It matches the
	// time the kubelet takes to mark the agent as not Ready.
	minProblemDuration = 3 * time.Second
)

// Teller emits Warnings on the Node while a problem keeps the agent from being Ready. The kubelet's Event for the failed
// readiness probe has only the HTTP status code, not the cause.
type Teller struct {
	// Client reads through the manager's cache; see ManagerOptions.
	Client client.Reader
	// Node is the Node's name.
	Node string
	// Reason is the reason of the Events.
	Reason string
	// Look describes the current problem, or returns an empty string if there is none. It is called every second.
	Look func() string
	// Recorder emits Events on the Node.
	Recorder record.EventRecorder
	// Clock provides the polling ticker.
	Clock clock.WithTicker

	// lastResult is the problem found by the latest poll. since is when that problem first appeared, and
	// emittedAt is when it was last reported in an Event.
	lastResult       string
	since, emittedAt time.Time
}

// Start checks for a problem, such as a CNI configuration without Aether's plugin, until ctx is done. It
// implements manager.Runnable.
func (t *Teller) Start(ctx context.Context) error {
	ticker := t.Clock.NewTicker(time.Second)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case now := <-ticker.C():
			t.poll(ctx, now)
		}
	}
}

// poll emits an Event once the same problem has lasted for minProblemDuration, and repeats it every
// [agent.EventRepeatInterval].
func (t *Teller) poll(ctx context.Context, now time.Time) {
	problem := t.Look()
	if t.lastResult != problem {
		t.lastResult = problem
		t.since = now
		t.emittedAt = time.Time{}
	}

	problemPersists := problem != "" && now.Sub(t.since) >= minProblemDuration
	reportedRecently := now.Sub(t.emittedAt) < agent.EventRepeatInterval
	if !problemPersists || reportedRecently {
		return
	}

	node := &corev1.Node{}
	if err := t.Client.Get(ctx, client.ObjectKey{Name: t.Node}, node); err != nil {
		return // The cache has not synced or the Node does not exist. Retry at the next poll.
	}

	t.emittedAt = now
	t.Recorder.Event(node, corev1.EventTypeWarning, t.Reason, problem)
}
