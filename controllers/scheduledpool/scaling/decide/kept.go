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

package decide

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// updateKept marks a Machine whose overdue drain a window cancels, and removes that mark once a later closing has succeeded
// with other Machines.
func (o *Observed) updateKept(d Step, m *clusterv1.Machine, desired *metav1.ObjectMeta, realNow time.Time) {
	if d.GracePeriod != nil || d.Obstacle != nil {
		return
	}

	state := shutdown.PoolRecordOf(m)
	isCancelled := state.Stage == shutdown.Draining && !d.Shutdowns[m.Name].Stage.HasBegunToDrain()
	isWanted := o.IsScheduled() && d.Excess() == 0 // Otherwise, a user has ended the drain.
	switch {
	case isCancelled && isWanted && isOverdue(m, state, realNow):
		shutdown.MarkKept(desired, m, state.Attempt.Message)
	case metav1.HasAnnotation(m.ObjectMeta, shutdown.KeptAnnotation) && o.isCompletingScaleDown():
		delete(desired.Annotations, shutdown.KeptAnnotation)
	}
}

// isOverdue reports whether a drain has waited as long as it takes for the status to report HostNotDeleted.
func isOverdue(m *clusterv1.Machine, state shutdown.PoolRecord, realNow time.Time) bool {
	started := shutdown.DrainOf(m).Started
	allowed := shutdown.DeletionTimeout(ptr.Deref(state.DrainLimit, shutdown.DrainLimit{}), m) + outcome.ProgressDeadline
	return !started.IsZero() && !state.Attempt.IsOver && state.Attempt.Message != "" && realNow.Sub(started) >= allowed
}

func (o *Observed) isCompletingScaleDown() bool {
	return o.Current.IsShrunk() && len(o.pendingRemovals())+len(o.Current.ScaledAway(o.Machines)) > 0
}
