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

// Package status writes the status and conditions of objects, and emits Events for status changes.
//
// Controllers use it instead of Cluster API's patch.Helper for two reasons. It writes conditions and other
// status fields in one request instead of two. It also emits Events only after that write has succeeded,
// so a retried reconcile does not repeat them.
//
// controller-runtime's cache lags behind writes. Without the [WriteCache], a reconcile that read a stale object
// would repeat a write, get a conflict, and read the object again.
package status

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Object is a Kubernetes object that has conditions.
type Object interface {
	client.Object
	conditions.Setter
}

// emptyLike returns a new object of the same type. T may be an interface, so that one caller can write several kinds.
func emptyLike[T client.Object](o T) T { return reflect.New(reflect.TypeOf(o).Elem()).Interface().(T) }

// assign overwrites an object with another one of the same type.
func assign(to, from Object) { reflect.ValueOf(to).Elem().Set(reflect.ValueOf(from).Elem()) }

// OwnedFields describes the part of an object's status that one controller writes.
type OwnedFields[T Object] struct {
	// Conditions lists the condition types that the controller owns. If it is nil, Copy must copy all
	// conditions.
	Conditions []string
	// Copy copies the status fields that the controller owns. It may be nil.
	Copy func(from, to T)
	// Preserve runs after Copy if the object has changed since it was read. It restores the fields that only the stored
	// status remembers, because no later reconcile could compute them again. It may be nil.
	Preserve func(read, stored, merged T)
	// Events emits the Events for a status change, after the change was written. It may be nil.
	Events func(before, updated T, emit EmitFunc)
}

// EmitFunc emits an Event. It does nothing if one of the controller's conditions already had the same message.
type EmitFunc func(eventType, reason, message string)

// Writer holds the clients that [Write] uses.
type Writer struct {
	Client client.Client
	// Live reads the object from the API server after a conflict, so that the write is retried at once.
	// Leave it nil if every change to the object triggers another reconcile.
	Live client.Reader
	// Cache avoids conflicts with the manager's own recent writes. It is optional.
	Cache *WriteCache
	// Recorder records the Events.
	Recorder record.EventRecorder
}

// maxAttempts limits how often a status write is tried when it conflicts with other writes.
const maxAttempts = 5

// Write patches the owned status fields that differ between before and updated, and stores the API
// server's response in updated. It also updates the verdict. It sends no request if nothing changed.
//
// A merge patch replaces the whole list of conditions, so the patch uses an optimistic lock. After a
// conflict, the owned fields are merged into the current object. If several writers make the same change,
// only the first one emits Events.
func Write[T Object](ctx context.Context, w Writer, owned OwnedFields[T], before, updated T) error {
	read := before
	for attempt := 1; ; attempt++ {
		next := before.DeepCopyObject().(T)
		owned.mergeInto(read, updated, next)
		if attempt > 1 && owned.Preserve != nil {
			owned.Preserve(read, before, next)
		}
		Publish(next, time.Now())
		if !Differs(before, next) {
			return nil
		}
		if attempt == 1 {
			defer w.Cache.lock(before)()
		}
		if newer, found := newerVersion(w.Cache, before); found {
			before = newer
		} else {
			err := w.Client.Status().Patch(ctx, next, statusPatch{before})
			switch {
			case err == nil:
				assign(updated, next)
				w.Cache.store(updated)
				owned.emitEvents(w.Recorder, before, updated)
				return nil
			case IsStaleWrite(err) && (w.Live == nil || apierrors.IsNotFound(err)):
				return nil
			case !IsStaleWrite(err) || attempt >= maxAttempts:
				return fmt.Errorf("writing the status: %w", err)
			}
			before = emptyLike(before)
			if err := w.Live.Get(ctx, client.ObjectKeyFromObject(updated), before); client.IgnoreNotFound(err) != nil {
				return fmt.Errorf("reading the status: %w", err)
			}
		}
		if before.GetUID() != updated.GetUID() || (observedGeneration(updated) != nil && before.GetGeneration() != updated.GetGeneration()) {
			return nil // The status describes an outdated spec. The spec change triggers another reconcile.
		}
	}
}

// mergeInto copies the owned fields to another version of the object. It skips conditions that have not
// changed since the object was read, because setting a condition also updates its observedGeneration.
func (owned OwnedFields[T]) mergeInto(read, from, to T) {
	if owned.Copy != nil {
		owned.Copy(from, to)
	}
	for _, t := range owned.Conditions {
		old := conditions.Get(read, t)
		switch c := conditions.Get(from, t); {
		case c == nil && old == nil:
		case c != nil && old != nil && isSameCondition(*c, *old):
		case c == nil:
			conditions.Delete(to, t)
		default:
			conditions.Set(to, *c)
		}
	}
}

// Merged returns the value of a remembered field for [OwnedFields.Preserve]. As with conditions, a write replaces the
// stored value only if its reconcile has changed the value that it read.
func Merged[V any](read, stored, updated V) V {
	if equality.Semantic.DeepEqual(read, updated) {
		return stored
	}
	return updated
}

func (owned OwnedFields[T]) emitEvents(recorder record.EventRecorder, before, updated T) {
	if owned.Events == nil {
		return
	}
	if stallsForPool(updated) && !stallsForPool(before) {
		recorder.Event(updated, corev1.EventTypeWarning, v1alpha1.PoolNotFoundReason, conditions.GetMessage(updated, v1alpha1.StalledCondition))
	}

	emitted := map[string]bool{} // Two conditions can report the same problem.
	owned.Events(before, updated, func(eventType, reason, message string) {
		if reason == v1alpha1.PoolNotFoundReason { // This Warning waits for Stalled.
			return
		}
		if emitted[reason+message] || slices.ContainsFunc(before.GetConditions(), func(c metav1.Condition) bool {
			return c.Message == message && (owned.Conditions == nil || slices.Contains(owned.Conditions, c.Type))
		}) {
			return
		}
		emitted[reason+message] = true
		recorder.Event(updated, eventType, reason, message)
	})
}

// Metadata applies change to the object's metadata, patches the object, and stores the API server's
// response in o. Call it before writing a status that depends on the change. If the object was modified or
// deleted in the meantime, it returns false and no error.
func Metadata[T Object](ctx context.Context, c client.Client, o T, change func(T)) (written bool, err error) {
	changed := o.DeepCopyObject().(T)
	change(changed)
	err = c.Patch(ctx, changed, optimisticPatch(o))
	switch {
	case IsStaleWrite(err):
		return false, nil
	case err != nil:
		return false, err
	}

	assign(o, changed)
	return true, nil
}

// optimisticPatch returns a merge patch that fails with a conflict if the object has changed since it was
// read.
func optimisticPatch(before client.Object) client.Patch {
	return client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
}

// statusPatch is an optimisticPatch that compares only the statuses, which are a small part of the objects. It names only
// the changed fields, so the API server keeps those of a later release.
type statusPatch struct {
	before client.Object
}

func (statusPatch) Type() types.PatchType { return types.MergePatchType }

func (p statusPatch) Data(updated client.Object) ([]byte, error) {
	return optimisticPatch(onlyStatus(p.before)).Data(onlyStatus(updated))
}

// onlyStatus returns an object that has only the resourceVersion and the status of o. Both objects share the memory of
// the status.
func onlyStatus(o client.Object) client.Object {
	reduced := emptyLike(o)
	reduced.SetResourceVersion(o.GetResourceVersion())
	reflect.ValueOf(statusOf(reduced)).Elem().Set(reflect.ValueOf(statusOf(o)).Elem())
	return reduced
}

// IsStaleWrite reports whether a write failed because the object was modified, deleted or created in the
// meantime. The caller need not retry, because that change triggers another reconcile.
func IsStaleWrite(err error) bool {
	return apierrors.IsConflict(err) || apierrors.IsNotFound(err) || apierrors.IsAlreadyExists(err)
}
