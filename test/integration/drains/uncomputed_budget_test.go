//go:build extended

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

package drains_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("The manager evicts the other Pods of a Node, and names a budget that Kubernetes has not computed", func() {
	h := host("uncomputed")
	sm := h.startWithoutTimeouts(withoutControlPlane)
	job := h.pod("batch") // Pods are evicted in the order of their names.
	job.Labels = map[string]string{"job": job.Name}
	expectations.RunPod(ctx, workload.Client, job)
	// The budget gets no status, like one with maxUnavailable for the Pods of a Job.
	expectations.Create(ctx, workload.Client, &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: job.Namespace, Name: "of-a-job"},
		Spec:       policyv1.PodDisruptionBudgetSpec{MaxUnavailable: new(intstr.FromInt32(0)), Selector: &metav1.LabelSelector{MatchLabels: job.Labels}},
	})
	others := h.pods("web", 3)
	for _, pod := range others {
		expectations.RunPod(ctx, workload.Client, pod)
	}

	closeWindow(sm)
	for _, pod := range others {
		Eventually(expectations.Gone(ctx, workload.Client, pod)).Should(BeTrue(), pod.Name)
	}
	Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(ContainSubstring("disruption budget of-a-job"))
	Expect(expectations.Get(ctx, workload.Client, job)(Default).DeletionTimestamp).To(BeNil())

	expectations.Delete(ctx, workload.Client, job)
	expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
})
