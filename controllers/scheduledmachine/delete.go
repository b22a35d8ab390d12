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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// deleteMachine leaves to Cluster API to drain the Node, and to delete what belongs to the Machine.
func (r *Reconciler) deleteMachine(ctx context.Context, o observed, cause string) (observed, error) {
	machine := o.machine.DeepCopy()
	r.expectations.expect(machine.UID)
	// The UID keeps a Machine that took the name meanwhile from being deleted.
	preconditions := client.Preconditions{UID: ptr.To(machine.UID)}
	if !metav1.IsControlledBy(machine, o.sm) { // Nor may somebody else have it since.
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
		if o.want == schedule.Off {
			observeLateness("cleanup", o, r.Clock.Now())
		}
		r.Recorder.Eventf(o.sm, corev1.EventTypeNormal, v1alpha1.MachineDeletedEvent, "Deleting Machine %s: %s", machine.Name, cause)
		ctrl.LoggerFrom(ctx).Info("Deleting Machine", "Machine", machine.Name, "why", cause)
	}
	machine.DeletionTimestamp = ptr.To(metav1.Now()) // If it is not going but gone, the cache will tell.
	o.machine = machine
	return o, nil
}

// deleteObjects deletes infrastructure and bootstrap objects of ours that no Machine is made of, as a
// crash or an edit halfway through creation leaves them.
func (r *Reconciler) deleteChildren(ctx context.Context, o observed) (observed, error) {
	for _, obj := range o.obsoleteChildren() {
		if isDeleting(obj) {
			continue
		}
		err := r.Client.Delete(ctx, obj, client.Preconditions{UID: ptr.To(obj.GetUID())})
		if err != nil && !status.IsStaleWrite(err) {
			return o, fmt.Errorf("deleting %s %s: %w", obj.GetKind(), obj.GetName(), err)
		}
		ctrl.LoggerFrom(ctx).Info("Deleted object that has no Machine", "kind", obj.GetKind(), "name", obj.GetName())
	}
	return r.readObjects(ctx, o, true)
}

// release takes the finalizer off: nothing is left that somebody would have to look after.
func (r *Reconciler) removeFinalizer(ctx context.Context, o observed) (observed, error) {
	sm := o.sm.DeepCopy()
	if _, err := status.Metadata(ctx, r.Client, sm, func(sm *v1alpha1.ScheduledMachine) {
		controllerutil.RemoveFinalizer(sm, v1alpha1.ScheduledMachineFinalizer)
	}); err != nil {
		return o, fmt.Errorf("taking off the finalizer: %w", err)
	}
	o.sm = sm
	return o, nil
}

// goWithCluster deletes a ScheduledMachine whose Cluster is gone.
func (r *Reconciler) deleteIfClusterGone(ctx context.Context, sm *v1alpha1.ScheduledMachine) (done bool, err error) {
	if !hadCluster(sm) {
		return false, nil
	}
	// The cache may not show yet that there is another one of its name. Once it does, that is an event.
	err = r.APIReader.Get(ctx, client.ObjectKey{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}, &clusterv1.Cluster{})
	if !apierrors.IsNotFound(err) {
		return err == nil, err
	}
	ctrl.LoggerFrom(ctx).Info("Deleting the ScheduledMachine: its Cluster is gone")
	err = r.Client.Delete(ctx, sm, client.Preconditions{UID: &sm.UID, ResourceVersion: &sm.ResourceVersion})
	if err == nil || status.IsStaleWrite(err) {
		return true, nil
	}
	return false, asProblem(v1alpha1.DeleteFailedReason, fmt.Errorf("deleting the ScheduledMachine, since its Cluster %s is gone: %w", sm.Spec.ClusterName, err))
}

// stage is what Cluster API is at while a Machine goes.
type deletionStage struct {
	reason      string // of the Machine's condition Deleting
	description string
	// since and until are when it began and when it ends at the latest; zero: nobody tells.
	started, timesOut time.Time
	// wake is when Cluster API has a reason to look again. While a workload cluster is silent it does so
	// after growing pauses, of up to 17 minutes, unless the Machine changes.
	wakeAt time.Time
}

// late is for how long Cluster API is left to itself: clocks differ. Machines of one cluster are woken
// at different times within spread: where that is silent, each holds one of Cluster API's workers for
// ten seconds, and other clusters' Machines would wait.
const clockSkewMargin, wakeJitter = 5 * time.Second, 30 * time.Second

// stageOf is pure. The times are by the clock of Cluster API's manager.
func deletionStageOf(machine *clusterv1.Machine) deletionStage {
	if annotations.HasPaused(machine) {
		return deletionStage{description: "it is paused; take its annotation " + clusterv1.PausedAnnotation + " off"}
	}
	deletion := ptr.Deref(machine.Status.Deletion, clusterv1.MachineDeletionStatus{})
	s := deletionStage{reason: conditions.GetReason(machine, clusterv1.MachineDeletingCondition)}
	setTimeout := func(since metav1.Time, seconds *int32) {
		if s.started = since.Time; !since.IsZero() && ptr.Deref(seconds, 0) > 0 {
			s.timesOut = since.Add(time.Duration(*seconds) * time.Second)
			hash := fnv.New32a()
			_, _ = hash.Write([]byte(machine.UID)) // It never fails.
			s.wakeAt = s.timesOut.Add(clockSkewMargin + time.Duration(hash.Sum32())%wakeJitter)
		}
	}
	switch s.reason {
	case clusterv1.MachineDeletingWaitingForPreDrainHookReason:
		s.description, s.started = "somebody's hook holds it back", deletion.WaitForPreDrainHookStartTime.Time
	case clusterv1.MachineDeletingDrainingNodeReason:
		s.description = "its Node is drained"
		setTimeout(deletion.NodeDrainStartTime, machine.Spec.Deletion.NodeDrainTimeoutSeconds)
	case clusterv1.MachineDeletingWaitingForVolumeDetachReason:
		s.description = "its volumes are detached"
		setTimeout(deletion.WaitForNodeVolumeDetachStartTime, machine.Spec.Deletion.NodeVolumeDetachTimeoutSeconds)
	case clusterv1.MachineDeletingWaitingForPreTerminateHookReason:
		s.description, s.started = "somebody's hook holds it back", deletion.WaitForPreTerminateHookStartTime.Time
	case clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason:
		s.description = "its provider deletes the host"
	case clusterv1.MachineDeletingDeletingNodeReason:
		s.description = "its host is gone and costs nothing any more, its Node is yet to be deleted"
	case clusterv1.MachineDeletingDeletionCompletedReason:
		if !controllerutil.ContainsFinalizer(machine, clusterv1.MachineFinalizer) {
			s.description = describeFinalizers(machine)
		}
	}
	return s
}

func (s deletionStage) String() string {
	text := s.description
	if !s.started.IsZero() {
		text += " since " + s.started.UTC().Format(time.RFC3339)
	}
	if !s.timesOut.IsZero() {
		text += ", until " + s.timesOut.UTC().Format(time.RFC3339) + " at the latest"
	}
	return text
}
