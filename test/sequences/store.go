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

package sequences

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlevent "sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// store is the model's API server. It implements only the requests that the pool controllers and User send.
// controller-runtime's fake client encodes every object as JSON, which is too slow for thousands of sequences.
//
// Stored objects are replaced and never modified, so lists can share them.
type store struct {
	client.Client
	objects []client.Object
	// version counts the writes.
	version int
	// scalerDue is true after a write that would trigger the scaling controller.
	scalerDue bool
	// failNext makes the next patch fail. If stale is set, the next read of the pool returns it. previous is the pool
	// before the last change of its annotations.
	failNext        bool
	stale, previous client.Object
	// rejectsScaleDown makes each write fail that lowers the replicas.
	rejectsScaleDown bool
	// policyMissing simulates a missing takeOver admission policy, so the manager's dry run comes back unchanged.
	policyMissing bool
}

var (
	errInjected = errors.New("the API server is unavailable")
	errRejected = errors.New("a webhook rejects the scale-down")
	errNotFound = apierrors.NewNotFound(schema.GroupResource{}, "")
	errConflict = apierrors.NewConflict(schema.GroupResource{}, "", errors.New("the object has been modified"))

	modelScheme = sync.OnceValue(func() *runtime.Scheme {
		scheme := runtime.NewScheme()
		utilruntime.Must(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)))
		return scheme
	})
)

func (*store) Scheme() *runtime.Scheme { return modelScheme() }

// RESTMapper knows every kind of a provider. The only such object that the manager reads is the pool's template.
func (*store) RESTMapper() meta.RESTMapper { return anyKind{} }

type anyKind struct{ meta.RESTMapper }

func (anyKind) RESTMapping(schema.GroupKind, ...string) (*meta.RESTMapping, error) {
	return &meta.RESTMapping{}, nil
}

func (s *store) find(like client.Object, name string) int {
	return slices.IndexFunc(s.objects, func(o client.Object) bool { return reflect.TypeOf(o) == reflect.TypeOf(like) && o.GetName() == name })
}

// all returns the objects of a kind, oldest first.
func all[T client.Object](s *store) (found []T) {
	for _, o := range s.objects {
		if o, ok := o.(T); ok {
			found = append(found, o)
		}
	}
	return found
}

func items[T any](objects []*T) []T {
	values := make([]T, len(objects))
	for i, o := range objects {
		values[i] = *o
	}
	return values
}

func (s *store) pool() *clusterv1.MachineDeployment { return all[*clusterv1.MachineDeployment](s)[0] }

func (s *store) Get(_ context.Context, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
	if template, isTemplate := into.(*unstructured.Unstructured); isTemplate { // Without a capacity, a warning would precede each failure.
		return unstructured.SetNestedStringMap(template.Object, map[string]string{"cpu": "4", "memory": "16Gi"}, "status", "capacity")
	}

	i := s.find(into, key.Name)
	if i < 0 {
		return errNotFound
	}
	var found runtime.Object = s.objects[i]
	if reflect.TypeOf(s.stale) == reflect.TypeOf(into) {
		found, s.stale = s.stale, nil
	}
	if !slices.Contains(options, client.GetOption(client.UnsafeDisableDeepCopy)) {
		found = found.DeepCopyObject()
	}
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(found).Elem())
	return nil
}

func (s *store) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	for _, option := range options {
		if _, wantsControlPlane := option.(client.HasLabels); wantsControlPlane { // Cluster API drains only in a Cluster that has one.
			list.(*clusterv1.MachineList).Items = make([]clusterv1.Machine, 1)
			return nil
		}
		indexKeys, _ := option.(client.MatchingFields)
		for _, key := range indexKeys {
			if !strings.HasSuffix(key, modelName) { // All objects belong to the one pool.
				return nil
			}
		}
	}
	switch list := list.(type) {
	case *clusterv1.MachineList:
		list.Items = items(all[*clusterv1.Machine](s))
	case *clusterv1.MachineSetList: // One MachineSet owns all Machines. Their conditions show which are outdated.
		list.Items = []clusterv1.MachineSet{{ObjectMeta: metav1.ObjectMeta{UID: modelName}}}
	case *clusterv1.MachineDeploymentList:
		list.Items = items(all[*clusterv1.MachineDeployment](s))
	case *v1alpha1.BookingList:
		list.Items = items(all[*v1alpha1.Booking](s))
	case *v1alpha1.ScheduledPoolList:
		list.Items = items(all[*v1alpha1.ScheduledPool](s))
	}
	return nil
}

// put stores an object without copying it. The caller must not modify it afterwards.
func (s *store) put(o client.Object) {
	s.version++
	o.SetResourceVersion(strconv.Itoa(s.version))
	i := s.find(o, o.GetName())
	if i < 0 {
		o.SetUID(types.UID(o.GetResourceVersion()))
		o.SetCreationTimestamp(metav1.Now())
		s.objects = append(s.objects, o)
		s.scalerDue = s.scalerDue || !isMachine(o)
		return
	}
	s.scalerDue = s.scalerDue || wakesScaler(s.objects[i], o)
	if md, ok := o.(*clusterv1.MachineDeployment); ok && !maps.Equal(md.Annotations, s.objects[i].GetAnnotations()) {
		s.previous = s.objects[i]
	}
	s.objects[i] = o
}

func isMachine(o client.Object) bool {
	_, is := o.(*clusterv1.Machine)
	return is
}

func wakesScaler(before, after client.Object) bool {
	switch after := after.(type) {
	case *clusterv1.Machine:
		return scaledown.MachineChanged().Update(ctrlevent.UpdateEvent{ObjectOld: before, ObjectNew: after})
	case *v1alpha1.ScheduledPool:
		resumes := conditions.IsTrue(before.(*v1alpha1.ScheduledPool), v1alpha1.PausedCondition) && !conditions.IsTrue(after, v1alpha1.PausedCondition)
		return resumes || before.GetGeneration() != after.GetGeneration() || !maps.Equal(before.GetAnnotations(), after.GetAnnotations())
	default:
		return true
	}
}

func (s *store) remove(o client.Object) {
	if i := s.find(o, o.GetName()); i >= 0 {
		s.objects, s.version = slices.Delete(s.objects, i, i+1), s.version+1
		s.scalerDue = s.scalerDue || !isMachine(o)
	}
}

func (s *store) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	o.SetGeneration(1)
	s.put(o)
	return nil
}

func (s *store) Update(_ context.Context, o client.Object, _ ...client.UpdateOption) error {
	specOf := func(o client.Object) any { return reflect.ValueOf(o).Elem().FieldByName("Spec").Interface() }
	if !reflect.DeepEqual(specOf(o), specOf(s.objects[s.find(o, o.GetName())])) {
		o.SetGeneration(o.GetGeneration() + 1)
	}
	s.put(o)
	return nil
}

func (s *store) Delete(_ context.Context, o client.Object, _ ...client.DeleteOption) error {
	s.remove(o)
	return nil
}

// Patch stores the whole object, which is equivalent to a patch with an optimistic lock.
func (s *store) Patch(_ context.Context, o client.Object, _ client.Patch, options ...client.PatchOption) error {
	if slices.Contains(options, client.PatchOption(client.DryRunAll)) { // The manager detects the takeOver policy with a dry run.
		if !s.policyMissing {
			o.SetAnnotations(map[string]string{sizing.TakeOverAnnotation: ownership.PolicyAnswer})
		}
		return nil
	}
	if partial, ok := o.(runtime.Unstructured); ok {
		md := s.mergeIntoPool(partial.UnstructuredContent())
		if s.rejectsScaleDown && *md.Spec.Replicas < *s.pool().Spec.Replicas {
			return errRejected
		}
		o = md
	}
	switch i := s.find(o, o.GetName()); {
	case s.failNext:
		s.failNext = false
		return errInjected
	case i < 0:
		return errNotFound
	case s.objects[i].GetResourceVersion() != o.GetResourceVersion():
		return errConflict
	}
	s.put(o.DeepCopyObject().(client.Object))
	return nil
}

// Apply acts like a merge patch, because the model has no managedFields. The controller then removes annotations with a
// separate patch.
func (s *store) Apply(ctx context.Context, o runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
	return s.Patch(ctx, o.(client.Object), client.Merge)
}

func (s *store) mergeIntoPool(content map[string]any) *clusterv1.MachineDeployment {
	md, metadata := s.pool().DeepCopy(), content["metadata"].(map[string]any)
	md.ResourceVersion, *md.Spec.Replicas = metadata["resourceVersion"].(string), int32(content["spec"].(map[string]any)["replicas"].(int64))
	for key, value := range metadata["annotations"].(map[string]any) {
		if text, isSet := value.(string); isSet {
			md.Annotations[key] = text
		} else {
			delete(md.Annotations, key)
		}
	}
	return md
}

func (s *store) Status() client.SubResourceWriter { return statusWriter{store: s} }

type statusWriter struct {
	client.SubResourceWriter
	store *store
}

func (w statusWriter) Patch(ctx context.Context, o client.Object, patch client.Patch, _ ...client.SubResourcePatchOption) error {
	return w.store.Patch(ctx, o, patch)
}
