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

	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// needsConfirmation reports whether an action is unsafe to take based on a stale cache. For example, the timers of a
// manager that was frozen fire before its cache shows that a user has extended the window.
func (a action) needsConfirmation() bool {
	switch a {
	case actionStartDrain, actionUncordon, actionDeleteMachine, actionDeleteChildren, actionRemoveFinalizer:
		return true
	default:
		return false
	}
}

// confirm repeats all reads on the API server. If the user now asks for something else than the cache shows, confirm
// sets awaitingCache, and the watch event for that change triggers the next reconcile.
func (r *Reconciler) confirm(ctx context.Context, cached observed) (observed, error) {
	outdated := cached
	outdated.awaitingCache = true

	sm := &v1alpha1.ScheduledMachine{}
	if err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(cached.sm), sm); client.IgnoreNotFound(err) != nil {
		return cached, fmt.Errorf("reading ScheduledMachine %s: %w", cached.sm.Name, err)
	}
	if sm.UID != cached.sm.UID || sm.Generation != cached.sm.Generation || !index.Ours(sm, r.WatchFilterValue) {
		return outdated, nil
	}
	in, err := inputs.Read(ctx, inputs.Live(r.Client, r.confirmations.Reader(r.APIReader)), sm)
	if err != nil {
		return cached, err
	}
	if annotations.HasPaused(sm) || in.Cluster != nil && annotations.IsPaused(in.Cluster, sm) {
		return outdated, nil
	}
	current, err := r.readObjects(ctx, evaluateSchedule(in, cached.now), true)
	if err != nil {
		return cached, err
	}
	if current.want != cached.want {
		return outdated, nil
	}
	current.attempted = cached.attempted
	current.failed = cached.failed
	if current.drainsNode && cached.drainsNode && current.machine.ResourceVersion == cached.machine.ResourceVersion {
		current.drainAttempt = cached.drainAttempt // A newer Machine could have a Node that the attempt did not find.
	}
	return current, nil
}
