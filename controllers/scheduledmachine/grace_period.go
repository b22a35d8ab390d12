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

package scheduledmachine

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// The instant from which the grace of a closed window counts is kept in an annotation, so that neither
// a restart nor `clusterctl move` begins it again.

// deadline is when the grace ends.
func (o observed) gracePeriodEnd() time.Time {
	since, _ := o.shutdownSince()
	return since.Add(parseTimeout(o.sm.Spec.GracefulShutdownTimeout))
}

// shutdownSince returns the instant from which the grace counts, and whether it
// is recorded already. It is never in the future: a clock that was set back must
// not make the grace endless. A record from before the last edge is of a grace that
// is over, as in a backup that was applied, and would leave none. Without a record
// it counts from the end that status had announced. Neither counts from before a window
// that opened while no manager ran: status had announced that, too, though an edit or an
// override may hide its edges.
func (o observed) shutdownSince() (since time.Time, recorded bool) {
	notBefore := o.lastTransition
	if opened := o.sm.Status.NextActivation; opened != nil && opened.After(notBefore) && !opened.After(o.now) {
		notBefore = opened.Time
	}
	if t := inputs.ShutdownSince(o.sm); !t.IsZero() && !t.Before(notBefore) {
		if t.After(o.now) {
			// Counting from an edge instead could leave no grace at all: after an edit
			// the schedule's last edge says nothing of when the Machine was to stop.
			return o.now, false
		}
		return t, true
	}
	switch announced := o.sm.Status.NextCleanup; {
	case announced != nil && !announced.After(o.now) && (notBefore.Equal(o.lastTransition) || announced.After(notBefore)):
		// Others may have passed after it while no manager ran.
		return slices.MaxFunc([]time.Time{announced.Time, o.lastTransition}, time.Time.Compare), false
	case !o.lastTransition.IsZero() && o.sm.Generation == 1 && !conditions.Has(o.sm, v1alpha1.ScheduleActiveCondition):
		return o.lastTransition, false // `clusterctl move` takes no status along, and makes a first generation.
	default:
		// An edit or an override, not the clock, ended the window: the schedule's last edge
		// may be long past and would leave no grace at all.
		return o.now, false
	}
}

// noteShutdown keeps that instant until the Machine is gone, also where its grace is over and it cannot go yet:
// status will announce another end.
func (s *statusBuilder) updateShutdownAnnotation() {
	since, recorded := s.shutdownSince()
	switch {
	case s.want == schedule.Off && s.machine != nil && !isDeleting(s.machine) && !recorded:
		metav1.SetMetaDataAnnotation(&s.sm.ObjectMeta, v1alpha1.ShutdownSinceAnnotation, since.UTC().Format(time.RFC3339Nano))
	case s.isScheduledToRun(), s.reason == v1alpha1.DisabledReason, s.isFullyShutDown():
		delete(s.sm.Annotations, v1alpha1.ShutdownSinceAnnotation) // Whatever comes next has a grace of its own.
	}
}

// isScheduledToRun reports whether an existing Machine should be running because its window is open. That
// includes an invalid spec, which prevents the creation of a Machine but not the cancellation of a shutdown.
func (o observed) isScheduledToRun() bool {
	return o.want == schedule.On || o.active && o.reason == v1alpha1.InvalidSpecReason
}
