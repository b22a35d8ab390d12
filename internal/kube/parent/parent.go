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

// Package parent ties an object to another one without an owner reference, for kinds that users may keep in Git. Argo CD
// never prunes an object that has an owner, so removing its file would have no effect. See GetManagedLiveObjs in
// https://github.com/argoproj/gitops-engine/blob/b89b0871b414/pkg/cache/cluster.go.
package parent

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Annotation holds the UIDs of an object and of its parent, separated by a slash. The copy that a move or a restore
// creates has another UID, so it is not deleted if it arrives before its parent.
const Annotation = "5spot.finos.org/parent"

// recordedUID returns the UID of the parent, or "" if none was recorded on this very object.
func recordedUID(o metav1.Object) types.UID {
	own, parent, _ := strings.Cut(o.GetAnnotations()[Annotation], "/")
	if types.UID(own) != o.GetUID() {
		return ""
	}
	return types.UID(parent)
}

// Owns reports whether an object has an owner reference to the parent.
func Owns(parent, o metav1.Object) bool {
	return slices.ContainsFunc(o.GetOwnerReferences(), refersTo(parent))
}

func refersTo(parent metav1.Object) func(metav1.OwnerReference) bool {
	return func(owner metav1.OwnerReference) bool { return owner.UID == parent.GetUID() }
}

// IsRecorded reports whether [Record] has nothing to change.
func IsRecorded(o, parent metav1.Object) bool {
	return recordedUID(o) == parent.GetUID() && !Owns(parent, o)
}

// ShouldRecord reports whether [Record] is due. A terminating parent is not recorded, because the object may be meant for
// its successor.
func ShouldRecord(o, parent metav1.Object) bool {
	return parent.GetDeletionTimestamp().IsZero() && !IsRecorded(o, parent)
}

// Record sets the annotation, and removes an owner reference to the parent.
func Record(o, parent metav1.Object) {
	annotations.AddAnnotations(o, map[string]string{Annotation: fmt.Sprintf("%s/%s", o.GetUID(), parent.GetUID())})
	o.SetOwnerReferences(slices.DeleteFunc(o.GetOwnerReferences(), refersTo(parent)))
}

// IsOrphan reports whether the recorded parent of an object is gone. current is the object that now has the parent's
// name, and has no UID if there is none.
func IsOrphan(o, current metav1.Object) bool {
	recorded := recordedUID(o)
	return recorded != "" && recorded != current.GetUID() && !Owns(current, o)
}

// Collector deletes orphans, as the garbage collector does for objects with an owner.
type Collector struct {
	// Client reads through the manager's cache.
	Client client.Client
	// APIReader confirms that a parent is gone, because the cache may not have seen it yet.
	APIReader client.Reader
}

// DeleteIfOrphan deletes an object whose recorded parent is gone, unless the object has changed since it was read. It
// reports whether the object is an orphan. kind is an empty object of the parent's kind.
//
// If the parent is being deleted with --cascade=orphan, the object loses the annotation instead, and so it stays.
func (c Collector) DeleteIfOrphan(ctx context.Context, o, kind client.Object, name string) (bool, error) {
	if recordedUID(o) == "" {
		return false, nil
	}

	for _, reader := range []client.Reader{c.Client, c.APIReader} {
		current := kind.DeepCopyObject().(client.Object)
		err := reader.Get(ctx, client.ObjectKey{Namespace: o.GetNamespace(), Name: name}, current)
		if client.IgnoreNotFound(err) != nil {
			return false, fmt.Errorf("checking whether %s still exists: %w", name, err)
		}
		if recordedUID(o) == current.GetUID() && keepsDependents(current) {
			return false, c.release(ctx, o)
		}
		if !IsOrphan(o, current) {
			return false, nil
		}
	}

	err := c.Client.Delete(ctx, o, client.Preconditions{UID: new(o.GetUID()), ResourceVersion: new(o.GetResourceVersion())})
	if client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) {
		return true, fmt.Errorf("deleting %s after the deletion of %s: %w", o.GetName(), name, err)
	}
	return true, nil
}

func keepsDependents(parent metav1.Object) bool {
	return !parent.GetDeletionTimestamp().IsZero() && slices.Contains(parent.GetFinalizers(), metav1.FinalizerOrphanDependents)
}

func (c Collector) release(ctx context.Context, o client.Object) error {
	patch := fmt.Appendf(nil, `{"metadata": {"annotations": {%q: null}}}`, Annotation)
	err := c.Client.Patch(ctx, o, client.RawPatch(types.MergePatchType, patch))
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("removing the annotation %s from %s: %w", Annotation, o.GetName(), err)
	}
	return nil
}
