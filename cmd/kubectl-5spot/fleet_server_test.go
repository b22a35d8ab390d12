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

package main

import (
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/rand"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

var servedKinds = map[schema.GroupVersion][]string{
	v1alpha1.GroupVersion:                           {"ScheduledMachine", "ScheduledPool", "SharedSchedule", "ScheduleOverride", "Booking", "NodeGate", "AetherInstallation"},
	clusterv1.GroupVersion:                          {"Cluster", "MachineDeployment", "MachinePool", "Machine", "MachineSet"},
	{Group: "authentication.k8s.io", Version: "v1"}: {"SelfSubjectReview"},
	coordinationv1.SchemeGroupVersion:               {"Lease"},

	{Group: "bootstrap.cluster.x-k8s.io", Version: "v1beta2"}:      {"HostConfigTemplate"},
	{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2"}: {"HostMachineTemplate"},
}

// fleetServer is an API server for the objects of a fleet. Its user is anna, who can write Bookings and ScheduleOverrides,
// and patch annotations.
type fleetServer struct {
	mu      sync.Mutex
	objects []client.Object
	// requests counts all requests, including discovery.
	requests atomic.Int32
	// unreadable is a resource that anna may not read.
	unreadable string
	// beforeWrite, if not nil, runs before each write. If it returns false, the server does not handle the request.
	beforeWrite func(http.ResponseWriter, *http.Request) bool
}

// logInToFleet makes a new [fleetServer] the management cluster.
func logInToFleet(t *testing.T, f *fleetfixture.Fleet) *fleetServer {
	t.Helper()
	s := &fleetServer{}
	for _, o := range f.Objects {
		s.put(o)
	}
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	logIn(t, server.URL)
	return s
}

func resourceOf(o client.Object) string {
	return strings.ToLower(reflect.TypeOf(o).Elem().Name()) + "s"
}

// put creates or replaces an object.
func (s *fleetServer) put(o client.Object) {
	s.mu.Lock()
	defer s.mu.Unlock()
	o.SetResourceVersion(rand.String(10))
	i := slices.IndexFunc(s.objects, func(other client.Object) bool {
		return resourceOf(other) == resourceOf(o) && client.ObjectKeyFromObject(other) == client.ObjectKeyFromObject(o)
	})
	if i < 0 {
		s.objects = append(s.objects, o)
		return
	}
	s.objects[i] = o
}

// find returns the objects of a resource. An empty namespace or name matches all objects.
func (s *fleetServer) find(resource, namespace, name string) []client.Object {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.objects), func(o client.Object) bool {
		inNamespace := namespace == "" || o.GetNamespace() == namespace
		hasName := name == "" || o.GetName() == name
		return resourceOf(o) != resource || !inNamespace || !hasName
	})
}

// putBeforeNextWrite stores an object after the next command has read the fleet, and before its write arrives.
func (s *fleetServer) putBeforeNextWrite(o client.Object) {
	var once sync.Once
	s.beforeWrite = func(http.ResponseWriter, *http.Request) bool {
		once.Do(func() { s.put(o) })
		return true
	}
}

var objectPath = regexp.MustCompile(`^/apis/[^/]+/[^/]+(?:/namespaces/([^/]+))?/([^/]+)(?:/([^/]+))?$`)

func (s *fleetServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body) // The server notices a closed connection only after this.
	s.requests.Add(1)
	parts := objectPath.FindStringSubmatch(r.URL.Path)
	switch {
	case parts == nil:
		respond(w, discover(r.URL.Path))
	case parts[2] == "selfsubjectreviews":
		respond(w, json.RawMessage(`{"status": {"userInfo": {"username": "anna"}}}`))
	case r.Method == http.MethodGet:
		respond(w, s.read(r, parts[2], parts[1], parts[3]))
	case s.beforeWrite == nil || s.beforeWrite(w, r):
		respond(w, s.write(r, body, parts[2], parts[1], parts[3]))
	}
}

// respond writes an object or an API error.
func respond(w http.ResponseWriter, answer any) {
	w.Header().Set("Content-Type", "application/json")
	failure, failed := answer.(*apierrors.StatusError)
	if failed {
		failure.ErrStatus.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}
		w.WriteHeader(int(failure.ErrStatus.Code))
		answer = failure.ErrStatus
	}
	_ = json.NewEncoder(w).Encode(answer)
}

func discover(path string) any {
	var groups metav1.APIGroupList
	for version, kinds := range servedKinds {
		groups.Groups = append(groups.Groups, metav1.APIGroup{Name: version.Group, Versions: []metav1.GroupVersionForDiscovery{{GroupVersion: version.String(), Version: version.Version}}})
		if path != "/apis/"+version.String() {
			continue
		}
		var resources metav1.APIResourceList
		for _, kind := range kinds {
			resources.APIResources = append(resources.APIResources, metav1.APIResource{Name: strings.ToLower(kind) + "s", Kind: kind, Namespaced: kind != "SelfSubjectReview"})
		}
		return resources
	}
	if path != "/apis" {
		return apierrors.NewNotFound(schema.GroupResource{}, path)
	}
	return groups
}

func (s *fleetServer) read(r *http.Request, resource, namespace, name string) any {
	found := s.find(resource, namespace, name)
	selector, err := labels.Parse(r.URL.Query().Get("labelSelector"))
	switch {
	case err != nil:
		return apierrors.NewBadRequest(err.Error())
	case resource == s.unreadable:
		return apierrors.NewForbidden(schema.GroupResource{Resource: resource}, name, errors.New("may not read"))
	case name == "":
		return map[string]any{"items": slices.DeleteFunc(found, func(o client.Object) bool { return !selector.Matches(labels.Set(o.GetLabels())) })}
	case len(found) == 0:
		return apierrors.NewNotFound(schema.GroupResource{Resource: resource}, name)
	default:
		return found[0]
	}
}

// annotate applies a merge patch that has annotations and a resource version.
func (s *fleetServer) annotate(r *http.Request, body []byte, stored client.Object) any {
	var patch struct {
		Metadata struct {
			ResourceVersion string
			Annotations     map[string]*string
		}
	}
	patch.Metadata.Annotations = map[string]*string{}
	if err := json.Unmarshal(body, &patch); err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	if patch.Metadata.ResourceVersion != stored.GetResourceVersion() {
		return apierrors.NewConflict(schema.GroupResource{}, stored.GetName(), errors.New("the object has been modified"))
	}
	annotations := map[string]string{}
	if patch.Metadata.Annotations != nil { // null removes all annotations.
		maps.Copy(annotations, stored.GetAnnotations())
	}
	for key, value := range patch.Metadata.Annotations {
		delete(annotations, key)
		if value != nil {
			annotations[key] = *value
		}
	}
	o := stored.DeepCopyObject().(client.Object)
	o.SetAnnotations(annotations)
	if !r.URL.Query().Has("dryRun") {
		s.put(o)
	}
	return o
}

// write creates, updates or annotates an object.
func (s *fleetServer) write(r *http.Request, body []byte, resource, namespace, name string) any {
	if r.Method == http.MethodPatch {
		return s.annotate(r, body, s.find(resource, namespace, name)[0])
	}
	o := map[string]client.Object{"bookings": &v1alpha1.Booking{}, "scheduleoverrides": &v1alpha1.ScheduleOverride{}}[resource]
	if err := json.Unmarshal(body, o); err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	if o.GetName() == "" {
		o.SetName(o.GetGenerateName() + rand.String(5))
	}
	stored := s.find(resource, namespace, o.GetName())
	switch {
	case r.Method == http.MethodPost && len(stored) > 0:
		return apierrors.NewAlreadyExists(schema.GroupResource{Resource: resource}, o.GetName())
	case r.Method == http.MethodPost:
		o.SetCreationTimestamp(metav1.Now())
	case r.Method != http.MethodPut:
		return apierrors.NewMethodNotSupported(schema.GroupResource{Resource: resource}, r.Method)
	case len(stored) == 0:
		return apierrors.NewNotFound(schema.GroupResource{Resource: resource}, name)
	case stored[0].GetResourceVersion() != o.GetResourceVersion():
		return apierrors.NewConflict(schema.GroupResource{Resource: resource}, name, errors.New("the object has been modified"))
	}
	s.put(o)
	return o
}
