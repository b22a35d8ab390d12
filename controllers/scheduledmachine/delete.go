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
	"hash/fnv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// deleteMachine requests the deletion of the Machine. Cluster API drains the Node and deletes the
// bootstrap and infrastructure objects.
func (r *Reconciler) deleteMachine(ctx context.Context, o observed, why string) (observed, error) {
	timeout := cmp.Or(o.describeAbandonedDrain(), o.describeSkippedDrain())
	if timeout != "" {
		o = r.storeFailure(ctx, o, status.NewFailedWindow(o.realNow, v1alpha1.DrainTimedOutEvent, timeout))
	}
	machine := o.machine.DeepCopy()
	r.expectations.expectDeletion(machine.UID)
	// The UID precondition prevents the deletion of a different Machine that has taken the same name.
	preconditions := client.Preconditions{UID: ptr.To(machine.UID)}
	// If the Machine has no controller, make sure that no other controller has adopted it since it was read.
	if !metav1.IsControlledBy(machine, o.sm) {
		preconditions.ResourceVersion = ptr.To(machine.ResourceVersion)
	}
	err := r.Client.Delete(ctx, machine, preconditions)
	if err != nil {
		r.expectations.forget(machine.UID)
	}
	if err != nil && !status.IsStaleWrite(err) {
		return o, fmt.Errorf("deleting Machine %s: %w", machine.Name, err)
	}
	if err == nil {
		if o.want == schedule.Off && !o.wasDeletionDeferred() && !o.drainsNode {
			observeLateness(lateness.Cleanup, cmp.Or(o.unhandledWindowEnd(), o.deletionDue()), r.Clock.Now())
		}
		cause := o.causeFor(why)
		r.Recorder.Eventf(o.sm, corev1.EventTypeNormal, v1alpha1.MachineDeletedEvent, "Deleting Machine %s: %s", machine.Name, cause.Text)
		if timeout != "" {
			r.Recorder.Event(o.sm, corev1.EventTypeWarning, v1alpha1.DrainTimedOutEvent, timeout)
		}
		logCause(ctx, "Deleting Machine", machine.Name, cause)
	}
	// Treat the Machine as terminating. If it has already been removed, a watch event triggers another
	// reconcile.
	machine.DeletionTimestamp = ptr.To(metav1.Now())
	o.machine = machine
	return o, nil
}

// deleteChildren deletes infrastructure and bootstrap objects that no Machine will use. Such objects are
// left behind if the manager crashes or the spec changes before the Machine has been created.
func (r *Reconciler) deleteChildren(ctx context.Context, o observed) (observed, error) {
	for _, obj := range o.obsoleteChildren() {
		if isDeleting(obj) {
			continue
		}
		err := r.Client.Delete(ctx, obj, client.Preconditions{UID: ptr.To(obj.GetUID())})
		if err != nil && !status.IsStaleWrite(err) {
			return o, fmt.Errorf("deleting %s %s: %w", obj.GetKind(), obj.GetName(), err)
		}
		ctrl.LoggerFrom(ctx).Info("Deleted unused bootstrap or infrastructure object", "kind", obj.GetKind(), "name", obj.GetName())
	}
	return r.readObjects(ctx, o, true)
}

// removeFinalizer removes the finalizer from a ScheduledMachine whose objects have all been deleted.
func (r *Reconciler) removeFinalizer(ctx context.Context, o observed) (observed, error) {
	if err := r.deleteLastNode(ctx, o); err != nil {
		return o, err
	}
	if err := r.releaseLeftNodes(ctx, o); err != nil {
		return o, err
	}
	sm := o.sm.DeepCopy()
	if _, err := status.Metadata(ctx, r.Client, sm, func(sm *v1alpha1.ScheduledMachine) {
		controllerutil.RemoveFinalizer(sm, v1alpha1.ScheduledMachineFinalizer)
	}); err != nil {
		return o, fmt.Errorf("removing the finalizer: %w", err)
	}
	o.sm = sm
	return o, nil
}

// releaseLeftNodes removes the closing taint from the Nodes that have outlived a Machine. If the workload cluster fails, it
// returns an error until nodeDrainTimeout has passed, and then only warns.
func (r *Reconciler) releaseLeftNodes(ctx context.Context, o observed) error {
	if r.Nodes == nil || o.cluster == nil || isDeleting(o.cluster) {
		return nil
	}
	closer := leftbehind.Closer{Nodes: r.Nodes, APIReader: r.APIReader, Recorder: r.Recorder}
	result := closer.Release(ctx, o.sm, o.cluster)
	deadline := o.sm.DeletionTimestamp.Add(*shutdown.ForMachine(o.sm.Spec).DrainTimeout)
	switch {
	case result.Outcome == workload.Done:
		return nil
	case !result.Failed(), o.realNow.Before(deadline):
		return fmt.Errorf("removing the taint %s from the Nodes without a Machine: %s", v1alpha1.ClosingTaint, cmp.Or(result.Message, "the request will be repeated"))
	}
	r.Recorder.Eventf(o.sm, corev1.EventTypeWarning, v1alpha1.NodeWithoutMachineReason,
		"A Node without a Machine may still be tainted: run `kubectl taint node NODE %s-` in the workload cluster. %s", v1alpha1.ClosingTaint, result.Message)
	return nil
}

// deleteIfClusterGone deletes a ScheduledMachine whose Cluster existed and has since been deleted. It
// returns true if the reconcile should end because a watch event will follow.
func (r *Reconciler) deleteIfClusterGone(ctx context.Context, sm *v1alpha1.ScheduledMachine) (done bool, err error) {
	if !hadCluster(sm) {
		return false, nil
	}
	// Confirm with a live read, because a new Cluster with the same name may not be in the cache yet. If there
	// is one, its watch event triggers the next reconcile.
	err = r.APIReader.Get(ctx, client.ObjectKey{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}, &clusterv1.Cluster{})
	if !apierrors.IsNotFound(err) {
		return err == nil, err
	}
	ctrl.LoggerFrom(ctx).Info("Deleting the ScheduledMachine because its Cluster was deleted")
	err = r.Client.Delete(ctx, sm, client.Preconditions{UID: &sm.UID, ResourceVersion: &sm.ResourceVersion})
	if err == nil || status.IsStaleWrite(err) {
		return true, nil
	}
	return false, status.AsProblem(v1alpha1.DeleteFailedReason, fmt.Errorf("deleting the ScheduledMachine after its Cluster %s was deleted: %w", sm.Spec.ClusterName, err))
}

// deletionStage describes the step of a Machine's deletion that Cluster API or the manager is working on.
type deletionStage struct {
	reason      string // reason is the reason of the Machine's Deleting condition.
	description string
	// started and timesOut are the start time and the deadline of the stage. They are zero if unknown.
	started, timesOut time.Time
	// wakeAt is the time at which to annotate the Machine, so that Cluster API reconciles it and notices that
	// the drain or volume detach timeout has expired. While a workload cluster is unreachable, Cluster API backs
	// off for up to 17 minutes unless the Machine changes.
	wakeAt time.Time
}

// After a Machine's drain or volume detach timeout expires, the controller waits for clockSkewMargin plus up
// to wakeJitter before it prompts Cluster API to reconcile the Machine. The jitter is needed because each
// Machine of an unreachable cluster blocks a Cluster API worker for ten seconds, which delays the Machines
// of other clusters.
const clockSkewMargin, wakeJitter = 5 * time.Second, 30 * time.Second

// deletionStageOf derives the current deletion stage from a Machine's status. The times in the result are
// based on the clock of the Cluster API manager.
func deletionStageOf(machine *clusterv1.Machine) deletionStage {
	if annotations.HasPaused(machine) {
		return deletionStage{description: "the Machine is paused; remove the annotation " + clusterv1.PausedAnnotation + " to continue"}
	}
	deletion := ptr.Deref(machine.Status.Deletion, clusterv1.MachineDeletionStatus{})
	s := deletionStage{reason: conditions.GetReason(machine, clusterv1.MachineDeletingCondition)}
	setTimeout := func(since metav1.Time, seconds *int32) {
		if s.started = since.Time; !since.IsZero() && ptr.Deref(seconds, 0) > 0 {
			s.timesOut = since.Add(time.Duration(*seconds) * time.Second)
			hash := fnv.New32a()
			_, _ = hash.Write([]byte(machine.UID)) // Writing to a hash never fails.
			s.wakeAt = s.timesOut.Add(clockSkewMargin + time.Duration(hash.Sum32())*time.Millisecond%wakeJitter)
		}
	}
	switch s.reason {
	case clusterv1.MachineDeletingWaitingForPreDrainHookReason:
		s.description, s.started = "waiting for a pre-drain hook", deletion.WaitForPreDrainHookStartTime.Time
	case clusterv1.MachineDeletingDrainingNodeReason:
		s.description = "draining the Node"
		setTimeout(deletion.NodeDrainStartTime, machine.Spec.Deletion.NodeDrainTimeoutSeconds)
	case clusterv1.MachineDeletingWaitingForVolumeDetachReason:
		s.description = "waiting for volumes to detach"
		setTimeout(deletion.WaitForNodeVolumeDetachStartTime, machine.Spec.Deletion.NodeVolumeDetachTimeoutSeconds)
	case clusterv1.MachineDeletingWaitingForPreTerminateHookReason:
		s.description, s.started = "waiting for a pre-terminate hook", deletion.WaitForPreTerminateHookStartTime.Time
	case clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason:
		s.description = "waiting for the infrastructure provider to delete the host"
	case clusterv1.MachineDeletingDeletingNodeReason:
		s.description = "the host has been deleted and no longer incurs costs; waiting for the Node object to be deleted"
	case clusterv1.MachineDeletingDeletionCompletedReason:
		if !controllerutil.ContainsFinalizer(machine, clusterv1.MachineFinalizer) {
			s.description = describeFinalizers(machine)
		}
	}
	return s
}

func (s deletionStage) String() string {
	started, timesOut := s.started.UTC().Format(time.RFC3339), s.timesOut.UTC().Format(time.RFC3339)
	switch {
	case s.started.IsZero():
		return s.description
	case s.timesOut.IsZero():
		return fmt.Sprintf("%s (started %s)", s.description, started)
	default:
		return fmt.Sprintf("%s (started %s, times out %s)", s.description, started, timesOut)
	}
}
