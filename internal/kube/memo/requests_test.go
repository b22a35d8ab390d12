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

package memo

import (
	"context"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// slowServer answers each list with the number of its request, and each get with its namespace, after release is closed.
type slowServer struct {
	client.Reader
	requests atomic.Int32
	release  chan struct{}
}

func (s *slowServer) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	list.SetResourceVersion(strconv.Itoa(int(s.requests.Add(1))))
	<-s.release
	return nil
}

func (s *slowServer) Get(_ context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	o.SetNamespace(key.Namespace)
	<-s.release
	return nil
}

func TestRequestsKeepNamespacesApart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		server := &slowServer{release: make(chan struct{})}
		reader := (&Requests{}).Reader(server)
		pods := map[string]*corev1.Pod{"a": {}, "b": {}, "c": {}}
		for namespace, pod := range pods {
			go func() {
				g.Expect(reader.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "job"}, pod)).To(Succeed())
			}()
			go func() {
				g.Expect(reader.List(t.Context(), &corev1.PodList{}, client.InNamespace(namespace))).To(Succeed())
			}()
			synctest.Wait()
		}
		close(server.release)
		synctest.Wait()

		g.Expect(server.requests.Load()).To(BeEquivalentTo(len(pods)), "each namespace has its own list")
		for namespace, pod := range pods {
			g.Expect(pod.Namespace).To(Equal(namespace))
		}
	})
}

func TestRequestsShareOnlyAnEqualRequestThatStartsAfterTheCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		server := &slowServer{release: make(chan struct{})}
		reader := (&Requests{}).Reader(server)
		start := func(options ...client.ListOption) *corev1.PodList {
			list := &corev1.PodList{}
			go func() { g.Expect(reader.List(t.Context(), list, options...)).To(Succeed()) }()
			synctest.Wait()
			return list
		}
		lists := []*corev1.PodList{start(), start(), start(), start(client.InNamespace("other")), start(client.MatchingFields{"spec.nodeName": "a"})}
		close(server.release)
		synctest.Wait()

		var answeredBy []string
		for _, list := range append(lists, start()) {
			answeredBy = append(answeredBy, list.ResourceVersion)
		}
		g.Expect(answeredBy).To(Equal([]string{"1", "4", "4", "2", "3", "5"}))
	})
}
