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

package scheduledmachine_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"reflect"
	"strconv"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// server is an in-memory API server that holds one object of each kind, and two Bookings. controller-runtime's fake
// client encodes every object that it returns, which is too slow for thousands of sequences.
type server struct {
	client.Client // This client only provides the scheme and the RESTMapper.
	objects       map[string]client.Object
	version       int
	// admit can reject a request of the manager. It is not called for Get.
	admit func(verb, kind string) error
}

var providerKinds = []schema.GroupVersionKind{
	{Group: "bootstrap.cluster.x-k8s.io", Version: "v1beta2", Kind: "HostConfig"},
	{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "HostMachine"},
}

var discovery = func() client.Client {
	scheme := runtime.NewScheme()
	utilruntime.Must(errors.Join(corev1.AddToScheme(scheme), clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)))
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{providerKinds[0].GroupVersion(), providerKinds[1].GroupVersion()})
	for _, kind := range providerKinds {
		mapper.Add(kind, meta.RESTScopeNamespace)
	}
	return fake.NewClientBuilder().WithScheme(scheme).WithRESTMapper(mapper).Build()
}()

func newServer(admit func(verb, kind string) error) *server {
	return &server{Client: discovery, objects: map[string]client.Object{}, admit: admit}
}

func kindOf(o runtime.Object) string {
	return cmp.Or(o.GetObjectKind().GroupVersionKind().Kind, reflect.TypeOf(o).Elem().Name())
}

// bookingNames lists the Bookings that a server can hold.
var bookingNames = []string{"first-booking", "second-booking"}

// keyOf returns the key of an object in server.objects, which is the name of a Booking and otherwise the kind.
func keyOf(o client.Object) string {
	if kindOf(o) == "Booking" {
		return o.GetName()
	}
	return kindOf(o)
}

func fieldOf(o client.Object, name string) reflect.Value {
	return reflect.ValueOf(o).Elem().FieldByName(name)
}

func clone(o client.Object) client.Object { return o.DeepCopyObject().(client.Object) }

// get returns the stored object of a kind, or nil. It must not be modified.
func get[T any](s *server) *T {
	o, _ := any(s.objects[reflect.TypeFor[T]().Name()]).(*T)
	return o
}

// edit changes the object of a kind, if it exists, on behalf of a user or of Cluster API.
func edit[T any](s *server, change func(*T)) {
	if stored := s.objects[reflect.TypeFor[T]().Name()]; stored != nil {
		o := clone(stored)
		change(any(o).(*T))
		s.put(o)
	}
}

func (s *server) put(o client.Object) {
	s.version++
	o.SetResourceVersion(strconv.Itoa(s.version))
	if old := s.objects[keyOf(o)]; old == nil {
		o.SetUID(types.UID(o.GetResourceVersion()))
		o.SetCreationTimestamp(metav1.Now().Rfc3339Copy())
		o.SetGeneration(1)
	} else if spec := fieldOf(o, "Spec"); spec.IsValid() && !reflect.DeepEqual(spec.Interface(), fieldOf(old, "Spec").Interface()) {
		o.SetGeneration(old.GetGeneration() + 1)
	}
	s.objects[keyOf(o)] = o
}

func (s *server) remove(kinds ...string) {
	s.version++
	for _, kind := range kinds {
		delete(s.objects, kind)
	}
}

func read(stored client.Object, name string, into client.Object) error {
	if stored == nil || stored.GetName() != name {
		return apierrors.NewNotFound(schema.GroupResource{Resource: kindOf(into)}, name)
	}
	if partial, ok := into.(*metav1.PartialObjectMetadata); ok {
		partial.ObjectMeta = meta.AsPartialObjectMetadata(stored).ObjectMeta
	} else {
		reflect.ValueOf(into).Elem().Set(reflect.ValueOf(clone(stored)).Elem())
	}
	return nil
}

func (s *server) Get(_ context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	if kindOf(o) == "CustomResourceDefinition" {
		o.SetLabels(map[string]string{clusterv1.GroupVersion.String(): "v1beta2"})
		return nil
	}
	return read(s.objects[kindOf(o)], key.Name, o)
}

func (s *server) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	switch list := list.(type) {
	case *v1alpha1.BookingList:
		list.Items = bookingsIn(s.objects)
	case *corev1.NodeList:
		if node := get[corev1.Node](s); node != nil {
			list.Items = []corev1.Node{*node}
		}
	case *clusterv1.MachineList:
		machine := get[clusterv1.Machine](s)
		selector := (&client.ListOptions{}).ApplyOptions(options).LabelSelector
		if machine != nil && (selector == nil || selector.Matches(labels.Set(machine.Labels))) {
			list.Items = []clusterv1.Machine{*machine}
		}
	case *clusterv1.MachineDeploymentList:
		if pool := get[clusterv1.MachineDeployment](s); pool != nil {
			list.Items = []clusterv1.MachineDeployment{*pool}
		}
	case *corev1.NamespaceList:
		list.Items = []corev1.Namespace{{ObjectMeta: metav1.ObjectMeta{Name: "jobs"}}}
	case *corev1.PodList:
		if pod := get[corev1.Pod](s); pod != nil {
			list.Items = []corev1.Pod{*pod}
		}
		return s.admit("list", "Pod")
	case *metav1.PartialObjectMetadataList:
		if pod := get[corev1.Pod](s); pod != nil {
			list.Items = []metav1.PartialObjectMetadata{{ObjectMeta: pod.ObjectMeta}}
		}
		return s.admit("list", "Pod")
	}
	return nil
}

func (s *server) Create(_ context.Context, o client.Object, options ...client.CreateOption) error {
	switch kind := kindOf(o); {
	case s.objects[kind] != nil:
		return apierrors.NewAlreadyExists(schema.GroupResource{Resource: kind}, o.GetName())
	case kind == "SelfSubjectReview", len((&client.CreateOptions{}).ApplyOptions(options).DryRun) > 0:
		return nil
	}
	return s.write("create", clone(o), o)
}

func (s *server) write(verb string, updated, response client.Object) error {
	if err := s.admit(verb, kindOf(updated)); err != nil {
		return err
	}
	s.put(updated)
	return read(updated, updated.GetName(), response)
}

var errConflict = apierrors.NewConflict(schema.GroupResource{}, "", errors.New("the object has been modified"))

func (s *server) Delete(_ context.Context, o client.Object, options ...client.DeleteOption) error {
	stored, required := clone(o), ptr.Deref((&client.DeleteOptions{}).ApplyOptions(options).Preconditions, metav1.Preconditions{})
	if err := read(s.objects[kindOf(o)], o.GetName(), stored); err != nil || stored.GetDeletionTimestamp() != nil {
		return err
	}
	if uid, version := stored.GetUID(), stored.GetResourceVersion(); ptr.Deref(required.UID, uid) != uid || ptr.Deref(required.ResourceVersion, version) != version {
		return errConflict
	}
	if kindOf(o) == "Pod" {
		return s.stopPod("delete")
	}

	stored.SetDeletionTimestamp(ptr.To(metav1.Now()))
	err := s.write("delete", stored, clone(o))
	if err == nil && len(stored.GetFinalizers()) == 0 {
		s.remove(kindOf(o))
	}
	return err
}

func (s *server) Patch(_ context.Context, o client.Object, patch client.Patch, _ ...client.PatchOption) error {
	stored := s.objects[kindOf(o)]
	switch {
	case stored == nil:
		return read(nil, o.GetName(), o)
	case stored.GetResourceVersion() == o.GetResourceVersion() && patch.Type() == types.MergePatchType && kindOf(o) != "Node": // A Node also gets raw patches.
		return s.write("update", clone(o), o) // The object is unchanged since it was read, so an update equals the patch.
	}
	updated := reflect.New(reflect.TypeOf(o).Elem()).Interface().(client.Object)
	utilruntime.Must(json.Unmarshal(must(jsonpatch.MergePatch(must(json.Marshal(stored)), must(patch.Data(o)))), updated))
	if updated.GetResourceVersion() != stored.GetResourceVersion() || updated.GetUID() != stored.GetUID() {
		return errConflict
	}
	if machine, ok := updated.(*clusterv1.Machine); ok && patch.Type() == types.ApplyPatchType { // An apply merges conditions by type.
		updated = clone(stored)
		conditions.Set(updated.(*clusterv1.Machine), machine.Status.Conditions[0])
	}
	return s.write("update", updated, o)
}

// Apply supports the requests that write the taints of a Node.
func (s *server) Apply(ctx context.Context, request runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
	node := &corev1.Node{}
	if err := s.Patch(ctx, node, client.RawPatch(types.ApplyPatchType, must(json.Marshal(request)))); err != nil {
		return err
	}
	return json.Unmarshal(must(json.Marshal(node)), request)
}

func must(data []byte, err error) []byte {
	utilruntime.Must(err)
	return data
}

func (s *server) Status() client.SubResourceWriter { return statusWriter{server: s} }

type statusWriter struct {
	client.SubResourceWriter
	server *server
}

func (w statusWriter) Patch(ctx context.Context, o client.Object, patch client.Patch, _ ...client.SubResourcePatchOption) error {
	return w.server.Patch(ctx, o, patch)
}

// SubResource supports only evictions.
func (s *server) SubResource(string) client.SubResourceClient { return evictions{server: s} }

type evictions struct {
	client.SubResourceClient
	server *server
}

func (e evictions) Create(context.Context, client.Object, client.Object, ...client.SubResourceCreateOption) error {
	return e.server.stopPod("evict")
}

// stopPod evicts or deletes the Pod. Without a termination grace period, it ends at once.
func (s *server) stopPod(verb string) error {
	if err := s.admit(verb, "Pod"); err != nil {
		return err
	}
	edit(s, func(pod *corev1.Pod) {
		gracePeriod := time.Duration(ptr.Deref(pod.Spec.TerminationGracePeriodSeconds, 0)) * time.Second
		pod.DeletionTimestamp = &metav1.Time{Time: time.Now().Add(gracePeriod)}
	})
	s.removeStoppedPod()
	return nil
}

func (s *server) removeStoppedPod() {
	pod := get[corev1.Pod](s)
	if pod != nil && pod.DeletionTimestamp != nil && !pod.DeletionTimestamp.After(time.Now()) {
		s.remove("Pod")
	}
}

// laggingClient reads some kinds from an earlier state, like an informer cache that is behind.
type laggingClient struct {
	*server
	stale map[string]client.Object
}

func (c laggingClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	all, isBookings := list.(*v1alpha1.BookingList)
	if !isBookings {
		return c.server.List(ctx, list, options...)
	}
	cached := maps.Clone(c.objects)
	maps.Copy(cached, c.stale)
	all.Items = bookingsIn(cached)
	return nil
}

func bookingsIn(objects map[string]client.Object) (all []v1alpha1.Booking) {
	for _, name := range bookingNames {
		b, exists := objects[name].(*v1alpha1.Booking)
		if exists {
			all = append(all, *b)
		}
	}
	return all
}

func (c laggingClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	if old, found := c.stale[kindOf(o)]; found {
		return read(old, key.Name, o)
	}
	return c.server.Get(ctx, key, o)
}

type syncedCache struct{ cache.Cache }

func (syncedCache) GetInformer(context.Context, client.Object, ...cache.InformerGetOption) (cache.Informer, error) {
	return syncedInformer{}, nil
}

type syncedInformer struct{ cache.Informer }

func (syncedInformer) HasSynced() bool { return true }
