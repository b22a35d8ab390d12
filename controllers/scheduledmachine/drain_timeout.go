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
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// drainTimeoutKey identifies the last drain timeout of a ScheduledMachine among the expectations.
type drainTimeoutKey types.UID

// drainTimeoutTTL is how long a drain timeout waits for a status write, which a pause or an outage can delay.
const drainTimeoutTTL = 7 * 24 * time.Hour

// reportDrainTimeout emits the Warning about Pods that stop with their host, and passes it to the next status.
func (r *Reconciler) reportDrainTimeout(sm *v1alpha1.ScheduledMachine, message string) {
	r.Recorder.Event(sm, corev1.EventTypeWarning, v1alpha1.DrainTimedOutEvent, status.Message(message))
	r.expectations.Set(drainTimeoutKey(sm.UID), status.NewFailedWindow(time.Now(), v1alpha1.DrainTimedOutEvent, message), drainTimeoutTTL)
}

// recallDrainTimeout returns the last drain timeout until a Node is usable again, and otherwise nil.
func (r *Reconciler) recallDrainTimeout(o observed) *v1alpha1.FailedWindow {
	key := drainTimeoutKey(o.sm.UID)
	if o.keepsUsableNode() {
		r.expectations.Delete(key)
	}
	stored, _ := r.expectations.Get(key)
	failed, _ := stored.(*v1alpha1.FailedWindow)
	return failed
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
			r.reportDrainTimeout(sm, message)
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
