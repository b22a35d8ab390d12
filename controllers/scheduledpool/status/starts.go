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

package status

import (
	"context"
	"errors"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Store how long each pool took to start, for startEarly: auto.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments;machinepools,verbs=patch

// maxStoredStarts limits the writes of one reconcile, so that a large fleet does not delay its own status. Each write
// triggers the next reconcile.
const maxStoredStarts = 100

// recordStarts times the scale-ups of a ScheduledPool's pools, and stores the finished ones on the pools.
func (r *Reconciler) recordStarts(ctx context.Context, seen report.Observation, now time.Time) error {
	key := client.ObjectKeyFromObject(seen.ScheduledPool)
	if seen.ScheduledPool.Spec.StartEarly != v1alpha1.StartEarlyAuto {
		r.startTimers.Delete(key)
		return nil
	}

	stored, _ := r.startTimers.LoadOrStore(key, &report.StartTimer{})
	timer := stored.(*report.StartTimer)
	var errs []error
	writes := 0
	for _, start := range timer.Update(seen, now) {
		if !index.Ours(start.Pool, r.WatchFilterValue) {
			continue
		}
		if writes == maxStoredStarts {
			break
		}
		writes++
		err := r.storeStart(ctx, start)
		if status.IsStaleWrite(err) { // The competing write triggers another reconcile.
			continue
		}
		timer.Forget(start.Pool) // A pool that rejects every write must not hold up the others.
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// storeStart writes a pool's history. The optimistic lock keeps it off a pool that has just lost its last schedule.
func (r *Reconciler) storeStart(ctx context.Context, start report.FinishedStart) error {
	updated := start.Pool.DeepCopyObject().(client.Object)
	updated.GetAnnotations()[pool.LastStartsAnnotation] = start.LastStarts
	patch := client.MergeFromWithOptions(start.Pool.Object, client.MergeFromWithOptimisticLock{})
	if err := r.Client.Patch(ctx, updated, patch, client.FieldOwner(v1alpha1.FieldManager)); err != nil {
		return fmt.Errorf("storing the startup time of %s: %w", start.Pool, err)
	}
	return nil
}
