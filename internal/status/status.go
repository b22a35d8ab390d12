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

// Package status is how controllers tell. Each writes what it has to say of an object in one request,
// and sends Events of what is new in it once the API server has it. The conditions of all our kinds mean
// what tools that wait for them take them for.
package status

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Object is what has conditions.
type Object interface {
	client.Object
	conditions.Setter
}

// object is a pointer to a type whose values can be copied.
type object[S any] interface {
	*S
	Object
}

// OwnedFields is what one controller says in the status of an object.
type OwnedFields[T Object] struct {
	// Conditions are the types of its conditions; nil: Copy copies them all.
	Conditions []string
	// Copy copies its fields; nil: it has none.
	Copy func(from, to T)
	// Events tells what a person should hear of; nil: there is nothing.
	Events func(before, now T, tell EmitFunc)
}

// EmitFunc sends an Event, and logs a warning, unless one of the controller's conditions said the same before.
type EmitFunc func(eventType, reason, message string)

// Writer is what a controller writes with.
type Writer struct {
	Client client.Client
	// Live reads the object from the API server after a conflict, so that the write is retried at once.
	// Leave it nil if every change to the object triggers another reconcile.
	Live client.Reader
	// Cache avoids conflicts with the manager's own recent writes. It is optional.
	Cache *WriteCache
	// Recorder takes the Events.
	Recorder record.EventRecorder
}

// attempts bounds how often a write is tried that others come before.
const attempts = 5

// Write writes a controller's part of the status of now, which was read as before, and makes now what
// the API server answers. Where nothing changed it asks nothing. The list of conditions travels whole, so
// that a write never goes ahead of one that it has not seen: after a conflict that part is put into the
// object as it is then. So of several that find out the same, one tells.
func Write[S any, T object[S]](ctx context.Context, w Writer, p OwnedFields[T], before, now T) error {
	read := before
	for try := 1; ; try++ {
		next := before.DeepCopyObject().(T)
		p.put(read, now, next)
		if equality.Semantic.DeepEqual(before, next) {
			return nil
		}
		if newer, found := newerVersion(w.Cache, before); found {
			before = newer
		} else {
			err := w.Client.Status().Patch(ctx, next, locked(before))
			switch {
			case err == nil:
				*now = *next
				w.Cache.store(now)
				p.tell(ctx, w.Recorder, before, now)
				return nil
			case IsStaleWrite(err) && (w.Live == nil || apierrors.IsNotFound(err)):
				return nil
			case !IsStaleWrite(err), try >= attempts:
				return fmt.Errorf("writing the status: %w", err)
			}
			before = new(S)
			if err := w.Live.Get(ctx, client.ObjectKeyFromObject(now), before); client.IgnoreNotFound(err) != nil {
				return fmt.Errorf("reading the status: %w", err)
			}
		}
		if before.GetUID() != now.GetUID() || observedGeneration(now) != nil && before.GetGeneration() != now.GetGeneration() {
			return nil // It was judged by a spec that is no more; the edit brings the next reconcile.
		}
	}
}

// put puts into an object what was said since it was read. A condition of which nothing was said stays as it is
// there: set again, it would speak of the present spec, by which nobody judged.
func (p OwnedFields[T]) put(read, from, to T) {
	if p.Copy != nil {
		p.Copy(from, to)
	}
	for _, t := range p.Conditions {
		switch c := conditions.Get(from, t); {
		case equality.Semantic.DeepEqual(c, conditions.Get(read, t)):
		case c == nil:
			conditions.Delete(to, t)
		default:
			conditions.Set(to, *c)
		}
	}
}

func (p OwnedFields[T]) tell(ctx context.Context, recorder record.EventRecorder, before, now T) {
	if p.Events == nil {
		return
	}
	p.Events(before, now, func(eventType, reason, message string) {
		if slices.ContainsFunc(before.GetConditions(), func(c metav1.Condition) bool {
			return c.Message == message && (p.Conditions == nil || slices.Contains(p.Conditions, c.Type))
		}) {
			return
		}
		if eventType == corev1.EventTypeWarning {
			ctrl.LoggerFrom(ctx).Info("Warning: "+message, "reason", reason)
		}
		recorder.Event(now, eventType, reason, message)
	})
}

// Metadata writes what change makes of an object's metadata, before any status that rests on it, and
// makes the object what the API server answers. Where somebody else was quicker nothing is written.
func Metadata[S any, T object[S]](ctx context.Context, c client.Client, o T, change func(T)) (written bool, err error) {
	changed := o.DeepCopyObject().(T)
	change(changed)
	err = c.Patch(ctx, changed, locked(o))
	switch {
	case IsStaleWrite(err):
		return false, nil
	case err != nil:
		return false, err
	}
	*o = *changed
	return true, nil
}

// locked is a patch that the API server refuses where there is more than is known of an object.
func locked(before client.Object) client.Patch {
	return client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
}

// IsStaleWrite tells whether a write failed since somebody else was quicker. Theirs is an event, which
// brings the next reconcile.
func IsStaleWrite(err error) bool {
	return apierrors.IsConflict(err) || apierrors.IsNotFound(err) || apierrors.IsAlreadyExists(err)
}
