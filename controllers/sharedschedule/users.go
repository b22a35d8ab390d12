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

package sharedschedule

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Count the objects that use a SharedSchedule.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines;scheduledpools,verbs=list;watch

// recountDelay batches the status writes of a SharedSchedule while many of its users are created or deleted.
const recountDelay = time.Second

// countUsers returns the number of readable objects that refer directly to a SharedSchedule.
func (r *Reconciler) countUsers(ctx context.Context, shared client.ObjectKey) (users int32, err error) {
	for _, list := range []client.ObjectList{&v1alpha1.ScheduledMachineList{}, &v1alpha1.ScheduledPoolList{}, &v1alpha1.SharedScheduleList{}} {
		if err := index.TakingFrom(ctx, r.Client, shared, list); availability.Ignore(err) != nil {
			return 0, err
		}
		users += int32(meta.LenList(list))
	}
	return users, nil
}

// referencedSchedules maps an object to the SharedSchedules that it uses.
func referencedSchedules(_ context.Context, o client.Object) []reconcile.Request {
	return lists.Map(referencesOf(o), func(key client.ObjectKey) reconcile.Request { return reconcile.Request{NamespacedName: key} })
}

// referencesChanged passes the events in which an object starts or stops using a SharedSchedule.
var referencesChanged = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	return !slices.Equal(referencesOf(e.ObjectOld), referencesOf(e.ObjectNew))
}}

func referencesOf(o client.Object) []client.ObjectKey {
	return schedule.References(inputs.ScheduleOf(o), o.GetNamespace())
}
