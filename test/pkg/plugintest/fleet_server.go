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

package plugintest

import (
	"bytes"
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
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/rand"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

var servedKinds = map[schema.GroupVersion][]string{
	v1alpha1.GroupVersion:                           {"ScheduledMachine", "ScheduledPool", "SharedSchedule", "ScheduleOverride", "Booking", "NodeGate", "AetherAddon", "AetherInstallation"},
	clusterv1.GroupVersion:                          {"Cluster", "MachineDeployment", "MachinePool", "Machine", "MachineSet", "MachineDrainRule"},
	{Group: "authentication.k8s.io", Version: "v1"}: {"SelfSubjectReview"},
	coordinationv1.SchemeGroupVersion:               {"Lease"},
	corev1.SchemeGroupVersion:                       {"Secret", "Node", "Pod", "Namespace", "Service", "PersistentVolume"},
	policyv1.SchemeGroupVersion:                     {"PodDisruptionBudget"},
	admissionregistrationv1.SchemeGroupVersion:      {"ValidatingWebhookConfiguration", "MutatingWebhookConfiguration"},
	appsv1.SchemeGroupVersion:                       {"DaemonSet"},

	{Group: "bootstrap.cluster.x-k8s.io", Version: "v1beta2"}:      {"HostConfigTemplate"},
	{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2"}: {"HostMachineTemplate"},
}

// FleetServer is a fake API server for the objects of a fleet. It treats every client as the user anna, who can write
// Bookings and ScheduleOverrides, and patch annotations.
type FleetServer struct {
	mu       sync.Mutex
	objects  []client.Object
	requests []string
	// Unreadable is a resource that anna may not read.
	Unreadable string
	// BeforeRead, if not nil, runs before each get and list. If it returns false, the server does not handle the request.
	BeforeRead func(http.ResponseWriter, *http.Request) bool
	// BeforeWrite, if not nil, runs before each write. If it returns false, the server does not handle the request.
	BeforeWrite func(http.ResponseWriter, *http.Request) bool
}

// LogInToFleet starts a [FleetServer], and points the plugin's kubeconfig at it.
func LogInToFleet(t *testing.T, f *fleetfixture.Fleet) *FleetServer {
	t.Helper()
	f.Publish()
	s, address := serve(t, f.Objects)
	LogIn(t, address)
	return s
}

// AddWorkload starts another server as the workload cluster of a Cluster, and stores its kubeconfig Secret.
func (s *FleetServer) AddWorkload(t *testing.T, cluster *clusterv1.Cluster, objects ...client.Object) *FleetServer {
	workload, address := serve(t, objects)
	s.Put(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: cluster.Name + "-kubeconfig", Labels: map[string]string{clusterv1.ClusterNameLabel: cluster.Name}},
		Type:       clusterv1.ClusterSecretType,
		Data:       map[string][]byte{"value": []byte(kubeconfigFor(address))},
	})
	return workload
}

func serve(t *testing.T, objects []client.Object) (s *FleetServer, address string) {
	s = &FleetServer{}
	for _, o := range objects {
		s.Put(o)
	}
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	return s, server.URL
}

func resourceOf(o client.Object) string {
	return strings.ToLower(reflect.TypeOf(o).Elem().Name()) + "s"
}

// Put creates or replaces an object.
func (s *FleetServer) Put(o client.Object) {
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

// Find returns the objects of a resource. An empty namespace or name matches all objects.
func (s *FleetServer) Find(resource, namespace, name string) []client.Object {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.objects), func(o client.Object) bool {
		inNamespace := namespace == "" || o.GetNamespace() == namespace
		hasName := name == "" || o.GetName() == name
		return resourceOf(o) != resource || !inNamespace || !hasName
	})
}

// Requests returns the method and the path of each request so far, including discovery.
func (s *FleetServer) Requests() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.requests)
}

// PutBeforeNextWrite stores an object just before the server handles the next write, to simulate a change between a
// command's read and its write.
func (s *FleetServer) PutBeforeNextWrite(o client.Object) {
	var once sync.Once
	s.BeforeWrite = func(http.ResponseWriter, *http.Request) bool {
		once.Do(func() { s.Put(o) })
		return true
	}
}

var objectPath = regexp.MustCompile(`^/(?:api|apis/[^/]+)/[^/]+(?:/namespaces/([^/]+))?/([^/]+)(?:/([^/]+))?$`)

func (s *FleetServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body) // net/http notices a closed connection only after the body has been read.
	r.Body = io.NopCloser(bytes.NewReader(body))
	s.mu.Lock()
	s.requests = append(s.requests, r.Method+" "+r.URL.Path)
	s.mu.Unlock()

	parts := objectPath.FindStringSubmatch(r.URL.Path)
	switch {
	case parts == nil:
		Respond(w, discover(r.URL.Path))
	case parts[2] == "selfsubjectreviews":
		Respond(w, json.RawMessage(`{"status": {"userInfo": {"username": "anna"}}}`))
	case r.Method == http.MethodGet:
		if s.BeforeRead == nil || s.BeforeRead(w, r) {
			Respond(w, s.read(r, parts[2], parts[1], parts[3]))
		}
	case s.BeforeWrite == nil || s.BeforeWrite(w, r):
		Respond(w, s.write(r, body, parts[2], parts[1], parts[3]))
	}
}

// Respond writes an object or an API error.
func Respond(w http.ResponseWriter, answer any) {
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
	if path == "/api" {
		return metav1.APIVersions{Versions: []string{corev1.SchemeGroupVersion.Version}}
	}

	var groups metav1.APIGroupList
	for version, kinds := range servedKinds {
		prefix := "/api/"
		if version.Group != corev1.GroupName {
			prefix = "/apis/"
			groups.Groups = append(groups.Groups, metav1.APIGroup{Name: version.Group, Versions: []metav1.GroupVersionForDiscovery{{GroupVersion: version.String(), Version: version.Version}}})
		}
		if path != prefix+version.String() {
			continue
		}
		var resources metav1.APIResourceList
		for _, kind := range kinds {
			isNamespaced := !slices.Contains([]string{"SelfSubjectReview", "Node", "Namespace", "PersistentVolume"}, kind) && version.Group != admissionregistrationv1.GroupName
			resources.APIResources = append(resources.APIResources, metav1.APIResource{Name: strings.ToLower(kind) + "s", Kind: kind, Namespaced: isNamespaced})
		}
		return resources
	}
	if path != "/apis" {
		return apierrors.NewNotFound(schema.GroupResource{}, path)
	}
	return groups
}

func (s *FleetServer) read(r *http.Request, resource, namespace, name string) any {
	found := s.Find(resource, namespace, name)
	onNode := fields.ParseSelectorOrDie(r.URL.Query().Get("fieldSelector"))
	if node, isSelected := onNode.RequiresExactMatch("spec.nodeName"); isSelected {
		found = slices.DeleteFunc(found, func(pod client.Object) bool { return pod.(*corev1.Pod).Spec.NodeName != node })
	}

	selector, err := labels.Parse(r.URL.Query().Get("labelSelector"))
	switch {
	case err != nil:
		return apierrors.NewBadRequest(err.Error())
	case resource == s.Unreadable:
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
func (s *FleetServer) annotate(r *http.Request, body []byte, stored client.Object) any {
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
		s.Put(o)
	}
	return o
}

func (s *FleetServer) remove(body []byte, resource, namespace, name string) any {
	found := s.Find(resource, namespace, name)
	if len(found) == 0 {
		return apierrors.NewNotFound(schema.GroupResource{Resource: resource}, name)
	}
	var options metav1.DeleteOptions
	if err := json.Unmarshal(body, &options); err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	if want := options.Preconditions; want != nil && *want.ResourceVersion != found[0].GetResourceVersion() {
		return apierrors.NewConflict(schema.GroupResource{Resource: resource}, name, errors.New("the object has been modified"))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.objects = slices.DeleteFunc(s.objects, func(o client.Object) bool { return o == found[0] })
	return found[0]
}

// write creates, updates, annotates or deletes an object.
func (s *FleetServer) write(r *http.Request, body []byte, resource, namespace, name string) any {
	if r.Method == http.MethodPatch {
		return s.annotate(r, body, s.Find(resource, namespace, name)[0])
	}
	if r.Method == http.MethodDelete {
		return s.remove(body, resource, namespace, name)
	}
	o := map[string]client.Object{"bookings": &v1alpha1.Booking{}, "scheduleoverrides": &v1alpha1.ScheduleOverride{}}[resource]
	if err := json.Unmarshal(body, o); err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	if o.GetName() == "" {
		o.SetName(o.GetGenerateName() + rand.String(5))
	}
	stored := s.Find(resource, namespace, o.GetName())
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
	s.Put(o)
	return o
}
