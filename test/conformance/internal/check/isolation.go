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

package check

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
)

// poolChoice has the fields with which a ScheduledPool can match a pool that it does not name.
type poolChoice struct {
	ClusterName     string                `json:"clusterName"`
	Selector        *metav1.LabelSelector `json:"selector"`
	ClusterSelector *metav1.LabelSelector `json:"clusterSelector"`
	PoolSelector    *metav1.LabelSelector `json:"poolSelector"`
}

// checkOtherSchedules fails if an existing ScheduledPool would match the run's pool. That schedule could create
// many hosts, and would report the run's pool in its status.
func (r *Run) checkOtherSchedules(ctx context.Context) error {
	schedules, err := r.management.list(ctx, scheduledPoolKind, "")
	if err != nil {
		return err
	}
	for _, schedule := range schedules {
		var object struct {
			Spec poolChoice `json:"spec"`
		}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(schedule.Object, &object); err != nil {
			return fmt.Errorf("reading ScheduledPool %s: %w", schedule.GetName(), err)
		}
		field := r.matchingField(object.Spec)
		if field != "" {
			return fmt.Errorf("the ScheduledPool %s would also scale the pool of this test: use another Cluster, or add {key: %s, operator: DoesNotExist} to its spec.%s.matchExpressions",
				schedule.GetName(), runKey, field)
		}
	}
	return nil
}

// matchingField returns the name of the selector in a ScheduledPool that matches the run's pool, or "" if none does.
func (r *Run) matchingField(choice poolChoice) string {
	if choice.ClusterSelector != nil {
		if matches(choice.ClusterSelector, r.source.cluster.GetLabels()) && matches(choice.PoolSelector, r.poolLabels()) {
			return "poolSelector"
		}
		return ""
	}
	isOtherCluster := choice.ClusterName != "" && choice.ClusterName != r.source.cluster.GetName()
	if choice.Selector == nil || isOtherCluster {
		return ""
	}
	if matches(choice.Selector, r.poolLabels()) {
		return "selector"
	}
	return ""
}

// matches treats a missing selector as one that selects everything. An invalid one selects nothing.
func matches(selector *metav1.LabelSelector, set labels.Set) bool {
	if selector == nil {
		return true
	}
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && parsed.Matches(set)
}

// checkOtherBookings fails if a Booking of the whole Cluster would keep the run's pool awake.
func (r *Run) checkOtherBookings(ctx context.Context) error {
	bookings, err := r.management.list(ctx, bookingKind, "")
	if err != nil {
		return err
	}
	for _, booking := range bookings {
		namesSchedule := text(booking.Object, "spec", "scheduledPool")+text(booking.Object, "spec", "scheduledMachine") != ""
		if namesSchedule || text(booking.Object, "spec", "clusterName") != r.source.cluster.GetName() {
			continue
		}
		// The API server has validated both times. A missing from yields the zero time, so the Booking counts as started.
		from, _ := time.Parse(time.RFC3339, text(booking.Object, "spec", "from"))
		until, _ := time.Parse(time.RFC3339, text(booking.Object, "spec", "until"))
		if from.Before(r.expiry()) && until.After(time.Now()) {
			return fmt.Errorf("the Booking %s would keep the pool of this test awake: use another Cluster, or run the test after %s",
				booking.GetName(), until.Format(time.RFC3339))
		}
	}
	return nil
}
