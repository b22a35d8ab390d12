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

package live

import (
	"context"
	"fmt"

	authenticationv1 "k8s.io/api/authentication/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Inputs reads a ScheduledMachine with its Cluster, SharedSchedules and ScheduleOverrides. The result is empty if
// the ScheduledMachine does not exist.
func (r Reader) Inputs(ctx context.Context, key client.ObjectKey) (inputs.Objects, error) {
	sm := &v1alpha1.ScheduledMachine{}
	err := r.management.Get(ctx, key, sm)
	if apierrors.IsNotFound(err) {
		return inputs.Objects{}, nil
	}
	if err != nil {
		return inputs.Objects{}, wrapReadError("ScheduledMachine "+key.Name, err)
	}
	objects, err := inputs.Read(ctx, r.management, sm)
	return objects, wrapInputsError("ScheduledMachine "+key.Name, err)
}

// wrapInputsError adds context to an error from reading the objects that a schedule depends on. It returns nil if
// err is nil.
func wrapInputsError(subject string, err error) error {
	switch {
	case err == nil:
		return nil
	case meta.IsNoMatchError(err):
		return fmt.Errorf("the installed provider version does not support overrides: upgrade it with `clusterctl upgrade apply`: %w", err)
	default:
		return wrapReadError("the objects related to "+subject, err)
	}
}

// SharedInputs reads a SharedSchedule, the SharedSchedules that it references, and its ScheduleOverride.
// It does not read SharedSchedules that the caller already passes in the "known" map, for example from a
// file.
func (r Reader) SharedInputs(ctx context.Context, key client.ObjectKey, known schedule.Shared) (inputs.SharedObjects, error) {
	err := inputs.ReadShared(ctx, r.management, v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: key.Name}}, key.Namespace, known)
	objects := inputs.SharedObjects{SharedSchedule: known[key], Others: known}
	if err == nil && objects.SharedSchedule == nil {
		return objects, fmt.Errorf("there is no SharedSchedule %s in namespace %s: list them with `kubectl get sharedschedules --all-namespaces`, or select another namespace with -n", key.Name, key.Namespace)
	}
	if err == nil {
		objects.Override, err = inputs.ReadOverride(ctx, r.management, objects.SharedSchedule)
	}
	return objects, wrapInputsError("SharedSchedule "+key.Name, err)
}

// Overridden returns the ScheduleOverrides of a ScheduledMachine and of the SharedSchedule that it references.
// Each is nil if it does not exist, or if the installed provider version has no ScheduleOverride CRD.
func (r Reader) Overridden(ctx context.Context, sm *v1alpha1.ScheduledMachine, known schedule.Shared) (own, shared *v1alpha1.ScheduleOverride, err error) {
	if own, err = inputs.ReadOverride(ctx, r.management, sm); err == nil {
		shared, err = inputs.ReadSharedOverride(ctx, r.management, sm, known)
	}
	if meta.IsNoMatchError(err) {
		return nil, nil, nil
	}
	return own, shared, err
}

// Override creates or replaces the ScheduleOverride of target. It records the current user in spec.by.
func (r Reader) Override(ctx context.Context, target client.Object, spec v1alpha1.ScheduleOverrideSpec) (override *v1alpha1.ScheduleOverride, err error) {
	review := &authenticationv1.SelfSubjectReview{}
	if err := r.management.Create(ctx, review); err != nil {
		return nil, wrapReadError("your user name (SelfSubjectReview)", err)
	}
	spec.By = review.Status.UserInfo.Username
	err = retry.OnError(retry.DefaultBackoff, status.IsStaleWrite, func() error {
		override = newOverrideFor(target)
		_, err := controllerutil.CreateOrUpdate(ctx, r.management, override, func() error {
			override.Spec = spec
			return controllerutil.SetOwnerReference(target, override, r.management.Scheme())
		})
		return err
	})
	return override, err
}

// Resume deletes the ScheduleOverride of target, if it exists.
func (r Reader) Resume(ctx context.Context, target client.Object) error {
	return client.IgnoreNotFound(r.management.Delete(ctx, newOverrideFor(target)))
}

func newOverrideFor(target client.Object) *v1alpha1.ScheduleOverride {
	key := inputs.OverrideKey(target)
	return &v1alpha1.ScheduleOverride{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
}
