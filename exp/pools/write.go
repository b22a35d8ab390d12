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

package pools

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// applyDecision writes a new scaling decision to the MachineDeployment. That write triggers another
// reconcile, which finds the decision already applied and sets the ReplicasScheduled condition. A conflict
// is ignored, because the competing write also triggers a reconcile.
func (r *Reconciler) applyDecision(ctx context.Context, md *clusterv1.MachineDeployment, d decision) error {
	if d.record == md.Annotations[RecordAnnotation] && !d.reapply {
		return r.writeCondition(ctx, md, d.condition)
	}
	err := r.scaleOrRelease(ctx, md, d)
	if err == nil || apierrors.IsConflict(err) {
		return nil
	}
	return errors.Join(err, r.writeCondition(ctx, md, notScaling("", ScaleFailedReason, "%v", err).condition))
}

// scaleOrRelease scales the MachineDeployment or gives up ownership of its replicas, in one request.
func (r *Reconciler) scaleOrRelease(ctx context.Context, md *clusterv1.MachineDeployment, d decision) error {
	if d.record == "" {
		return r.releaseReplicas(ctx, md)
	}
	if err := r.applyReplicas(ctx, md, d); err != nil {
		return err
	}
	before := ptr.Deref(md.Spec.Replicas, 0)
	ctrl.LoggerFrom(ctx).Info("Applied the scheduled replica count", "before", before, "now", d.replicas, "record", d.record)
	if before != d.replicas {
		r.Recorder.Eventf(md, corev1.EventTypeNormal, ScaledEvent, "Scaled from %d to %d: %s", before, d.replicas, d.scheduleMessage)
	}
	return nil
}

// applyReplicas writes replicas and RecordAnnotation with server-side apply. It forces ownership, because at
// a transition the schedule overrides earlier manual scaling. The resourceVersion prevents a stale cache from
// undoing scaling that happened after the transition. The UID prevents the request from recreating a deleted
// MachineDeployment.
func (r *Reconciler) applyReplicas(ctx context.Context, md *clusterv1.MachineDeployment, d decision) error {
	request := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"replicas": int64(d.replicas)}}}
	request.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("MachineDeployment"))
	request.SetNamespace(md.Namespace)
	request.SetName(md.Name)
	request.SetUID(md.UID)
	request.SetResourceVersion(md.ResourceVersion)
	request.SetAnnotations(map[string]string{RecordAnnotation: d.record})
	err := r.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(request), client.ForceOwnership, client.FieldOwner(FieldManager))
	if err != nil {
		return fmt.Errorf("scaling the MachineDeployment to %d replicas: %w", d.replicas, err)
	}
	return nil
}

// releaseReplicas removes RecordAnnotation and gives up ownership of replicas without changing the value. It
// edits managedFields directly. An empty apply would delete the field if it has no other owner, and Cluster
// API's webhook would then default it to 1.
func (r *Reconciler) releaseReplicas(ctx context.Context, md *clusterv1.MachineDeployment) error {
	released, err := status.Metadata(ctx, r.Client, md, func(md *clusterv1.MachineDeployment) {
		delete(md.Annotations, RecordAnnotation)
		md.ManagedFields = slices.DeleteFunc(md.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == FieldManager })
	})
	if err != nil {
		return fmt.Errorf("removing annotation %s: %w", RecordAnnotation, err)
	}
	if released {
		ctrl.LoggerFrom(ctx).Info("Stopped managing the replica count", "replicas", ptr.Deref(md.Spec.Replicas, 0))
	}
	return nil
}

// ownedStatus is the part of a MachineDeployment's status that this controller writes. A Warning is emitted
// when an enabled schedule cannot be applied.
var ownedStatus = status.OwnedFields[*clusterv1.MachineDeployment]{
	Conditions: []string{ReplicasScheduledCondition},
	Events: func(_, md *clusterv1.MachineDeployment, emit status.EmitFunc) {
		if c := conditions.Get(md, ReplicasScheduledCondition); c != nil && c.Status == metav1.ConditionFalse && c.Reason != v1alpha1.DisabledReason {
			emit(corev1.EventTypeWarning, c.Reason, c.Message)
		}
	},
}

// writeCondition sets the ReplicasScheduled condition, or removes it if c is nil.
func (r *Reconciler) writeCondition(ctx context.Context, md *clusterv1.MachineDeployment, c *metav1.Condition) error {
	before := md.DeepCopy()
	if c == nil {
		conditions.Delete(md, ReplicasScheduledCondition)
	} else {
		status.Set(md, *c)
	}
	return status.Write(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, ownedStatus, before, md)
}
