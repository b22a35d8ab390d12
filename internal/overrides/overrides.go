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

// Package overrides manages the lifecycle of ScheduleOverrides for the controllers of their targets.
package overrides

import (
	"context"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// MapToTarget returns a function that maps a ScheduleOverride to a reconcile request for its target. An override is named
// after its target plus a suffix for the target's kind. Overrides without the given suffix are ignored.
func MapToTarget(suffix string) handler.MapFunc {
	return func(_ context.Context, o client.Object) []reconcile.Request {
		name, matches := strings.CutSuffix(o.GetName(), suffix)
		if !matches {
			return nil
		}
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: o.GetNamespace(), Name: name}}}
	}
}

// Reconcile deletes an expired ScheduleOverride, unless it has changed since it was read. If an unexpired override has
// no owner reference to its target, for example because a user created it from a manifest, Reconcile adds one so that
// the override is deleted with the target.
func Reconcile(ctx context.Context, c client.Client, override *v1alpha1.ScheduleOverride, target client.Object, ended bool) error {
	var err error
	switch owned := slices.ContainsFunc(override.OwnerReferences, func(owner metav1.OwnerReference) bool { return owner.UID == target.GetUID() }); {
	case ended:
		err = c.Delete(ctx, override, client.Preconditions{UID: ptr.To(override.UID), ResourceVersion: ptr.To(override.ResourceVersion)})
		if err == nil {
			ctrl.LoggerFrom(ctx).Info("Deleted expired ScheduleOverride", "ScheduleOverride", override.Name)
		}
	case !owned:
		updated := override.DeepCopy()
		err = controllerutil.SetOwnerReference(target, updated, c.Scheme())
		if err == nil {
			err = c.Patch(ctx, updated, client.MergeFromWithOptions(override, client.MergeFromWithOptimisticLock{}))
		}
	}
	if err != nil && !status.IsStaleWrite(err) {
		return fmt.Errorf("reconciling ScheduleOverride %s: %w", override.Name, err)
	}
	return nil
}
