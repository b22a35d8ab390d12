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

package nodes

import (
	"context"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func TestEvictEarlyPodsWaitsForLateBindingsAndSharesOneListOfPods(t *testing.T) {
	const count = 200
	g, in := NewWithT(t), fixtures.Input()
	var nodes []*corev1.Node
	builder := fake.NewClientBuilder()
	for i := range count {
		name := fmt.Sprint("node-", i)
		late := map[string]string{v1alpha1.LateTaintsAnnotation: taints.EncodeRecord(in.Taints)}
		nodes = append(nodes, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID(name), Annotations: late}})
		builder.WithObjects(nodes[i], &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name, OwnerReferences: []metav1.OwnerReference{{Kind: "ReplicaSet", Controller: new(true)}}},
			Spec:       corev1.PodSpec{NodeName: name, RestartPolicy: corev1.RestartPolicyAlways},
		})
	}

	podLists := 0
	remote := builder.WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, isPods := list.(*corev1.PodList); isPods {
				podLists++
			}
			return c.List(ctx, list, options...)
		},
	}).Build()

	k, now := newKeeper(remote), time.Now()
	for _, node := range nodes {
		g.Expect(k.evictEarlyPods(t.Context(), reconcile.Request{}, in, node, now)).To(Equal(earlyPodsDelay))
	}
	g.Expect(podLists).To(BeZero())

	for _, node := range nodes {
		g.Expect(k.evictEarlyPods(t.Context(), reconcile.Request{}, in, node, now.Add(earlyPodsDelay))).To(BeZero())
	}
	g.Expect(podLists).To(Equal(1))

	pods, stored := &corev1.PodList{}, &corev1.NodeList{}
	g.Expect(remote.List(t.Context(), pods)).To(Succeed())
	g.Expect(pods.Items).To(BeEmpty())
	g.Expect(remote.List(t.Context(), stored)).To(Succeed())
	g.Expect(stored.Items).To(HaveEach(HaveField("Annotations", BeEmpty())))
}
