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

package expectations

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Quota creates a ResourceQuota that the API server enforces immediately.
func Quota(ctx context.Context, c client.Client, namespace, name string, hard corev1.ResourceList) *corev1.ResourceQuota {
	GinkgoHelper()
	quota := Create(ctx, c, &corev1.ResourceQuota{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Spec: corev1.ResourceQuotaSpec{Hard: hard},
	})
	// Admission rejects new objects until the quota has a status, and the quota controller takes 30 seconds to
	// discover new kinds. Write the initial status here.
	before := client.MergeFrom(quota.DeepCopy())
	quota.Status = corev1.ResourceQuotaStatus{Hard: hard, Used: corev1.ResourceList{}}
	for name := range hard {
		quota.Status.Used[name] = resource.MustParse("0")
	}
	Expect(c.Status().Patch(ctx, quota, before)).To(Succeed())
	return quota
}

// LargeQuotaLimits returns quota limits that no test reaches. They require Pods to declare resources, and make the
// API server count the objects that the manager creates.
func LargeQuotaLimits() corev1.ResourceList {
	hard := corev1.ResourceList{}
	for _, name := range []corev1.ResourceName{
		corev1.ResourcePods, corev1.ResourceRequestsCPU, corev1.ResourceRequestsMemory, corev1.ResourceLimitsMemory,
		"count/machines.cluster.x-k8s.io", "count/hostmachines.infrastructure.cluster.x-k8s.io", "count/hostconfigs.bootstrap.cluster.x-k8s.io",
	} {
		hard[name] = resource.MustParse("1T")
	}
	return hard
}
