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

package workload

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// fixedConfig has the same connection to every workload cluster.
type fixedConfig struct {
	Connections
	config *rest.Config
}

func (f fixedConfig) GetRESTConfig(context.Context, client.ObjectKey) (*rest.Config, error) {
	return f.config, nil
}

func TestWatchCacheSendsItsSelectorsWithEachPageAndItsWatch(t *testing.T) {
	const page = `{"apiVersion": "v1", "kind": "EventList", "metadata": {"resourceVersion": "7", "continue": %q}, "items": [{"metadata": {"name": %q}}]}`
	g := NewWithT(t)
	requests := make(chan string, 3)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		requests <- fmt.Sprintf("%s %s %s from %q", r.URL.Path, query.Get("labelSelector"), query.Get("fieldSelector"), query.Get("continue")+query.Get("resourceVersion"))
		w.Header().Set("Content-Type", "application/json")
		switch {
		case query.Has("watch"):
			<-r.Context().Done()
		case query.Has("continue"):
			fmt.Fprintf(w, page, "", "b")
		default:
			fmt.Fprintf(w, page, "token", "a")
		}
	}))
	t.Cleanup(server.Close)

	config := &rest.Config{Host: server.URL}
	kind := corev1.SchemeGroupVersion.WithKind("Event")
	cache, err := Clusters{Connections: fixedConfig{config: config}}.StartWatchCache(t.Context(), prod, Connection{config}, WatchCacheOptions{
		Resources: []Resource{{Kind: kind, Namespace: "team", LabelSelector: "app=x", FieldSelector: "reason=Y"}},
		Trim:      func(o *unstructured.Unstructured) client.Object { return o },
		OnChange:  func() {},
	})
	g.Expect(err).NotTo(HaveOccurred())

	for _, position := range []string{`""`, `"token"`, `"7"`} {
		g.Eventually(requests, timeouts.Unit).Should(Receive(Equal("/api/v1/namespaces/team/events app=x reason=Y from " + position)))
	}
	g.Expect(cache.HasSynced()).To(BeTrue())
	g.Expect(cache.List(kind)).To(ConsistOf(HaveField("GetName()", "a"), HaveField("GetName()", "b")))
	g.Expect(cache.List(kind)).To(HaveEach(HaveField("GetKind()", "Event")), "the items of a list name no kind, but Trim needs it")
}
