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
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

const (
	// lasting is how long something has to be wrong to be told: as long as the kubelet takes to
	// hold the agent for not Ready.
	minProblemDuration = 3 * time.Second
	// Reminder is when it is told again. Kubernetes keeps Events for an hour.
	Reminder = agent.EventRepeatInterval
)

// Teller says something on the Node for as long as it is so.
type Teller struct {
	// Client reads through the manager's cache; see ManagerOptions.
	Client client.Reader
	// Node is the Node's name.
	Node string
	// Look says what is to be told; empty: nothing is. It is asked every second, or as seldom as Every says.
	Look  func() string
	Every time.Duration
	// Tell makes an Event of it: Unchained, or Bypassed.
	Tell func(record.EventRecorder, *corev1.Node, string)
	// Recorder takes the Events.
	Recorder record.EventRecorder
	// Clock is the real one in production.
	Clock clock.WithTicker

	// seen is what was to be told at the last look, since when, and when that was done.
	lastResult       string
	since, emittedAt time.Time
}

// Start looks again and again until ctx ends. It is for a manager to call.
func (t *Teller) Start(ctx context.Context) error {
	ticker := t.Clock.NewTicker(cmp.Or(t.Every, time.Second))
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

func (t *Teller) poll(ctx context.Context, now time.Time) {
	result := t.Look()
	if t.lastResult != result {
		t.lastResult, t.since, t.emittedAt = result, now, time.Time{}
	}
	if result == "" || now.Sub(t.since) < minProblemDuration || now.Sub(t.emittedAt) < Reminder {
		return
	}
	node := &corev1.Node{}
	if err := t.Client.Get(ctx, client.ObjectKey{Name: t.Node}, node); err != nil {
		return // The cache is not filled yet, or the Node is not there: next time.
	}
	t.emittedAt = now
	t.Tell(t.Recorder, node, result)
}

// Unchained tells why Pods do not go through our plugin. The kubelet's own Event has the status code of
// a probe that failed, and never its text.
func Unchained(recorder record.EventRecorder, node *corev1.Node, cause string) {
	recorder.Event(node, corev1.EventTypeWarning, AgentUnchainedEvent, "Pods on this Node do not go through Aether: "+cause)
}

// Bypassed tells how many Pods run that our plugin was never called for.
func Bypassed(recorder record.EventRecorder, node *corev1.Node, count string) {
	recorder.AnnotatedEventf(node, map[string]string{PodsAnnotation: count}, corev1.EventTypeNormal, PodsBypassedEvent,
		"Pods here that run without Aether, as they had started before it was there: %s. Restart them", count)
}
