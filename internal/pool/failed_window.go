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

package pool

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// UnseenFailure is [sizing.UnseenFailure] for the Nodes that the pool's Machines show.
func (p Pool) UnseenFailure(d sizing.Decision, machines []clusterv1.Machine, since time.Time) string {
	return sizing.UnseenFailure(d, since, func(t time.Time) int32 { return p.countNodesAt(t, machines) })
}

// countNodesAt returns the number of replicas whose Machines do not show that their Node was overdue at a time.
func (p Pool) countNodesAt(t time.Time, machines []clusterv1.Machine) (count int32) {
	if p.IsMachinePool() && len(machines) == 0 {
		return p.Replicas()
	}
	for i := range machines {
		since := unreadySince(&machines[i])
		if since.IsZero() || t.Sub(since) < outcome.ProgressDeadline {
			count++
		}
	}
	return min(count, p.Replicas())
}

// unreadySince returns the zero time for a Machine that is Ready.
func unreadySince(m *clusterv1.Machine) time.Time {
	ready := conditions.Get(m, clusterv1.MachineReadyCondition)
	switch {
	case ready == nil || !m.Status.NodeRef.IsDefined():
		return m.CreationTimestamp.Time
	case ready.Status != metav1.ConditionTrue:
		return ready.LastTransitionTime.Time
	}
	return ptr.Deref(m.DeletionTimestamp, metav1.Time{}).Time
}

// IsMadeUpFor reports whether a Machine that was created after a failure is Ready. The loss of a drain lasts until the pool
// has grown again, so that a rollout does not hide it in the same night. newestReady is the result of [CreationOfNewestReady].
func IsMadeUpFor(state sizing.State, reason string, failedAt, newestReady time.Time) bool {
	isLossOfDrain := reason == v1alpha1.DrainTimedOutReason || reason == v1alpha1.VolumeDetachTimedOutReason
	lastsUntilGrowth := isLossOfDrain && state.IsShrunk()
	return !failedAt.After(newestReady) && !lastsUntilGrowth
}
