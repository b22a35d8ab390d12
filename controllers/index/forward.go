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

// Package index exports the field indexes of the manager's cache, and the event mappings and predicates that
// several controllers share.
//
// Deprecated: Call controllers.Setup, which adds the indexes. This package is kept only for existing programs.
package index

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
)

// Add registers the indexes with the manager's cache. Call it once, before setting up any controller.
func Add(ctx context.Context, mgr ctrl.Manager) error { return index.Add(ctx, mgr) }

// Ours reports whether an object matches the manager's watch filter.
func Ours(o metav1.Object, filter string) bool { return index.Ours(o, filter) }

// ScheduledMachinesOf maps a Cluster to its ScheduledMachines.
func ScheduledMachinesOf(c client.Reader) handler.MapFunc { return index.ScheduledMachinesOf(c) }

// ScheduledPoolsUsing maps a SharedSchedule or a ScheduleOverride to the ScheduledPools that it affects.
func ScheduledPoolsUsing(c client.Reader) handler.MapFunc { return index.ScheduledPoolsUsing(c) }

// TakingFrom lists the objects whose schedule refers to the given SharedSchedule. The items are shared with
// the cache and must not be modified.
func TakingFrom(ctx context.Context, c client.Reader, shared client.ObjectKey, list client.ObjectList) error {
	return index.TakingFrom(ctx, c, shared, list)
}

// ScheduleUsers returns the objects that a change to a SharedSchedule or to its ScheduleOverride affects.
// emptyList selects their kind. The objects are shared with the cache and must not be modified.
func ScheduleUsers(ctx context.Context, c client.Reader, changed client.Object, emptyList client.ObjectList) []client.Object {
	return index.ScheduleUsers(ctx, c, changed, emptyList)
}

// ClusterLifecycle returns a predicate that accepts a Cluster event only if the Cluster was created, paused,
// unpaused, marked for deletion or deleted.
func ClusterLifecycle() predicate.Predicate { return index.ClusterLifecycle() }
