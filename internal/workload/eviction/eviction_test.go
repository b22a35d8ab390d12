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

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestEarlyEvictsOnlyPodsThatLoseNothingAndContinuesAfterARefusal(t *testing.T) {
	g := NewWithT(t)
	pod := func(name, controller string, policy corev1.RestartPolicy) corev1.Pod {
		p := corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name, UID: types.UID(name)}, Spec: corev1.PodSpec{RestartPolicy: policy}}
		if controller != "" {
			p.OwnerReferences = []metav1.OwnerReference{{Kind: controller, Controller: new(true)}}
		}
		return p
	}
	unsafe := pod("unsafe", "ReplicaSet", corev1.RestartPolicyAlways)
	unsafe.Annotations = map[string]string{"cluster-autoscaler.kubernetes.io/safe-to-evict": "false"}

	remote := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		SubResourceCreate: func(_ context.Context, _ client.Client, _ string, o, request client.Object, _ ...client.SubResourceCreateOption) error {
			g.Expect(request.(*policyv1.Eviction).DeleteOptions.Preconditions.UID).To(HaveValue(BeEquivalentTo(o.GetName())))
			switch o.GetName() {
			case "protected":
				return apierrors.NewTooManyRequests("The disruption budget cannot be computed", 3600)
			case "gone":
				return apierrors.NewNotFound(corev1.Resource("pods"), o.GetName())
			}
			return nil
		},
	}).Build()
	cluster := client.ObjectKey{Name: "workload"}
	clusters := workloadtest.Connect(&workload.Nodes{}, cluster, remote).Clusters

	g.Expect(eviction.Early(t.Context(), clusters, cluster, []corev1.Pod{
		pod("protected", "ReplicaSet", corev1.RestartPolicyAlways),
		pod("gone", "ReplicaSet", corev1.RestartPolicyAlways),
		pod("db", "StatefulSet", corev1.RestartPolicyAlways),
		pod("job", "Job", corev1.RestartPolicyOnFailure),
		pod("bare", "", corev1.RestartPolicyAlways),
		pod("static", "Node", corev1.RestartPolicyAlways),
		unsafe,
	})).To(Equal(eviction.Result{
		Evicted: []string{"shop/db"},
		Refused: []string{"shop/protected"},
		Kept:    []string{"shop/job", "shop/bare", "shop/static", "shop/unsafe"},
	}))
}
