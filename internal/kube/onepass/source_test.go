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

package onepass

import (
	"context"
	"io"
	"net/http"
	"reflect"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var (
	kinds = []Kind{
		KindOf[clusterv1.Machine](),
		KindOf[clusterv1.Cluster](),
		KindOf[clusterv1.MachineDeployment](),
		KindOf[clusterv1.MachineSet](),
		KindOf[clusterv1.MachinePool](),
		KindOf[v1alpha1.ScheduledMachine](),
		KindOf[v1alpha1.ScheduledPool](),
	}
	machine  = withKind(&clusterv1.Machine{})
	examples = examplesOf(kinds)
	scheme   = newScheme()
)

func newScheme() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(clusterv1.AddToScheme(s))
	utilruntime.Must(v1alpha1.AddToScheme(s))
	return s
}

func withKind(o client.Object) client.Object {
	gvk, err := apiutil.GVKForObject(o, scheme)
	utilruntime.Must(err)
	o.GetObjectKind().SetGroupVersionKind(gvk)
	return o
}

// examplesOf returns an empty object of each kind.
func examplesOf(kinds []Kind) (objects []client.Object) {
	for _, kind := range kinds {
		objects = append(objects, withKind(reflect.New(kind.goType.Elem()).Interface().(client.Object)))
	}
	return objects
}

// server answers requests without a network.
type server func(*http.Request) (*http.Response, error)

func (s server) RoundTrip(request *http.Request) (*http.Response, error) { return s(request) }

func respond(code int, contentType string, body io.Reader) *http.Response {
	closer, canClose := body.(io.ReadCloser)
	if !canClose {
		closer = io.NopCloser(body)
	}
	return &http.Response{StatusCode: code, Header: http.Header{"Content-Type": {contentType}}, Body: closer}
}

func mapperOf(example client.Object) meta.RESTMapper {
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(example.GetObjectKind().GroupVersionKind(), meta.RESTScopeNamespace)
	return mapper
}

// sourceOf returns the ListerWatcher that a cache creates for the example's kind. If kinds is empty, it is the standard
// one of client-go.
func sourceOf(t testing.TB, s server, example client.Object, kinds ...Kind) (source toolscache.ListerWatcherWithContext) {
	options := cache.Options{
		HTTPClient:           &http.Client{Transport: s},
		Scheme:               scheme,
		Mapper:               mapperOf(example),
		DefaultFieldSelector: fields.OneTermEqualSelector("metadata.namespace", "team"),
		DefaultLabelSelector: labels.SelectorFromSet(labels.Set{"site": "a"}),
		NewInformer: func(lw toolscache.ListerWatcher, o runtime.Object, resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
			source = toolscache.ToListerWatcherWithContext(lw)
			return toolscache.NewSharedIndexInformer(lw, o, resync, indexers)
		},
	}
	if len(kinds) > 0 {
		options = For(options, kinds...)
	}
	c, err := cache.New(&rest.Config{Host: "https://server.invalid"}, options)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(c.GetInformer(t.Context(), example)).Error().NotTo(HaveOccurred())
	return source
}

// outcome is the result of a whole watch.
type outcome struct {
	Events []watch.Event
	Err    error
}

func watchAll(ctx context.Context, source toolscache.ListerWatcherWithContext) outcome {
	w, err := source.WatchWithContext(ctx, metav1.ListOptions{ResourceVersion: "7"})
	if err != nil {
		return outcome{Err: err}
	}
	defer w.Stop()
	var events []watch.Event
	for event := range w.ResultChan() {
		events = append(events, event)
	}
	return outcome{Events: events}
}
