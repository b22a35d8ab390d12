//go:build e2e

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

package nodegate_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

var _ = It("A host that follows a held pool of a ClusterClass runs the Pods of that pool and no others", expectations.Periodic, func() {
	ctx, env := expectations.Start(environment.Options{Nodes: true, ControllerManager: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true}})
	workload := addClusterWithHeldWorkers(ctx, env)
	expectations.StartManager(env, environment.ManagerOptions{})
	expectations.EditTopology(ctx, env.Client, workload.Cluster,
		expectations.Variable(variables.NodeTaints, "[{key: workload, value: general, effect: NoSchedule}]"),
		environment.Workers("batch", 0, expectations.Override(variables.NodeTaints, "[{key: workload, value: batch, effect: NoSchedule}]")))

	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "default"}}
	Eventually(expectations.Get(ctx, workload.Client, account)).ShouldNot(BeNil())
	createPod := func(name string, tolerations ...corev1.Toleration) func(Gomega) *corev1.Pod {
		return expectations.Get(ctx, workload.Client, expectations.Create(ctx, workload.Client, &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name},
			Spec:       corev1.PodSpec{Tolerations: tolerations, Containers: []corev1.Container{{Name: "workload", Image: images.Workload}}},
		}))
	}
	others := []func(Gomega) *corev1.Pod{createPod("first"), createPod("second"), createPod("general", corev1.Toleration{Key: "workload", Value: "general"})}
	ofPool := createPod("batch", corev1.Toleration{Key: "workload", Value: "batch"})

	sm := expectations.Create(ctx, env.Client, environment.Follower(workload.Cluster.Name, "night", "batch", environment.AlwaysOpen()))
	Eventually(ofPool).Should(And(HaveField("Status.Phase", corev1.PodRunning), HaveField("Spec.NodeName", sm.Name)))
	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	for _, pod := range others {
		Expect(pod(Default).Spec.NodeName).To(BeEmpty())
	}
})
