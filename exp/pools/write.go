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

// act writes the one thing that is to be written. Where that is replicas or record, it is an
// event that brings the next reconcile, which tells of it; where somebody was quicker, that
// was one.
func (r *Reconciler) act(ctx context.Context, md *clusterv1.MachineDeployment, d decision) error {
	if d.record == md.Annotations[RecordAnnotation] && !d.again {
		return r.tell(ctx, md, d.condition)
	}
	err := r.write(ctx, md, d)
	if err == nil || apierrors.IsConflict(err) {
		return nil
	}
	return errors.Join(err, r.tell(ctx, md, refuse("", ScaleFailedReason, "%v", err).condition))
}

// write makes a decision so, in one request.
func (r *Reconciler) write(ctx context.Context, md *clusterv1.MachineDeployment, d decision) error {
	if d.record == "" {
		return r.release(ctx, md)
	}
	if err := r.apply(ctx, md, d); err != nil {
		return err
	}
	before := ptr.Deref(md.Spec.Replicas, 0)
	ctrl.LoggerFrom(ctx).Info("Decided about replicas", "before", before, "now", d.replicas, "record", d.record)
	if before != d.replicas {
		r.Recorder.Eventf(md, corev1.EventTypeNormal, ScaledEvent, "Scaled from %d to %d: %s", before, d.replicas, d.why)
	}
	return nil
}

// apply writes replicas and record. It is forced: at an edge the number is the schedule's,
// whoever scaled before. The resourceVersion keeps a scaling alone that the cache does not
// know yet, as it may have come after the edge was acted upon; the UID keeps the request from
// making a MachineDeployment where there is none any more.
func (r *Reconciler) apply(ctx context.Context, md *clusterv1.MachineDeployment, d decision) error {
	request := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"replicas": int64(d.replicas)}}}
	request.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("MachineDeployment"))
	request.SetNamespace(md.Namespace)
	request.SetName(md.Name)
	request.SetUID(md.UID)
	request.SetResourceVersion(md.ResourceVersion)
	request.SetAnnotations(map[string]string{RecordAnnotation: d.record})
	err := r.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(request), client.ForceOwnership, client.FieldOwner(FieldManager))
	if err != nil {
		return fmt.Errorf("scaling to %d: %w", d.replicas, err)
	}
	return nil
}

// release takes the record off and gives replicas up, which stay as they are. To apply
// nothing would not do: a number that nobody else owns would go, and Cluster API's webhook
// write 1 instead.
func (r *Reconciler) release(ctx context.Context, md *clusterv1.MachineDeployment) error {
	released, err := status.Metadata(ctx, r.Client, md, func(md *clusterv1.MachineDeployment) {
		delete(md.Annotations, RecordAnnotation)
		md.ManagedFields = slices.DeleteFunc(md.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == FieldManager })
	})
	if err != nil {
		return fmt.Errorf("removing annotation %s: %w", RecordAnnotation, err)
	}
	if released {
		ctrl.LoggerFrom(ctx).Info("Gave replicas up", "replicas", ptr.Deref(md.Spec.Replicas, 0))
	}
	return nil
}

// part is what this controller says in the status of a MachineDeployment. A refusal is news.
var part = status.OwnedFields[*clusterv1.MachineDeployment]{
	Conditions: []string{ReplicasScheduledCondition},
	Events: func(_, now *clusterv1.MachineDeployment, tell status.EmitFunc) {
		if c := conditions.Get(now, ReplicasScheduledCondition); c != nil && c.Status == metav1.ConditionFalse && c.Reason != v1alpha1.DisabledReason {
			tell(corev1.EventTypeWarning, c.Reason, c.Message)
		}
	},
}

// tell writes the condition; nil: there is none.
func (r *Reconciler) tell(ctx context.Context, md *clusterv1.MachineDeployment, c *metav1.Condition) error {
	before := md.DeepCopy()
	if c == nil {
		conditions.Delete(md, ReplicasScheduledCondition)
	} else {
		status.Set(md, *c)
	}
	return status.Write(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, part, before, md)
}
