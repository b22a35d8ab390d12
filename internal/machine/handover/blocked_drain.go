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

package handover

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// BlockedDrain returns the new DrainBlocked condition with Cluster API's latest report, or nil. The condition of an
// earlier drain is first removed, because an update would keep its time.
func BlockedDrain(o shutdown.Owner, machines []*clusterv1.Machine) *metav1.Condition {
	stored := conditions.Get(o, v1alpha1.DrainBlockedCondition)
	for _, m := range machines {
		hasTimeout := ptr.Deref(m.Spec.Deletion.NodeDrainTimeoutSeconds, 0) > 1
		canTimeOut := m.Status.Deletion != nil && hasTimeout
		isFirstOrSameDrain := stored == nil || describesDrainOf(stored, m)
		if canTimeOut && isFirstOrSameDrain && capi.IsDrainBlocked(m) {
			return NewDrainBlocked(m, conditions.GetMessage(m, clusterv1.MachineDeletingCondition))
		}
	}
	return nil
}

// NewDrainBlocked returns the DrainBlocked condition for a Machine whose drain has started.
func NewDrainBlocked(m *clusterv1.Machine, report string) *metav1.Condition {
	return &metav1.Condition{
		Type: v1alpha1.DrainBlockedCondition, Status: metav1.ConditionTrue, LastTransitionTime: m.Status.Deletion.NodeDrainStartTime,
		Reason: v1alpha1.MachineDeletingReason, Message: "Machine " + m.Name + ": " + report,
	}
}

func describesDrainOf(blocked *metav1.Condition, m *clusterv1.Machine) bool {
	return m.Status.Deletion != nil && m.Status.Deletion.NodeDrainStartTime.Unix() == blocked.LastTransitionTime.Unix()
}

// UnseenTimeout returns the deadline of the drain in the DrainBlocked condition, if that drain is over and nothing shows
// that it ended in time. Otherwise it returns the zero time. now must be the real time.
func UnseenTimeout(o shutdown.Owner, machines []*clusterv1.Machine, timeout time.Duration, now time.Time) (at time.Time, message string) {
	blocked := conditions.Get(o, v1alpha1.DrainBlockedCondition)
	canTimeOut := blocked != nil && timeout > time.Second
	if !canTimeOut || shutdown.ResumedAt(o, now).After(blocked.LastTransitionTime.Time) {
		return time.Time{}, ""
	}

	deadline := blocked.LastTransitionTime.Add(timeout)
	showsNoTimeout := func(m *clusterv1.Machine) bool { // The wait for volumes has no start while the drain continues.
		return describesDrainOf(blocked, m) && m.Status.Deletion.WaitForNodeVolumeDetachStartTime.Time.Before(deadline)
	}

	if now.Before(deadline) || slices.ContainsFunc(machines, showsNoTimeout) {
		return time.Time{}, ""
	}
	return deadline, "The drain was blocked when the manager last saw it, and its timeout has expired, so Pods may have stopped with their host. " + blocked.Message
}
