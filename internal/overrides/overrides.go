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

// Package overrides looks after ScheduleOverrides, each for the controller of what it is of.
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

// Of maps overrides to what they are of, where their names end so.
func Of(suffix string) handler.MapFunc {
	return func(_ context.Context, o client.Object) []reconcile.Request {
		name, its := strings.CutSuffix(o.GetName(), suffix)
		if !its {
			return nil
		}
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: o.GetNamespace(), Name: name}}}
	}
}

// Tend deletes an override that has ended, unless it was changed meanwhile. One that was written by hand is
// made to go with what it is of.
func Tend(ctx context.Context, c client.Client, override *v1alpha1.ScheduleOverride, of client.Object, ended bool) error {
	var err error
	switch owned := slices.ContainsFunc(override.OwnerReferences, func(owner metav1.OwnerReference) bool { return owner.UID == of.GetUID() }); {
	case ended:
		err = c.Delete(ctx, override, client.Preconditions{UID: ptr.To(override.UID), ResourceVersion: ptr.To(override.ResourceVersion)})
		if err == nil {
			ctrl.LoggerFrom(ctx).Info("Deleted the override, which has ended", "ScheduleOverride", override.Name)
		}
	case !owned:
		after := override.DeepCopy()
		err = controllerutil.SetOwnerReference(of, after, c.Scheme())
		if err == nil {
			err = c.Patch(ctx, after, client.MergeFromWithOptions(override, client.MergeFromWithOptimisticLock{}))
		}
	}
	if err != nil && !status.IsStaleWrite(err) {
		return fmt.Errorf("looking after ScheduleOverride %s: %w", override.Name, err)
	}
	return nil
}
