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

package observe

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// LossTTL is how long the evidence of a loss is kept in memory. A pause or an outage can delay its report.
const LossTTL = 7 * 24 * time.Hour

// NoteRelease keeps a release that a watch has seen, because the Machine can be gone before the next reconcile.
func (o *Observer) NoteRelease(owner types.UID, release *state.Release) {
	_, isKnown := o.releases.Get(owner)
	if !isKnown { // Later updates of the Machine no longer name its Pods and volumes.
		o.releases.Set(owner, release, LossTTL)
	}
}

// Shutdown returns the loss of a shutdown whose host Cluster API has released. It judges each shutdown once.
// It checks the Pods that outlasted the drain, because they can have finished during the wait for volumes.
func (o *Observer) Shutdown(ctx context.Context, s state.Snapshot) shutdown.Loss {
	sm := s.ScheduledMachine
	release, wasWatched := o.releases.Get(sm.UID)
	if wasWatched {
		o.releases.Delete(sm.UID)
	} else {
		release = state.ReleaseOf(s.Machine, s.Machine, s.RealNow)
	}
	failed := decide.LossOfShutdown(s, release).Failure
	judgedUntil, _ := o.judgedUntil.Get(sm.UID)
	stored := ptr.Deref(sm.Status.LastFailedWindow, v1alpha1.FailedWindow{})
	if failed == nil || !failed.Time.After(judgedUntil) || failed.Time.Equal(&stored.Time) {
		return shutdown.Loss{}
	}
	o.judgedUntil.Set(sm.UID, requeue.Latest(s.RealNow, failed.Time.Time), LossTTL)

	hasHost := release != nil && s.Machine != nil && s.Machine.UID == release.Machine.UID
	if hasHost && release.Pods && o.Drainer != nil && s.ClusterStays() {
		release.Pods = !o.Drainer.FindsNoPods(ctx, s.Cluster, s.Machine)
	}
	return decide.LossOfShutdown(s, release)
}
