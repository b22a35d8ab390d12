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
	"cmp"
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
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// quickDeletion is how long a Machine may terminate without a drain before its drain limit is recorded on it. Most
// Machines without Pods are gone by then, and need no write.
const quickDeletion = 10 * time.Second

// updateMachines writes the stages of a shutdown to the pool's Machines, and ends overdue drains and waits
// for volumes.
func (r *Reconciler) updateMachines(ctx context.Context, o *decide.Observed, d decide.Step) (ctrl.Result, error) {
	if d.IsFrozen() { // A ScheduledPool is paused, as for a move. In contrast, `kubectl 5spot pause` cancels the shutdown below.
		return ctrl.Result{}, nil
	}

	if o.StartsDrain(d) {
		if err := r.confirmInputs(ctx, o); err != nil {
			return ctrl.Result{}, fmt.Errorf("confirming the schedules before a drain: %w", err)
		}
	}

	now := time.Now() // Cluster API records the steps of a deletion in real time.
	var deadlines []time.Time
	var errs []error
	for _, m := range o.Members() {
		err := r.annotate(ctx, m.Machine, o.AnnotationsOf(d, m.Machine, now))
		if err == nil {
			d.LossOfAbandonedDrain(m).Emit(r.Recorder, o.Pool.Object)
		}
		errs = append(errs, err)
	}

	for _, m := range o.Current.ScaledAway(o.Machines) { // The drain limit must not apply to a rollout or a remediation.
		deadline, err := r.limitDeletion(ctx, o, d, m, now)
		deadlines = append(deadlines, deadline)
		errs = append(errs, err)
	}

	// A stale cache is a reason to try again soon, and no failure.
	if slices.ContainsFunc(errs, isStale) {
		deadlines = append(deadlines, now.Add(staleRetry))
	}
	failures := slices.DeleteFunc(errs, isStale)
	return ctrl.Result{RequeueAfter: requeue.After(now, deadlines...)}, errors.Join(failures...)
}

// limitDeletion records the drain limit on a Machine that the schedule removed, and ends an overdue step of its
// deletion. It returns when to check the Machine again.
func (r *Reconciler) limitDeletion(ctx context.Context, o *decide.Observed, d decide.Step, m *clusterv1.Machine, now time.Time) (time.Time, error) {
	limit := o.DrainLimit(d, m)
	stage, deadline := limit.Policy().At(shutdown.Progress{Machine: m}, now)
	if d.IsPaused() { // Ending a drain would delete its remaining Pods. The limit is empty during a pause, and is not recorded.
		return deadline, nil
	}

	// Terminating means that no drain or wait for volumes is running. Most such Machines are gone soon, and need no write.
	slowFrom := m.DeletionTimestamp.Add(quickDeletion)
	if stage == shutdown.Terminating && now.Before(slowFrom) {
		return slowFrom, nil
	}

	desired := metav1.ObjectMeta{Annotations: maps.Clone(m.Annotations)}
	removalOf(m, limit, now).SetOn(&desired)

	var reason, message string
	switch stage {
	case shutdown.DrainOverdue:
		shutdown.SkipDrain(&desired, ownership.FieldManager)
		reason = v1alpha1.DrainTimedOutEvent
		message = "nodeDrainTimeout expired for Machine " + m.Name + ", so its remaining Pods stop with the host, unless they finish during the wait for volumes"
	case shutdown.VolumesOverdue:
		shutdown.SkipVolumeWait(&desired, ownership.FieldManager)
		reason = pool.VolumeDetachTimedOutEvent
		message = fmt.Sprintf("Machine %s is deleted although its volumes did not detach within %s. To wait longer, set deletion.nodeVolumeDetachTimeoutSeconds for the pool",
			m.Name, limit.Policy().VolumeTimeout(m))
	default: // Nothing is overdue, so only the limit is recorded.
		return deadline, r.annotate(ctx, m, desired.Annotations)
	}

	if maps.Equal(desired.Annotations, m.Annotations) { // An earlier reconcile has ended the step.
		return time.Time{}, nil
	}
	if err := r.confirmInputs(ctx, o); err != nil {
		return time.Time{}, err
	}
	if err := r.annotate(ctx, m, desired.Annotations); err != nil {
		return time.Time{}, err
	}

	r.Recorder.Event(o.Pool.Object, corev1.EventTypeWarning, reason, message+". "+conditions.GetMessage(m, clusterv1.MachineDeletingCondition))
	return time.Time{}, nil
}

// removalOf returns the annotation for a Machine that the schedule removed. It keeps the report about a drain that has
// timed out, because Cluster API overwrites that.
func removalOf(m *clusterv1.Machine, limit scaledown.DrainLimit, now time.Time) scaledown.Shutdown {
	removal := scaledown.ShutdownOf(m)
	if removal.TimedOut == "" {
		removal = scaledown.Shutdown{Stage: scaledown.Removing}
		remains := limit.RemainsOf(m, now)
		if remains.Pods { // The drain timed out before it had evicted all Pods.
			removal.TimedOut = cmp.Or(status.Message(remains.Report), "none") // An empty text would mean that it has not timed out.
		}
	}

	removal.DrainLimit = &limit
	return removal
}

// annotate replaces the annotations of a Machine if they differ. It returns errStale if the Machine has changed.
func (r *Reconciler) annotate(ctx context.Context, m *clusterv1.Machine, desired map[string]string) error {
	if maps.Equal(desired, m.Annotations) {
		return nil
	}

	written, err := status.Metadata(ctx, r.Client, m.DeepCopy(), func(m *clusterv1.Machine) { m.Annotations = desired })
	if err != nil {
		return fmt.Errorf("annotating Machine %s: %w", m.Name, err)
	}
	if !written {
		return errStale
	}
	return nil
}
