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
	"fmt"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// quickDeletion is how long a Machine may terminate without a drain before its drain limit is recorded on it. Most
// Machines without Pods are gone by then, and need no write.
const quickDeletion = 10 * time.Second

// limitDeletion records the drain limit on a Machine that the schedule removed, and ends an overdue step of its
// deletion. It returns when to check the Machine again.
func (r *Reconciler) limitDeletion(ctx context.Context, o *decide.Observed, d decide.Step, m *clusterv1.Machine, now time.Time) (time.Time, error) {
	limit := o.DrainLimit(d, m)
	wait, deadline := handover.WaitOf(limit.Policy(), m, now)
	if d.IsPaused() { // Ending a drain would delete its remaining Pods. The limit is empty during a pause, and is not recorded.
		return deadline, nil
	}

	// Other means that no drain or wait for volumes is running. Most such Machines are gone soon, and need no write.
	slowFrom := m.DeletionTimestamp.Add(quickDeletion)
	if wait == handover.Other && now.Before(slowFrom) {
		return slowFrom, nil
	}

	desired := metav1.ObjectMeta{Annotations: maps.Clone(m.Annotations)}
	removalOf(m, limit, now).SetOn(&desired)

	var reason, message string
	switch wait {
	case handover.PodsOverdue:
		shutdown.SkipDrain(&desired, ownership.FieldManager)
		reason = v1alpha1.DrainTimedOutEvent
		message = "nodeDrainTimeout expired for Machine " + m.Name + ", so its remaining Pods stop with the host, unless they finish during the wait for volumes"
	case handover.VolumesOverdue:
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
func removalOf(m *clusterv1.Machine, limit shutdown.DrainLimit, now time.Time) shutdown.PoolRecord {
	removal := shutdown.PoolRecordOf(m)
	if removal.TimedOut == "" {
		removal = shutdown.PoolRecord{Stage: shutdown.Removing}
		remains := handover.RemainsInPool(limit, m, now)
		if remains.Pods { // The drain timed out before it had evicted all Pods.
			removal.TimedOut = cmp.Or(status.Message(remains.Report), "none") // An empty text would mean that it has not timed out.
		}
	}

	removal.DrainLimit = &limit
	return removal
}
