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

package scaling

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// writePool writes the replicas and annotations of a decision in one request. A conflict is ignored, because
// the competing write triggers another reconcile.
func (r *Reconciler) writePool(ctx context.Context, o *decide.Observed, d decide.Step) error {
	if d.Replicas < o.Current.Replicas {
		if err := r.confirmInputs(ctx, o); err != nil {
			return fmt.Errorf("confirming the schedules before a scale-down: %w", err)
		}
	}

	// This checks only a write that begins a take-over or shrinks a taken-over pool. Without the admission policy,
	// a GitOps tool could undo it.
	err := r.confirmPolicy(ctx, o, d)
	if err != nil {
		return err
	}

	if scalesToZero(o, d) {
		if err := r.recordRollout(ctx, o); err != nil { // The status must not delay the schedule.
			ctrl.LoggerFrom(ctx).Error(err, "Failed to check for a rollout before the scale-down")
		}
	}

	// Server-side apply would own all fields of the request. A merge patch owns only those that it changes.
	usesOtherFieldManager := d.Unscheduled || isOrWasTakenOver(o, d)
	leavesFieldsToOthers := usesOtherFieldManager || wouldHideRevert(o, d) // A tool's revert of the size shows only in managedFields.
	if leavesFieldsToOthers || !canDropAnnotationsByApply(o, d) {
		err = r.patch(ctx, o, d)
	} else {
		err = r.apply(ctx, o, d)
	}

	switch {
	case status.IsStaleWrite(err):
		return nil
	case err != nil:
		return fmt.Errorf("scaling the %s to %d replicas: %w", o.Pool.Kind(), d.Replicas, err)
	}

	logWrite(ctx, o, d)
	r.emitScalingEvents(o, d)

	// Record in a metric how late a scheduled start or stop was written.
	edge := d.PendingEdge()
	due := d.DueSince()
	isTransition := edge != "" && !due.IsZero()
	if isTransition && d.Obstacle == nil {
		lateness.Observe(edge, due, r.Clock.Now())
	}
	return nil
}

// canDropAnnotationsByApply reports whether server-side apply would remove the annotations that the decision drops. It keeps
// those that have another owner, for example after a restore from a backup.
func canDropAnnotationsByApply(o *decide.Observed, d decide.Step) bool {
	for _, key := range o.Pool.DroppedAnnotations(d.State) {
		owners := o.Owners.OfAnnotations(key)
		isOnlyOurs := len(owners) == 1 && owners.Has(ownership.FieldManager)
		if !isOnlyOurs || !owners[0].IsApplier() {
			return false
		}
	}
	return true
}

// wouldHideRevert reports whether server-side apply would co-own a size that a tool has reverted, after which the
// revert could no longer be detected.
func wouldHideRevert(o *decide.Observed, d decide.Step) bool {
	keepsSize := d.Replicas == o.Current.Replicas && d.Bounds == o.Current.Bounds
	setsSize := d.Claim || !keepsSize
	claims := o.Claims()
	if setsSize || !claims.IsHandedOver() {
		return false
	}
	return claims.DescribeRevert(o.Scheduled, o.Current) != ""
}

// apply writes the decision with server-side apply. It forces ownership, because at a transition the schedule
// overrides earlier manual scaling. The resourceVersion prevents a stale cache from undoing scaling that
// happened after the transition. The UID prevents the request from recreating a deleted pool. The request
// always has replicas, which Cluster API would otherwise default to 1.
func (r *Reconciler) apply(ctx context.Context, o *decide.Observed, d decide.Step) error {
	annotations := d.Annotations()
	for _, key := range sizing.BoundKeys {
		// Without a ScheduledPool, the schedule comes from the ClusterClass variable, which sets no bounds.
		// The manager must then not co-own the user's bounds, or the user could no longer remove them.
		isUnchanged := annotations[key] == o.Pool.GetAnnotations()[key]
		isUsersBound := isUnchanged && !o.Owners.OfAnnotations(key).Has(ownership.FieldManager)
		if !o.Target.HasScheduledPool() && isUsersBound {
			delete(annotations, key)
		}
	}

	request := newRequest(o.Pool, d.Replicas)
	request.SetAnnotations(annotations)
	return r.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(request), client.ForceOwnership, client.FieldOwner(ownership.FieldManager))
}

// patch writes the decision with a merge patch. To unschedule the pool, it edits managedFields directly. An empty
// apply would delete replicas if the field has no other owner.
func (r *Reconciler) patch(ctx context.Context, o *decide.Observed, d decide.Step) error {
	// A nil value removes only that annotation.
	annotations := map[string]any{}
	for _, key := range o.Pool.DroppedAnnotations(d.State) {
		annotations[key] = nil
	}

	for key, value := range d.Annotations() {
		annotations[key] = value
	}

	if d.Unscheduled {
		annotations[pool.LastStartsAnnotation] = nil
		annotations[pool.LossesAnnotation] = nil
	}

	request := newRequest(o.Pool, d.Replicas)
	if err := unstructured.SetNestedMap(request.Object, annotations, "metadata", "annotations"); err != nil {
		return err
	}

	manager := ownership.FieldManager
	if d.Unscheduled {
		manager = v1alpha1.FieldManager // The admission policy for pools exempts this name.
		otherOwners := slices.DeleteFunc(slices.Clone(o.Pool.GetManagedFields()), func(e metav1.ManagedFieldsEntry) bool {
			return e.Manager == ownership.FieldManager || e.Manager == ownership.TakeOverManager
		})
		request.SetManagedFields(otherOwners)
	}
	if isOrWasTakenOver(o, d) {
		manager = ownership.TakeOverManager
	}
	return r.Client.Patch(ctx, request, client.Merge, client.FieldOwner(manager))
}

// newRequest returns a partial object that sets the replicas of exactly this version of the pool.
func newRequest(p pool.Pool, replicas int32) *unstructured.Unstructured {
	request := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"replicas": int64(replicas)}}}
	request.SetGroupVersionKind(clusterv1.GroupVersion.WithKind(p.Kind()))
	request.SetNamespace(p.GetNamespace())
	request.SetName(p.GetName())
	request.SetUID(p.GetUID())
	request.SetResourceVersion(p.GetResourceVersion())
	return request
}

// emitScalingEvents reports the new size after a write, and warns about effects that a user may not expect.
func (r *Reconciler) emitScalingEvents(o *decide.Observed, d decide.Step) {
	before, _ := o.Current.Bounds.Size()
	after, hasBounds := d.Bounds.Size()
	hasNewBounds := hasBounds && before != after
	switch {
	case d.Replicas != o.Current.Replicas:
		r.Recorder.Eventf(o.Pool.Object, corev1.EventTypeNormal, pool.ScaledEvent, "Scaled from %d to %d: %s", o.Current.Replicas, d.Replicas, causeOf(o, d).Text)
	case d.IsDraining() && startsGracePeriod(o.Current, d.State) && causeOf(o, d).Text != d.Cause: // An edit or an ended request is unknown after the drain.
		r.Recorder.Eventf(o.Pool.Object, corev1.EventTypeNormal, pool.ScaledEvent, "Scaling from %d to %d after a drain: %s", d.Replicas, d.ReplicasAfterDrain(), causeOf(o, d).Text)
	case hasNewBounds:
		r.Recorder.Eventf(o.Pool.Object, corev1.EventTypeNormal, pool.ScaledEvent, "Set the autoscaler bounds to %s: %s", after, causeOf(o, d).Text)
	}

	for _, loss := range o.LossEvents(d) {
		r.Recorder.Event(o.Pool.Object, corev1.EventTypeWarning, loss.Reason, loss.Message)
	}
	for _, handover := range o.HandoversOfScaleDown(d) {
		r.Recorder.Event(o.Pool.Object, corev1.EventTypeNormal, v1alpha1.DrainLeftToClusterAPIEvent, handover)
	}
	if d.Unscheduled {
		r.warnIfLeftEmptyOrRaised(o, d)
	}

	getsOwnBounds := hasNewBounds && d.Saved.Bounds == nil // Restoring the saved bounds removes their copy.
	if getsOwnBounds && d.Replicas > after.Max {
		r.Recorder.Eventf(o.Pool.Object, corev1.EventTypeWarning, pool.AboveMaximumEvent,
			"The pool keeps %d replicas, which exceeds its restored autoscaler bounds of %s: raise the maximum, or %s", d.Replicas, after, ownership.HowToShrinkByHand)
	}

	if scalesToZero(o, d) && o.Pool.IsRollingOut(o.Machines) {
		r.Recorder.Event(o.Pool.Object, corev1.EventTypeWarning, pool.RolloutInterruptedEvent,
			"Scaled to 0 during a rollout, so all Machines of the next window will use the new template. If the rollout was stuck, fix or revert the template before then")
	}
}

func scalesToZero(o *decide.Observed, d decide.Step) bool {
	return d.Replicas == 0 && o.Current.Replicas > 0
}

// warnIfLeftEmptyOrRaised emits a Warning if a pool keeps a size that its last schedule gave it only for a while.
func (r *Reconciler) warnIfLeftEmptyOrRaised(o *decide.Observed, d decide.Step) {
	isEmpty := d.Size().Max == 0 && d.Replicas == 0
	if isEmpty && o.Current.Applied.Mode == sizing.Sized {
		r.Recorder.Event(o.Pool.Object, corev1.EventTypeWarning, pool.LeftEmptyEvent, r.describeEmptyPool(o))
	}
	if o.Current.Replicas > d.Limit() {
		r.Recorder.Eventf(o.Pool.Object, corev1.EventTypeWarning, pool.NoSizeToRestoreReason,
			"The pool lost its last schedule while that had raised it, so it keeps %d replicas and its own size of %d is forgotten: scale it down when the Machines are no longer needed",
			d.Replicas, d.Own.Replicas)
	}
}

func (r *Reconciler) describeEmptyPool(o *decide.Observed) string {
	const problem = "The pool has 0 replicas and no enabled schedule, so nothing will scale it up"
	evaluator := schedules.Evaluator{Now: o.Now}
	ignored := evaluator.DescribeIgnoredVariable(o.Cluster, o.Pool)
	if r.IgnoreVariable && ignored != "" {
		return problem + ". " + ignored
	}
	return problem + ": set its replicas, or give it a schedule"
}
