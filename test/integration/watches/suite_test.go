//go:build integration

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

// Package watches_test compares the watches of package onepass with those of client-go, on a real API server.
package watches_test

import (
	"context"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/onepass"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
)

var (
	server *controlplane.ControlPlane
	admin  client.Client
	// stored is an object that no spec changes.
	stored *v1alpha1.ScheduledMachine
	kind   = onepass.KindOf[v1alpha1.ScheduledMachine]()
)

func TestWatches(t *testing.T) { expectations.Run(t, "Watches") }

var _ = BeforeSuite(func(ctx context.Context) {
	server, admin = expectations.StartServer(controlplane.Options{Name: "watches"})
	for _, crd := range config.CRDs() {
		if crd.Spec.Names.Kind == "ScheduledMachine" {
			// Like the CRD of a later release, this one stores fields that the Go type lacks.
			crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["status"].Properties["later"] = apiextensionsv1.JSONSchemaProps{Type: "string"}
			Expect(crds.Install(ctx, server.Config(), crd)).To(Succeed())
		}
	}
	stored = environment.ScheduledMachine("dev", "stored")
	Expect(admin.Create(ctx, stored)).To(Succeed())
})

// editor changes the response of each watch.
type editor struct {
	next http.RoundTripper
	edit func(*http.Response)
}

func (e editor) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := e.next.RoundTrip(request)
	if err == nil && request.URL.Query().Has("watch") {
		e.edit(response)
	}
	return response, err
}

func unchanged(*http.Response) {}

// unreadableForClientGo sets a wrong Content-Type, so that a watch fails if client-go decodes its events.
func unreadableForClientGo(response *http.Response) {
	response.Header.Set("Content-Type", runtime.ContentTypeProtobuf)
}

// cut ends the stream within the first event.
func cut(response *http.Response) {
	response.Body = struct {
		io.Reader
		io.Closer
	}{io.MultiReader(io.LimitReader(response.Body, 500), iotest.ErrReader(io.ErrUnexpectedEOF)), response.Body}
}

// newCache returns a cache and the source of its informer. Without kinds, client-go decodes the events.
func newCache(ctx context.Context, edit func(*http.Response), kinds ...onepass.Kind) (c cache.Cache, source toolscache.ListerWatcherWithContext) {
	GinkgoHelper()
	transport, err := rest.TransportFor(server.Config())
	Expect(err).NotTo(HaveOccurred())
	options := cache.Options{
		HTTPClient: &http.Client{Transport: editor{transport, edit}},
		Scheme:     admin.Scheme(),
		NewInformer: func(lw toolscache.ListerWatcher, o runtime.Object, resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
			source = toolscache.ToListerWatcherWithContext(lw)
			return toolscache.NewSharedIndexInformer(lw, o, resync, indexers)
		},
	}
	if len(kinds) > 0 {
		options = onepass.For(options, kinds...)
	}
	c, err = cache.New(server.Config(), options)
	Expect(err).NotTo(HaveOccurred())
	Expect(c.GetInformer(ctx, &v1alpha1.ScheduledMachine{})).Error().NotTo(HaveOccurred())
	return c, source
}

// eventsUntil returns the events of a watch, up to the first one of the given type.
func eventsUntil(ctx context.Context, last watch.EventType, options metav1.ListOptions, edit func(*http.Response), kinds ...onepass.Kind) (events []watch.Event) {
	GinkgoHelper()
	_, source := newCache(ctx, edit, kinds...)
	w, err := source.WatchWithContext(ctx, options)
	Expect(err).NotTo(HaveOccurred())
	defer w.Stop()
	for event := range w.ResultChan() {
		isPeriodicBookmark := event.Type == watch.Bookmark && last != watch.Bookmark
		if !isPeriodicBookmark {
			events = append(events, event)
		}
		if event.Type == last {
			break
		}
	}
	return events
}

var _ = Describe("A watch that is decoded in one pass", func() {
	It("has client-go's events for an object with unknown fields", func(ctx context.Context) {
		sm := environment.ScheduledMachine("dev", "changed", environment.Taints("a=1:NoSchedule"))
		sm.Annotations = map[string]string{"note": "<é\u2028\"\\>" + strings.Repeat("x", 100_000)}
		Expect(admin.Create(ctx, sm)).To(Succeed())
		options := metav1.ListOptions{ResourceVersion: sm.ResourceVersion}
		patch := client.RawPatch(types.MergePatchType, []byte(`{"status":{"later":"a","lastNodeName":"node"}}`))
		Expect(admin.Status().Patch(ctx, sm, patch, client.FieldValidation(metav1.FieldValidationStrict))).To(Succeed())
		Expect(admin.Delete(ctx, sm)).To(Succeed())

		want := eventsUntil(ctx, watch.Deleted, options, unchanged)
		Expect(want).To(HaveExactElements(HaveField("Type", watch.Modified), HaveField("Type", watch.Deleted)))
		Expect(eventsUntil(ctx, watch.Deleted, options, unreadableForClientGo, kind)).To(Equal(want))
	})

	// Initial events need a newer etcd than the one from conda-forge, and only the periodic tests always use the pinned one.
	It("has client-go's initial events and bookmark", expectations.Periodic, func(ctx context.Context) {
		options := metav1.ListOptions{SendInitialEvents: new(true), ResourceVersionMatch: metav1.ResourceVersionMatchNotOlderThan}
		want := eventsUntil(ctx, watch.Bookmark, options, unchanged)
		got := eventsUntil(ctx, watch.Bookmark, options, unreadableForClientGo, kind)
		for _, events := range [][]watch.Event{want, got} {
			Expect(events).To(HaveExactElements(HaveField("Type", watch.Added), HaveField("Type", watch.Bookmark)))
			bookmark := events[1].Object.(client.Object)
			Expect(bookmark.GetAnnotations()).To(HaveKey(metav1.InitialEventsAnnotationKey))
			Expect(bookmark.GetResourceVersion()).NotTo(BeEmpty())
			bookmark.SetResourceVersion("") // It rises with each write to any kind.
		}
		Expect(got).To(Equal(want))
	})

	It("has client-go's error event for an expired resource version", func(ctx context.Context) {
		options := metav1.ListOptions{ResourceVersion: "1"}
		want := eventsUntil(ctx, watch.Error, options, unchanged)
		Expect(want).To(HaveExactElements(HaveField("Object", HaveField("Code", BeEquivalentTo(http.StatusGone)))))
		Expect(eventsUntil(ctx, watch.Error, options, unchanged, kind)).To(Equal(want))
	})

	It("fills the cache like client-go after a cut stream", func(ctx context.Context) {
		fill := func(kinds ...onepass.Kind) (*v1alpha1.ScheduledMachine, int32) {
			var watches atomic.Int32
			c, _ := newCache(ctx, func(response *http.Response) {
				if watches.Add(1) == 1 {
					cut(response)
				}
			}, kinds...)
			go func() {
				defer GinkgoRecover()
				Expect(c.Start(ctx)).To(Succeed())
			}()
			Expect(c.WaitForCacheSync(ctx)).To(BeTrue())
			Eventually(watches.Load).Should(BeNumerically(">", 1))
			cached := &v1alpha1.ScheduledMachine{}
			Expect(c.Get(ctx, client.ObjectKeyFromObject(stored), cached)).To(Succeed())
			return cached, watches.Load()
		}
		want, wantWatches := fill()
		got, watches := fill(kind)
		Expect(got).To(Equal(want))
		Expect(watches).To(Equal(wantWatches))
	})
})
