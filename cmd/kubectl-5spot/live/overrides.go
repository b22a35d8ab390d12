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

// Inputs reads what decides about a ScheduledMachine, which need not exist itself.
func (r Reader) Inputs(ctx context.Context, key client.ObjectKey) (inputs.Objects, error) {
	sm := &v1alpha1.ScheduledMachine{}
	err := r.management.Get(ctx, key, sm)
	if apierrors.IsNotFound(err) {
		return inputs.Objects{}, nil
	}
	if err != nil {
		return inputs.Objects{}, failed("ScheduledMachine "+key.Name, err)
	}
	of, err := inputs.Read(ctx, r.management, sm)
	return of, undecided("ScheduledMachine "+key.Name, err)
}

// undecided says why it is not known what decides, if it is not.
func undecided(about string, err error) error {
	switch {
	case err == nil:
		return nil
	case meta.IsNoMatchError(err):
		return fmt.Errorf("the provider that is installed there knows no overrides: upgrade it with `clusterctl upgrade apply`: %w", err)
	default:
		return failed("what decides about "+about, err)
	}
}

// SharedInputs reads what decides about all that refer to a SharedSchedule, but for what is known, as from a file.
func (r Reader) SharedInputs(ctx context.Context, key client.ObjectKey, known schedule.Shared) (inputs.SharedObjects, error) {
	err := inputs.ReadShared(ctx, r.management, v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: key.Name}}, key.Namespace, known)
	of := inputs.SharedObjects{SharedSchedule: known[key], Others: known}
	if err == nil && of.SharedSchedule == nil {
		return of, fmt.Errorf("there is no SharedSchedule %s in namespace %s: `kubectl get sharedschedules --all-namespaces` lists them, -n names another namespace", key.Name, key.Namespace)
	}
	if err == nil {
		of.Override, err = inputs.ReadOverride(ctx, r.management, of.SharedSchedule)
	}
	return of, undecided("SharedSchedule "+key.Name, err)
}

// Overridden reads the override of a ScheduledMachine and that of the SharedSchedule that it refers to; nil:
// there is none, as where an earlier release of the provider is installed.
func (r Reader) Overridden(ctx context.Context, sm *v1alpha1.ScheduledMachine, known schedule.Shared) (own, shared *v1alpha1.ScheduleOverride, err error) {
	if own, err = inputs.ReadOverride(ctx, r.management, sm); err == nil {
		shared, err = inputs.ReadSharedOverride(ctx, r.management, sm, known)
	}
	if meta.IsNoMatchError(err) {
		return nil, nil, nil
	}
	return own, shared, err
}

// Override writes an override in the name of whoever asks, in place of the one that there may be.
func (r Reader) Override(ctx context.Context, of client.Object, spec v1alpha1.ScheduleOverrideSpec) (override *v1alpha1.ScheduleOverride, err error) {
	who := &authenticationv1.SelfSubjectReview{}
	if err := r.management.Create(ctx, who); err != nil {
		return nil, failed("who you are", err)
	}
	spec.By = who.Status.UserInfo.Username
	err = retry.OnError(retry.DefaultBackoff, status.IsStaleWrite, func() error {
		override = overrideOf(of)
		_, err := controllerutil.CreateOrUpdate(ctx, r.management, override, func() error {
			override.Spec = spec
			return controllerutil.SetOwnerReference(of, override, r.management.Scheme())
		})
		return err
	})
	return override, err
}

// Resume deletes an override, where there is one.
func (r Reader) Resume(ctx context.Context, of client.Object) error {
	return client.IgnoreNotFound(r.management.Delete(ctx, overrideOf(of)))
}

func overrideOf(of client.Object) *v1alpha1.ScheduleOverride {
	key := inputs.OverrideKey(of)
	return &v1alpha1.ScheduleOverride{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
}
