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
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Inputs reads a ScheduledMachine with its Cluster, SharedSchedules and ScheduleOverrides. The result is empty if
// the ScheduledMachine does not exist.
func (r Reader) Inputs(ctx context.Context, key client.ObjectKey) (inputs.Objects, error) {
	sm, err := object.Find[v1alpha1.ScheduledMachine](ctx, r.management, key)
	if sm == nil {
		// err is nil if the ScheduledMachine does not exist.
		return inputs.Objects{}, wrapReadError("ScheduledMachine "+key.Name, err)
	}
	objects, err := inputs.Read(ctx, r.management, sm)
	return objects, wrapInputsError("ScheduledMachine "+key.Name, err)
}

// wrapInputsError adds context to an error from reading the objects that a schedule depends on. It returns nil if
// err is nil.
func wrapInputsError(subject string, err error) error {
	if meta.IsNoMatchError(err) && !isClusterAPIMissing(err) {
		return fmt.Errorf("the installed provider version does not support overrides: upgrade it with `clusterctl upgrade apply`: %w", err)
	}
	return wrapReadError("the objects related to "+subject, err)
}

// SharedInputs reads a SharedSchedule, the SharedSchedules that it references, and its ScheduleOverride.
// It does not read SharedSchedules that the caller already passes in the "known" map, for example from a
// file.
func (r Reader) SharedInputs(ctx context.Context, key client.ObjectKey, known schedule.Shared) (inputs.SharedObjects, error) {
	err := inputs.ReadShared(ctx, r.management, v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: key.Name}}, key.Namespace, known)
	objects := inputs.SharedObjects{SharedSchedule: known[key], Others: known}
	if err == nil && objects.SharedSchedule == nil {
		return objects, NotFound("SharedSchedule", key)
	}
	if objects.SharedSchedule != nil && !isConnectionError(err) {
		override, overrideErr := inputs.ReadOverride(ctx, r.management, objects.SharedSchedule)
		objects.Override = override
		err = cmp.Or(err, overrideErr)
	}
	return objects, wrapInputsError("SharedSchedule "+key.Name, err)
}

// Overridden returns the ScheduleOverrides of a ScheduledMachine and of the SharedSchedule that it references.
// Each is nil if it does not exist, or if the installed provider version has no ScheduleOverride CRD.
func (r Reader) Overridden(ctx context.Context, sm *v1alpha1.ScheduledMachine, known schedule.Shared) (own, shared *v1alpha1.ScheduleOverride, err error) {
	own, shared, err = r.readOverrides(ctx, sm, known)
	if meta.IsNoMatchError(err) {
		return nil, nil, nil
	}
	return own, shared, err
}

// OverrideOf returns the ScheduleOverride of target, or nil if it has none.
func (r Reader) OverrideOf(ctx context.Context, target client.Object) (*v1alpha1.ScheduleOverride, error) {
	override, err := inputs.ReadOverride(ctx, r.management, target)
	return override, wrapInputsError(target.GetName(), err)
}

// readOverrides reads the ScheduleOverrides of target and of the SharedSchedule that it references. If the user may
// read only one of them, it returns that one and an error.
func (r Reader) readOverrides(ctx context.Context, target client.Object, known schedule.Shared) (own, shared *v1alpha1.ScheduleOverride, err error) {
	if own, err = inputs.ReadOverride(ctx, r.management, target); isConnectionError(err) {
		return nil, nil, err
	}
	shared, sharedErr := inputs.ReadSharedOverride(ctx, r.management, target, known)
	return own, shared, cmp.Or(err, sharedErr)
}

// PoolInputs reads the SharedSchedules and ScheduleOverrides of a ScheduledPool, except for the SharedSchedules in the
// "known" map. After an error, the result holds the objects that could be read.
func (r Reader) PoolInputs(ctx context.Context, sp *v1alpha1.ScheduledPool, known schedule.Shared) (inputs.PoolObjects, error) {
	objects := inputs.PoolObjects{ScheduledPool: sp, Shared: known}
	var overridesErr error
	err := inputs.ReadShared(ctx, r.management, sp.Spec.Schedule, sp.Namespace, known)
	if !isConnectionError(err) {
		objects.Override, objects.SharedOverride, overridesErr = r.readOverrides(ctx, sp, known)
	}
	return objects, wrapInputsError("ScheduledPool "+sp.Name, cmp.Or(err, overridesErr))
}

// DryRun returns a Reader whose writes the API server checks but does not store.
func (r Reader) DryRun() Reader {
	r.management = client.NewDryRunClient(r.management)
	r.direct = client.NewDryRunClient(r.direct)
	r.dryRun = true
	return r
}

// UserName returns the name by which the API server knows the current user.
func (r Reader) UserName(ctx context.Context) (string, error) {
	return r.userName.Get(struct{}{}, func() (string, error) {
		review := &authenticationv1.SelfSubjectReview{}
		err := r.direct.Create(ctx, review)
		return review.Status.UserInfo.Username, wrapReadError("your user name (SelfSubjectReview)", err)
	})
}

// NewOverride returns a ScheduleOverride for target with the current user in spec.by, without storing it.
func (r Reader) NewOverride(ctx context.Context, target client.Object, spec v1alpha1.ScheduleOverrideSpec) (*v1alpha1.ScheduleOverride, error) {
	user, err := r.UserName(ctx)
	if err != nil {
		return nil, err
	}
	override := newOverrideFor(target)
	override.Spec = spec
	override.Spec.By = user
	return override, nil
}

// ReplaceOverride writes the ScheduleOverride of target, with the current user in spec.by. seen is the override that
// the caller has read, or nil if there was none. If that is outdated, the error is a conflict, or reports that the
// object exists or does not exist. An override with the state Reclaimed is never replaced.
func (r Reader) ReplaceOverride(ctx context.Context, target client.Object, seen *v1alpha1.ScheduleOverride, spec v1alpha1.ScheduleOverrideSpec) (*v1alpha1.ScheduleOverride, error) {
	desired, err := r.NewOverride(ctx, target, spec)
	if err != nil {
		return nil, err
	}

	override := seen.DeepCopy()
	if seen == nil {
		override, err = r.unusedOverride(ctx, target)
		if err != nil {
			return nil, err
		}
	}
	if schedule.Reclaimed(override, time.Now()) {
		return nil, errors.New("the host was just reclaimed: run `kubectl 5spot explain` for details")
	}

	_, isMachine := target.(*v1alpha1.ScheduledMachine)
	isRepeated := override.Spec.State == spec.State && override.Spec.Until.Equal(&spec.Until)
	if isRepeated && !isMachine {
		metav1.SetMetaDataAnnotation(&override.ObjectMeta, sizing.RequestedAnnotation, time.Now().UTC().Format(time.RFC3339))
	}

	override.Spec = desired.Spec
	if err := controllerutil.SetOwnerReference(target, override, r.management.Scheme()); err != nil {
		return nil, err
	}

	var validation client.FieldValidation
	if spec.NodeDrainTimeout != "" { // An older CRD would drop the field, and store a plain stop.
		validation = metav1.FieldValidationStrict
	}
	if override.ResourceVersion == "" {
		err = r.management.Create(ctx, override, validation)
	} else {
		err = r.management.Update(ctx, override, validation)
	}
	if err != nil && strings.Contains(err.Error(), `unknown field "spec.nodeDrainTimeout"`) {
		return nil, fmt.Errorf("the installed provider version does not support --drain-timeout, so nothing was changed: upgrade it with `clusterctl upgrade apply`: %w", err)
	}
	return override, r.wrapWriteError("ScheduleOverride", desired, err)
}

// unusedOverride returns the object to write for a target without an override: the override that a deleted target of
// the same name has left behind, or else a new one.
func (r Reader) unusedOverride(ctx context.Context, target client.Object) (*v1alpha1.ScheduleOverride, error) {
	stored := newOverrideFor(target)
	if err := r.management.Get(ctx, client.ObjectKeyFromObject(stored), stored); client.IgnoreNotFound(err) != nil {
		return nil, wrapReadError("ScheduleOverride "+stored.Name, err)
	}
	if inputs.IsLeftOver(stored, target) {
		return stored, nil
	}
	return newOverrideFor(target), nil
}

// RemoveOverride deletes a ScheduleOverride that the caller has read. It fails if the spec has changed since then,
// for example because the manager has recorded a reclaim.
func (r Reader) RemoveOverride(ctx context.Context, seen *v1alpha1.ScheduleOverride) error {
	current := seen.DeepCopy()
	return client.IgnoreNotFound(retry.OnConflict(retry.DefaultBackoff, func() error {
		err := r.direct.Delete(ctx, current, client.Preconditions{ResourceVersion: &current.ResourceVersion})
		if !apierrors.IsConflict(err) {
			return r.wrapWriteError("ScheduleOverride", current, err)
		}

		current = &v1alpha1.ScheduleOverride{}
		if err := r.direct.Get(ctx, client.ObjectKeyFromObject(seen), current); err != nil {
			return wrapReadError("ScheduleOverride "+seen.Name, err)
		}
		if !equality.Semantic.DeepEqual(current.Spec, seen.Spec) {
			return fmt.Errorf("the override was not removed, because %s just set it to %s: run `kubectl 5spot explain` for details", current.Spec.By, current.Spec.State)
		}
		return err
	}))
}

func newOverrideFor(target client.Object) *v1alpha1.ScheduleOverride {
	key := inputs.OverrideKey(target)
	return &v1alpha1.ScheduleOverride{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
}
