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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// lossTTL is how long the evidence of a loss is kept in memory. A pause or an outage can delay its report.
const lossTTL = 7 * 24 * time.Hour

// Losses remembers each lost shutdown, whose Machine can be gone before the status shows the loss. The key is the UID of
// the ScheduledMachine. The zero value is ready to use, and safe for concurrent use.
type Losses struct {
	// unjudged holds what a watch has seen, until the next reconcile.
	unjudged memo.Expiring[types.UID, *handover.HostDeletion]
	// judgedUntil keeps a shutdown from being judged twice.
	judgedUntil memo.Expiring[types.UID, time.Time]
	// failures holds the result, until that failed window ends.
	failures memo.Expiring[types.UID, *v1alpha1.FailedWindow]
}

// Note keeps the deletion of a host that a watch has seen.
func (l *Losses) Note(owner types.UID, deletion *handover.HostDeletion) {
	_, isKnown := l.unjudged.Get(owner)
	if !isKnown { // Later updates of the Machine no longer name its Pods and volumes.
		l.unjudged.Set(owner, deletion, lossTTL)
	}
}

// Keep keeps a failed window until [Losses.End].
func (l *Losses) Keep(owner types.UID, failed *v1alpha1.FailedWindow) {
	l.failures.Set(owner, failed, lossTTL)
}

// Failure returns the failed window that is kept, or nil.
func (l *Losses) Failure(owner types.UID) *v1alpha1.FailedWindow {
	failed, _ := l.failures.Get(owner)
	return failed
}

// End forgets the failed window.
func (l *Losses) End(owner types.UID) { l.failures.Delete(owner) }

// Shutdown returns the loss of a shutdown whose host Cluster API is deleting. It judges each shutdown once.
// It lists the Pods that outlasted the drain, because they can have finished during the wait for volumes.
func (o *Observer) Shutdown(ctx context.Context, s state.Snapshot) shutdown.Loss {
	sm := s.ScheduledMachine
	deletion, wasWatched := o.Losses.unjudged.Get(sm.UID)
	if wasWatched {
		o.Losses.unjudged.Delete(sm.UID)
	} else {
		deletion = handover.HostDeletionOf(s.Machine, s.Machine, s.RealNow)
	}

	failed := decide.LossOfShutdown(s, deletion).Failure
	if failed == nil {
		return shutdown.Loss{}
	}

	judgedUntil, _ := o.Losses.judgedUntil.Get(sm.UID)
	stored := ptr.Deref(sm.Status.LastFailedWindow, v1alpha1.FailedWindow{})
	if !failed.Time.After(judgedUntil) || failed.Time.Equal(&stored.Time) {
		return shutdown.Loss{}
	}

	o.Losses.judgedUntil.Set(sm.UID, instants.Latest(s.RealNow, failed.Time.Time), lossTTL)

	hasLeftPods := deletion != nil && deletion.Pods
	hasHost := hasLeftPods && s.Machine != nil && s.Machine.UID == deletion.Machine.UID
	if hasHost && s.ClusterStays() {
		running := o.Drainer.FindRunning(ctx, s.Cluster, s.Machine)
		deletion.Pods = !running.AllHaveFinished
		deletion.Running = running.Names
	}
	return decide.LossOfShutdown(s, deletion)
}
