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

package scaledown

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// MachineChanged accepts the events of Machines on which a shutdown depends. It ignores most updates of a terminating
// Machine, because each reconcile reads all Machines of the pool. Only the drain and the wait for volumes have deadlines.
// The pool's status reports when a Machine is gone.
func MachineChanged() predicate.Predicate {
	return predicate.Funcs{
		CreateFunc: func(e event.CreateEvent) bool { return isShuttingDown(e.Object) },
		DeleteFunc: func(event.DeleteEvent) bool { return false },
		UpdateFunc: func(e event.UpdateEvent) bool {
			before := e.ObjectOld.(*clusterv1.Machine)
			after := e.ObjectNew.(*clusterv1.Machine)
			wait, _ := handover.WaitOf(shutdown.Policy{}, after, time.Time{})
			nodeLookupEnded := capi.IsNodeUnknown(before) && !capi.IsNodeUnknown(after)
			state := shutdown.PoolRecordOf(after)
			awaitsJudgment := capi.IsDrainBlocked(before) || state.TimedOut != "" || state.Stage == shutdown.Draining
			hasDeadline := isShuttingDown(after) && wait != handover.Other
			markChanged := metav1.HasAnnotation(before.ObjectMeta, clusterv1.DeleteMachineAnnotation) != metav1.HasAnnotation(after.ObjectMeta, clusterv1.DeleteMachineAnnotation)
			return markChanged || nodeLookupEnded || awaitsJudgment || hasDeadline
		},
	}
}

func isShuttingDown(machine client.Object) bool {
	return !machine.GetDeletionTimestamp().IsZero() || metav1.HasAnnotation(machine.(*clusterv1.Machine).ObjectMeta, shutdown.PoolAnnotation)
}
