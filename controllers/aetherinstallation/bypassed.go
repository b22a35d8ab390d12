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

package aetherinstallation

import (
	"context"
	"fmt"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/remover"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// bypassedPods is the subject of inquiries about Pods that run without Aether.
const bypassedPods = "bypassed"

// bypassed says how many Pods run without Aether, since they had started before it; empty: none does. It
// asks once Aether is installed, and goes on to where there are some: a cluster where all is well is not asked.
func (r *Reconciler) bypassed(ctx context.Context, s *scope) string {
	about, now := subject{s.key, bypassedPods}, time.Now()
	last := &inquiry{}
	if known, ok := r.inquiries.Load(about); ok {
		last = known.(*inquiry)
	} else if was := conditions.Get(s.before, v1alpha1.AgentsReadyCondition); was != nil && was.Status == metav1.ConditionTrue {
		last.answer = was.Message // Another manager's.
	}
	if last.answer == "" && (!last.at.IsZero() || s.before.Status.ReadyGeneration > 0) {
		return ""
	}
	if left := last.at.Add(remover.Reminder).Sub(now); left > 0 {
		s.requeueAfter(left)
		return last.answer
	}
	var events []corev1.Event
	if err := r.Clusters.Do(ctx, s.key, func(live client.Client) error {
		events = nil // It may be the second time, with new credentials.
		for page, err := range listPages[corev1.EventList](ctx, live, client.InNamespace(metav1.NamespaceDefault), client.MatchingFields{"reason": remover.PodsBypassedEvent}) {
			if err != nil {
				return fmt.Errorf("listing Events: %w", err)
			}
			events = append(events, page.Items...)
		}
		return nil
	}); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Cannot find out which Pods run without Aether")
		return last.answer
	}
	what := bypassedMessage(events, now)
	r.inquiries.Store(about, &inquiry{answer: what, at: now})
	if what != "" {
		s.requeueAfter(remover.Reminder)
	}
	return what
}

// countBypassed sums up what agents have told last. They tell it again for as long as it is so.
func bypassedMessage(events []corev1.Event, now time.Time) string {
	const late = time.Minute
	latest := map[string]corev1.Event{}
	for _, e := range events {
		if last, ok := latest[e.InvolvedObject.Name]; now.Sub(e.LastTimestamp.Time) < remover.Reminder+late && (!ok || last.LastTimestamp.Before(&e.LastTimestamp)) {
			latest[e.InvolvedObject.Name] = e
		}
	}
	pods := 0
	for _, e := range latest {
		n, _ := strconv.Atoi(e.Annotations[remover.PodsAnnotation]) // Whatever else stands there says nothing.
		pods += n
	}
	if pods == 0 {
		return ""
	}
	return fmt.Sprintf("Pods that run without Aether, as they had started before it was there: %d, on nodes: %d. Restart them; Events %s of the Nodes say where",
		pods, len(latest), remover.PodsBypassedEvent)
}
