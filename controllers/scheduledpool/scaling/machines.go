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

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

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
