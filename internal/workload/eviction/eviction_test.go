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

package eviction_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// evictorFor returns a function that evicts the Pods of a reserved Node, and a channel that receives the evicted ones. The
// name of a Pod selects the answer to its eviction.
func evictorFor(t *testing.T) (evict func(...corev1.Pod) (eviction.Result, error), evicted chan string) {
	remote := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		SubResourceCreate: func(ctx context.Context, _ client.Client, _ string, o, request client.Object, _ ...client.SubResourceCreateOption) error {
			NewWithT(t).Expect(request.(*policyv1.Eviction).DeleteOptions.Preconditions.UID).To(HaveValue(BeEquivalentTo(o.GetName())))
			switch o.GetName() {
			case "protected":
				return apierrors.NewTooManyRequests("The disruption budget cannot be computed", 3600)
			case "gone":
				return apierrors.NewNotFound(corev1.Resource("pods"), o.GetName())
			case "slow":
				<-ctx.Done()
			}
			return ctx.Err()
		},
	}).Build()
	cluster := client.ObjectKey{Name: "workload"}
	clusters := workloadtest.Connect(&workload.Nodes{}, cluster, remote).Clusters

	var evictor eviction.Evictor
	evicted = make(chan string, 10)
	node := nodeWith(corev1.Taint{Key: "team", Effect: corev1.TaintEffectNoSchedule})
	return func(pods ...corev1.Pod) (eviction.Result, error) {
		ctx, endReconcile := context.WithCancel(t.Context())
		defer endReconcile()
		return evictor.Evict(ctx, clusters, eviction.Request{Cluster: cluster, Node: node, Pods: pods, Now: now, OnEviction: func(pod string) { evicted <- pod }})
	}, evicted
}

func TestEvictSendsOnlyHarmlessEvictionsAndContinuesAfterARefusal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		evict, _ := evictorFor(t)
		NewWithT(t).Expect(evict(newPod("protected"), newPod("gone"), newPod("web"), newPod("job", ownedBy("batch/v1", "Job")))).To(Equal(eviction.Result{
			Evicted:    []string{"shop/web"},
			Refused:    []string{"shop/protected"},
			Kept:       []string{"shop/job"},
			Unanswered: []string{},
		}))
	})
}

func TestEvictGetsPastASlowEvictionWithoutAnErrorAndWithoutItsCaller(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, began := NewWithT(t), time.Now()
		evict, evicted := evictorFor(t)
		pods := []corev1.Pod{newPod("slow"), newPod("aging", boundBefore(5*time.Minute-time.Second)), newPod("web")}
		for range 2 {
			g.Expect(evict(pods...)).To(Equal(eviction.Result{Unanswered: []string{"shop/slow", "shop/aging", "shop/web"}}))
			g.Expect(time.Since(began)).To(Equal(2*time.Second), "only the call that has begun the evictions waits")
		}

		g.Expect(<-evicted).To(Equal("shop/web"))
		g.Expect(time.Since(began)).To(Equal(workload.RequestTimeout), "the requests stay in series")
		synctest.Wait()
		g.Expect(evicted).To(BeEmpty())
	})
}
