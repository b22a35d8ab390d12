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

package index

import (
	"context"
	"strings"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
)

// ScheduleUsers returns the objects that a change to a SharedSchedule or to its ScheduleOverride affects. They
// use the SharedSchedule either directly or through another one that imports its exceptions. emptyList selects
// their kind. The objects are shared with the cache and must not be modified.
func ScheduleUsers(ctx context.Context, c client.Reader, changed client.Object, emptyList client.ObjectList) []client.Object {
	key := client.ObjectKeyFromObject(changed)
	if _, isOverride := changed.(*v1alpha1.ScheduleOverride); isOverride {
		var shared bool
		if key.Name, shared = strings.CutSuffix(key.Name, v1alpha1.SharedScheduleOverrideSuffix); !shared {
			return nil
		}
	}

	users := referringTo(ctx, c, key, emptyList)
	for _, importer := range referringTo(ctx, c, key, &v1alpha1.SharedScheduleList{}) {
		users = append(users, referringTo(ctx, c, client.ObjectKeyFromObject(importer), emptyList)...)
	}
	return users
}

// referringTo returns the objects that refer directly to a SharedSchedule. It only logs errors. They are
// unexpected, because the cache is indexed and synced before a controller starts.
func referringTo(ctx context.Context, c client.Reader, shared client.ObjectKey, emptyList client.ObjectList) []client.Object {
	list := emptyList.DeepCopyObject().(client.ObjectList)
	err := TakingFrom(ctx, c, shared, list)
	if availability.Ignore(err) != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the users of a SharedSchedule")
	}
	return object.ItemsOf(list)
}

// ScheduledPoolsUsing maps a SharedSchedule or a ScheduleOverride to the ScheduledPools that it affects.
func ScheduledPoolsUsing(c client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		requests := overrides.MapToTarget(v1alpha1.ScheduledPoolOverrideSuffix)(ctx, o)
		users := ScheduleUsers(ctx, c, o, &v1alpha1.ScheduledPoolList{})
		return append(requests, object.Requests(users)...)
	}
}
