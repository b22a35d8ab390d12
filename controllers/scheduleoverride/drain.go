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

package scheduleoverride

import (
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// drainPollInterval is how often an override that ends with a drain is checked. That reads only the cache.
const drainPollInterval = time.Second

// deleteAfterDrain deletes an override once none of the objects to which it applies has a Machine left to remove.
func (r *Reconciler) deleteAfterDrain(ctx context.Context, override *v1alpha1.ScheduleOverride, kind, name string) (ctrl.Result, error) {
	stopped, err := r.readStopped(ctx, kind, client.ObjectKey{Namespace: override.Namespace, Name: name})
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("reading the target of ScheduleOverride %s: %w", override.Name, err)
	}

	needsOverride := func(o client.Object) bool { return overrides.HasMachinesToRemove(o) || awaitsStop(o, override) }
	if slices.ContainsFunc(stopped, needsOverride) {
		return ctrl.Result{RequeueAfter: drainPollInterval}, nil
	}
	return ctrl.Result{}, overrides.Delete(ctx, r.Client, override)
}

// awaitsStop reports whether the status of a ScheduledPool predates a stop. It then does not show that the stop removes the
// Machines that a user has added.
func awaitsStop(o client.Object, stop *v1alpha1.ScheduleOverride) bool {
	sp, isPool := o.(*v1alpha1.ScheduledPool)
	if !isPool || !schedule.IsScheduleReason(conditions.GetReason(sp, v1alpha1.ScheduleActiveCondition)) {
		return false
	}

	shown := sp.Status.Override
	isOwn := inputs.OverrideKey(sp).Name == stop.Name // It takes precedence over the override of a SharedSchedule.
	return shown == nil || isOwn && !shown.Until.Equal(&stop.Spec.Until)
}

// readStopped returns the target of an override, or the objects that follow it if it is a SharedSchedule.
func (r *Reconciler) readStopped(ctx context.Context, kind string, key client.ObjectKey) (stopped []client.Object, _ error) {
	if kind != "SharedSchedule" {
		target, err := r.Client.Scheme().New(v1alpha1.GroupVersion.WithKind(kind))
		if err != nil {
			return nil, err
		}
		return []client.Object{target.(client.Object)}, client.IgnoreNotFound(r.Client.Get(ctx, key, target.(client.Object)))
	}

	for _, list := range []client.ObjectList{&v1alpha1.ScheduledMachineList{}, &v1alpha1.ScheduledPoolList{}} {
		if err := index.TakingFrom(ctx, r.Client, key, list); availability.Ignore(err) != nil {
			return nil, err
		}
		stopped = append(stopped, lists.Filter(object.ItemsOf(list), func(o client.Object) bool { return inputs.Follows(o, key) })...)
	}
	return stopped, nil
}
