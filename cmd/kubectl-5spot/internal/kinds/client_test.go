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

package kinds

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

// serveBookings starts an API server that has Bookings in one version, and fails each request for objects.
func serveBookings(t *testing.T, version string, fail http.HandlerFunc) (_ client.Client, discoveries *atomic.Int32) {
	t.Helper()
	served := metav1.GroupVersionForDiscovery{GroupVersion: Booking.Group + "/" + version, Version: version}
	discoveries = &atomic.Int32{}
	mux := http.NewServeMux()
	mux.HandleFunc("/", http.NotFound)
	mux.HandleFunc("/apis/{group}/{version}/{resource}", fail)
	mux.HandleFunc("/apis/{group}/{version}/namespaces/default/", fail)
	mux.HandleFunc("/apis", func(w http.ResponseWriter, _ *http.Request) {
		discoveries.Add(1)
		plugintest.Respond(w, metav1.APIGroupList{Groups: []metav1.APIGroup{{Name: Booking.Group, Versions: []metav1.GroupVersionForDiscovery{served}}}})
	})
	mux.HandleFunc("/apis/"+served.GroupVersion, func(w http.ResponseWriter, _ *http.Request) {
		plugintest.Respond(w, metav1.APIResourceList{APIResources: []metav1.APIResource{{Name: "bookings", Kind: Booking.Kind, Namespaced: true}}})
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)

	c, err := NewClient(&rest.Config{Host: server.URL, QPS: -1})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return c, discoveries
}

func forbid(w http.ResponseWriter, _ *http.Request) {
	plugintest.Respond(w, apierrors.NewForbidden(schema.GroupResource{}, "", nil))
}

func TestClientReportsAMissingKindOrVersionEvenToAUserWithoutPermissions(t *testing.T) {
	for name, fail := range map[string]http.HandlerFunc{"with permissions": http.NotFound, "without permissions": forbid} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			noMatch := MatchError(meta.IsNoMatchError, "IsNoMatchError")

			c, _ := serveBookings(t, Booking.Version, fail)
			g.Expect(c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "a"}, &v1alpha1.NodeGate{})).To(noMatch)
			g.Expect(c.List(t.Context(), &v1alpha1.NodeGateList{})).To(noMatch)
			g.Expect(c.Create(t.Context(), &v1alpha1.NodeGate{ObjectMeta: metav1.ObjectMeta{Namespace: "default"}})).To(noMatch)

			c, _ = serveBookings(t, "v2", fail)
			g.Expect(c.List(t.Context(), &v1alpha1.BookingList{})).To(noMatch)
		})
	}
}

func TestClientReportsAMissingPermissionForAServedKind(t *testing.T) {
	c, _ := serveBookings(t, Booking.Version, forbid)
	NewWithT(t).Expect(c.List(t.Context(), &v1alpha1.BookingList{})).To(MatchError(apierrors.IsForbidden, "IsForbidden"))
}

func TestClientNeedsNoDiscoveryForAMissingObject(t *testing.T) {
	g := NewWithT(t)
	c, discoveries := serveBookings(t, Booking.Version, func(w http.ResponseWriter, _ *http.Request) {
		plugintest.Respond(w, apierrors.NewNotFound(schema.GroupResource{Resource: "bookings"}, "a"))
	})

	g.Expect(c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "a"}, &v1alpha1.Booking{})).To(MatchError(apierrors.IsNotFound, "IsNotFound"))
	g.Expect(discoveries.Load()).To(BeZero())
}
