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

package versions_test

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestWatchResumesOrReportsAnError(t *testing.T) {
	node := func(version string) *corev1.Node {
		return &corev1.Node{ObjectMeta: metav1.ObjectMeta{ResourceVersion: version}}
	}
	// The server ends each watch after one event, the one that follows the requested version.
	next := map[string]watch.Event{
		"2": {Type: watch.Modified, Object: node("3")},
		"3": {Type: watch.Deleted, Object: node("4")},
		"4": {Type: watch.Error, Object: &metav1.Status{Code: http.StatusGone, Reason: metav1.StatusReasonExpired}},
	}
	for after, want := range map[string][]string{"": {"ADDED 1", "MODIFIED 3", "DELETED 4", "ERROR"}, "3": {"DELETED 4", "ERROR"}} {
		g := NewWithT(t)
		server := interceptor.NewClient(nil, interceptor.Funcs{
			List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
				*list.(*corev1.NodeList) = corev1.NodeList{ListMeta: metav1.ListMeta{ResourceVersion: "2"}, Items: []corev1.Node{*node("1")}}
				return nil
			},
			Watch: func(_ context.Context, _ client.WithWatch, _ client.ObjectList, options ...client.ListOption) (watch.Interface, error) {
				asked := (&client.ListOptions{}).ApplyOptions(options).AsListOptions()
				events := make(chan watch.Event, 1)
				if asked.FieldSelector == "metadata.name=watched" {
					events <- next[asked.ResourceVersion]
				}
				close(events)
				return watch.NewProxyWatcher(events), nil
			},
		})
		seen := make(chan string, 10)
		stop, err := versions.Watch(t.Context(), server, &corev1.NodeList{}, after, func(event watch.Event) {
			if n, ok := event.Object.(*corev1.Node); ok {
				seen <- fmt.Sprint(event.Type, " ", n.ResourceVersion)
			} else {
				seen <- string(event.Type)
			}
		}, client.MatchingFields{"metadata.name": "watched"})
		g.Expect(err).NotTo(HaveOccurred())
		for _, version := range want {
			var got string
			g.Eventually(seen, timeouts.Unit).Should(Receive(&got))
			g.Expect(got).To(Equal(version), "after %q", after)
		}
		g.Expect(stop()).To(MatchError(apierrors.IsResourceExpired, "expired"))
	}
}
