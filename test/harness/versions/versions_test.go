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
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/versions"
)

func TestWatchMissesNothingWhereWatchesEnd(t *testing.T) {
	g := NewWithT(t)
	plane, err := controlplane.Start(t.Context(), controlplane.Options{Name: "versions"})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(plane.Stop()).To(Succeed()) })
	c, err := client.NewWithWatch(plane.Config(), client.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "watched"}}
	g.Expect(c.Create(t.Context(), node)).To(Succeed())
	g.Expect(c.Create(t.Context(), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "another"}})).To(Succeed())

	// present is the watch that the API server would end.
	var present atomic.Pointer[watch.Interface]
	watches := 0
	ending := interceptor.NewClient(c, interceptor.Funcs{
		Watch: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) (watch.Interface, error) {
			w, err := c.Watch(ctx, list, options...)
			if err == nil {
				watches++
				present.Store(&w)
			}
			return w, err
		},
	})
	seen := make(chan string, 100)
	see := func(event watch.Event) {
		if n, ok := event.Object.(*corev1.Node); ok {
			seen <- fmt.Sprintf("%s %s", event.Type, n.Labels["version"])
		}
		if w := present.Load(); w != nil {
			(*w).Stop()
		}
	}
	stop, err := versions.Watch(t.Context(), ending, &corev1.NodeList{}, "", see, client.MatchingFields{"metadata.name": "watched"})
	g.Expect(err).NotTo(HaveOccurred())
	want := []string{"ADDED "}
	first := node.ResourceVersion
	for i := range 3 {
		node.Labels = map[string]string{"version": fmt.Sprint(i)}
		g.Expect(c.Update(t.Context(), node)).To(Succeed())
		want = append(want, fmt.Sprintf("MODIFIED %d", i))
	}
	g.Expect(c.Delete(t.Context(), node)).To(Succeed())
	want = append(want, "DELETED 2")
	for _, version := range want {
		g.Eventually(seen, "10s").Should(Receive(Equal(version)))
	}
	g.Expect(stop()).To(Succeed())
	g.Expect(stop()).To(Succeed(), "stopping again")
	g.Expect(watches).To(BeNumerically(">", 1), "a watch should have ended")

	t.Run("after a version", func(t *testing.T) {
		g := NewWithT(t)
		stop, err := versions.Watch(t.Context(), c, &corev1.NodeList{}, first, see, client.MatchingFields{"metadata.name": "watched"})
		g.Expect(err).NotTo(HaveOccurred())
		for _, version := range want[1:] {
			g.Eventually(seen, "10s").Should(Receive(Equal(version)))
		}
		g.Expect(stop()).To(Succeed())
	})
	t.Run("after one that the API server has no more", func(t *testing.T) {
		g := NewWithT(t)
		stop, err := versions.Watch(t.Context(), interceptor.NewClient(c, interceptor.Funcs{
			Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
				gone := watch.NewFakeWithChanSize(1, false)
				gone.Error(&metav1.Status{Code: http.StatusGone, Reason: metav1.StatusReasonExpired})
				return gone, nil
			},
		}), &corev1.NodeList{}, first, func(event watch.Event) { seen <- string(event.Type) })
		g.Expect(err).NotTo(HaveOccurred())
		g.Eventually(seen, "10s").Should(Receive(Equal("ERROR")))
		g.Expect(apierrors.IsResourceExpired(stop())).To(BeTrue())
	})
}
