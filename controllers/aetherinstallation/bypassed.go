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

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// bypassedReportDelay is how long after becoming Ready the agents may take to report all Pods that run
// without Aether. Agents ignore Pods younger than 30 seconds, whose network setup may not have finished.
const bypassedReportDelay = time.Minute

// bypassedReport is the result of the last check for Pods that run without Aether.
type bypassedReport struct {
	// message is empty if no such Pods were found.
	message   string
	checkedAt time.Time
}

// nextCheck returns when to check again for Pods that run without Aether. readySince is when the agents
// became Ready. scheduled is false once the agents have had time to report such Pods and have found none,
// so that a healthy cluster is not polled.
func (b bypassedReport) nextCheck(readySince time.Time) (at time.Time, scheduled bool) {
	if b.checkedAt.IsZero() {
		return time.Time{}, true
	}
	if reportedBy := readySince.Add(bypassedReportDelay); b.checkedAt.Before(reportedBy) {
		return reportedBy, true
	}
	return b.checkedAt.Add(agent.EventRepeatInterval), b.message != ""
}

// checkBypassedPods returns a message that counts the Pods running without Aether, or "" if there are none.
func (r *Reconciler) checkBypassedPods(ctx context.Context, s *scope) string {
	report, now := &s.state.bypassed, time.Now()
	readySince := now
	if ready := conditions.Get(s.original, v1alpha1.AgentsReadyCondition); ready != nil && ready.Status == metav1.ConditionTrue {
		readySince = ready.LastTransitionTime.Time
		if report.checkedAt.IsZero() {
			report.message = ready.Message // After a restart, keep the stored message until a check succeeds.
		}
	}
	if at, scheduled := report.nextCheck(readySince); scheduled && !at.After(now) {
		if err := r.Clusters.Do(ctx, s.key, func(live client.Client) error {
			var events []corev1.Event
			for page, err := range workload.ListPages[corev1.EventList](ctx, live, client.InNamespace(metav1.NamespaceDefault), client.MatchingFields{"reason": agent.PodsBypassedEvent}) {
				if err != nil {
					return fmt.Errorf("listing Events: %w", err)
				}
				events = append(events, page.Items...)
			}
			*report = bypassedReport{message: bypassedMessage(events, now), checkedAt: now}
			return nil
		}); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to count the Pods that run without Aether")
			s.requeueAfter(bypassedReportDelay)
			return report.message
		}
	}
	if at, scheduled := report.nextCheck(readySince); scheduled {
		s.requeueAfter(at.Sub(now))
	}
	return report.message
}

// bypassedMessage returns a message that counts the Pods running without Aether, based on each Node's
// latest PodsBypassed Event. Old Events are ignored, because an agent repeats the Event while such Pods
// exist.
func bypassedMessage(events []corev1.Event, now time.Time) string {
	const maxAge = agent.EventRepeatInterval + time.Minute
	latest := map[string]corev1.Event{}
	for _, e := range events {
		if now.Sub(e.LastTimestamp.Time) < maxAge {
			keepLatest(latest, e)
		}
	}
	pods := 0
	for _, e := range latest {
		n, _ := strconv.Atoi(e.Annotations[agent.PodsAnnotation]) // A malformed count is treated as zero.
		pods += n
	}
	if pods == 0 {
		return ""
	}
	return fmt.Sprintf("%d Pod(s) on %d Node(s) are not attached to Aether, usually because they started before it. "+
		"On a new Node, this is normal for Pods that tolerate the startup taint. Recreate a Pod only if it needs Aether. "+
		"The affected Nodes have a %s Event", pods, len(latest), agent.PodsBypassedEvent)
}
