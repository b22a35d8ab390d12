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
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// staleRetry is the requeue delay after a Machine changed while it was being annotated. Not every change to a
// Machine triggers a reconcile.
const staleRetry = time.Second

// updateMachines writes the stages of a shutdown to the pool's Machines, and ends overdue drains and waits
// for volumes.
func (r *Reconciler) updateMachines(ctx context.Context, o *observed, d decision) (ctrl.Result, error) {
	if d.isPaused() {
		return ctrl.Result{}, nil
	}
	now := time.Now() // Cluster API records the steps of a deletion in real time.
	var retries []time.Time
	var errs []error
	annotate := func(m *clusterv1.Machine, change func(*metav1.ObjectMeta)) (written bool) {
		desired := metav1.ObjectMeta{Annotations: maps.Clone(m.Annotations)}
		if change(&desired); maps.Equal(desired.Annotations, m.Annotations) {
			return false
		}
		written, err := status.Metadata(ctx, r.Client, m.DeepCopy(), func(m *clusterv1.Machine) { m.Annotations = desired.Annotations })
		if err != nil {
			errs = append(errs, fmt.Errorf("annotating Machine %s: %w", m.Name, err))
		} else if !written {
			retries = append(retries, now.Add(staleRetry))
		}
		return written
	}
	for _, m := range o.members() {
		annotate(m.machine, func(meta *metav1.ObjectMeta) { setShutdown(meta, d.shutdowns[m.machine.Name]) })
	}
	var draining []*clusterv1.Machine
	if !o.pool.IsMachinePool() {
		draining = o.current.ScaledAway(o.machines)
	}
	for _, m := range draining {
		stage, deadline := o.scheduled.Policy().At(shutdown.Progress{Machine: m}, now)
		retries = append(retries, deadline)
		switch detail := conditions.GetMessage(m, clusterv1.MachineDeletingCondition); {
		case stage == shutdown.DrainOverdue && annotate(m, func(meta *metav1.ObjectMeta) { shutdown.SkipDrain(meta, FieldManager) }):
			r.Recorder.Eventf(o.pool.Object, corev1.EventTypeWarning, v1alpha1.DrainTimedOutEvent,
				"nodeDrainTimeout expired, so Machine %s is deleted with its remaining Pods. %s", m.Name, detail)
		case stage == shutdown.VolumesOverdue && annotate(m, func(meta *metav1.ObjectMeta) { shutdown.SkipVolumeWait(meta, FieldManager) }):
			r.Recorder.Eventf(o.pool.Object, corev1.EventTypeWarning, pool.VolumeDetachTimedOutEvent,
				"Machine %s is deleted although its volumes did not detach within %s. To wait longer, set deletion.nodeVolumeDetachTimeoutSeconds for the pool. %s",
				m.Name, o.scheduled.Policy().VolumeTimeout(m), detail)
		}
	}
	return ctrl.Result{RequeueAfter: requeue.After(now, retries...)}, errors.Join(errs...)
}

// setShutdown moves a Machine to another stage, which discards its Pod count. Without a stage, a Machine that
// took part in a shutdown is reopened. It changes the delete-machine annotation only if this controller set it.
func setShutdown(machine *metav1.ObjectMeta, desired pool.Shutdown) {
	current := pool.ShutdownOf(machine)
	if desired.Stage == "" && current.Stage != "" {
		desired.Stage = pool.Reopening
	}
	if desired.Stage != current.Stage || desired.Since != current.Since || !desired.Drain.Equal(current.Drain) || !slices.Equal(desired.Notices, current.Notices) {
		desired.SetOn(machine)
	}
	switch markedBy, marked := machine.Annotations[clusterv1.DeleteMachineAnnotation]; {
	case desired.Stage == pool.Removing && !marked:
		metav1.SetMetaDataAnnotation(machine, clusterv1.DeleteMachineAnnotation, FieldManager)
	case desired.Stage != pool.Removing && markedBy == FieldManager:
		delete(machine.Annotations, clusterv1.DeleteMachineAnnotation)
	}
}
