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
	"cmp"
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// failureKey is the key among the expectations for a failure that only a ScheduledMachine's deleted Machine showed.
type failureKey types.UID

// failureTTL is how long such a failure waits for a status write, which a pause or an outage can delay.
const failureTTL = 7 * 24 * time.Hour

// storeFailure writes a failure, which may be nil, before the deletion of the Machine destroys its evidence. An error
// must not delay the schedule, so the failure is also passed to the next status.
func (r *Reconciler) storeFailure(ctx context.Context, o observed, failed *v1alpha1.FailedWindow) observed {
	if failed == nil {
		return o
	}
	r.expectations.Set(failureKey(o.sm.UID), failed, failureTTL)
	owned := status.OwnedFields[*v1alpha1.ScheduledMachine]{
		Copy: func(_, to *v1alpha1.ScheduledMachine) {
			to.Status.LastFailedWindow = cmp.Or(to.Status.LastFailedWindow, failed)
		},
		Events: emitFailedWindow,
	}
	before := o.sm
	o.sm = before.DeepCopy()
	if err := status.Write(ctx, r.statusWriter(), owned, before, o.sm); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to store the failed window")
	}
	return o
}

// recallFailure returns the failure under failureKey until a Node is usable again, and otherwise nil.
func (r *Reconciler) recallFailure(o observed) *v1alpha1.FailedWindow {
	key := failureKey(o.sm.UID)
	if o.keepsUsableNode() {
		r.expectations.Delete(key)
	}
	stored, _ := r.expectations.Get(key)
	failed, _ := stored.(*v1alpha1.FailedWindow)
	return failed
}

// followBlockedDrain updates the DrainBlocked condition, and finds a timeout that the watch has missed. It must run
// before the outcome is updated.
func (s *statusBuilder) followBlockedDrain() {
	var machines []*clusterv1.Machine
	if s.machine != nil {
		machines = append(machines, s.machine)
	}
	at, message := shutdown.UnseenTimeout(s.sm, machines, *shutdown.ForMachine(s.sm.Spec).DrainTimeout, s.realNow)
	wasDeleting := s.previousOutcome().UnwantedHosts != nil // An earlier release does not remove the condition.
	if wasDeleting && !at.IsZero() {
		s.removalFailure = cmp.Or(s.removalFailure, status.NewFailedWindow(at, v1alpha1.DrainTimedOutEvent, message))
	}
	blocked := shutdown.BlockedDrain(s.sm, machines)
	if blocked == nil {
		conditions.Delete(s.sm, shutdown.DrainBlockedCondition)
		return
	}
	s.setCondition(*blocked)
}

// warnAboutDrainTimeouts returns a handler for Machines that emits a Warning if a drain ends by timeout. A
// reconcile could miss that moment: Cluster API overwrites the list of remaining Pods, and may remove the
// Machine immediately afterwards.
func (r *Reconciler) warnAboutDrainTimeouts() handler.EventHandler {
	return handler.Funcs{UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q queue) {
		message := drainTimeoutMessage(e.ObjectOld.(*clusterv1.Machine), e.ObjectNew.(*clusterv1.Machine), time.Now())
		if message == "" {
			return
		}
		sm := &v1alpha1.ScheduledMachine{}
		if r.Client.Get(ctx, client.ObjectKeyFromObject(e.ObjectOld), sm) == nil && metav1.IsControlledBy(e.ObjectOld, sm) && index.Ours(sm, r.WatchFilterValue) {
			r.Recorder.Event(sm, corev1.EventTypeWarning, v1alpha1.DrainTimedOutEvent, message)
			r.expectations.Set(failureKey(sm.UID), status.NewFailedWindow(time.Now(), v1alpha1.DrainTimedOutEvent, message), failureTTL)
			enqueueWithPriority(q, client.ObjectKeyFromObject(sm), priorityOf(sm))
		}
	}}
}

// drainTimeoutMessage returns a message if an update of a Machine shows that Cluster API gave up on the drain,
// and "" otherwise.
func drainTimeoutMessage(before, after *clusterv1.Machine, now time.Time) string {
	const draining = clusterv1.MachineDeletingDrainingNodeReason
	stage := deletionStageOf(before)
	if stage.reason != draining || conditions.GetReason(after, clusterv1.MachineDeletingCondition) == draining || now.Before(stage.timesOut) {
		return ""
	}
	timeout := stage.timesOut.Sub(stage.started)
	if !waitsForDrain(timeout) {
		return ""
	}
	progress := conditions.GetMessage(before, clusterv1.MachineDeletingCondition)
	return status.Message(describeDrainTimeout("Node "+before.Status.NodeRef.Name, timeout) + " Cluster API last reported: " + progress)
}

// waitsForDrain reports false if there is no timeout, or if the user chose not to wait with a timeout of 0s.
func waitsForDrain(timeout time.Duration) bool { return timeout > time.Second }

func describeDrainTimeout(subject string, timeout time.Duration) string {
	return fmt.Sprintf("The drain of %s timed out after %s, so its host is deleted with the remaining Pods, regardless of PodDisruptionBudgets. "+
		"To wait longer, increase spec.nodeDrainTimeout.", subject, timeout)
}
