//go:build e2e && periodic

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

package kubeadm_test

import (
	"fmt"
	"maps"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("With labelsAndTaints, a host runs the Pods of its empty pool and no others", func() {
	const name = "night"
	ofPool := map[string]string{"node.cluster.x-k8s.io/pool": "batch"}
	var pool *clusterv1.MachineDeployment
	reserved := func(md *clusterv1.MachineDeployment) {
		taint := environment.ParseTaint(batch)
		md.Spec.Template.Labels = maps.Clone(ofPool)
		md.Spec.Template.Spec.Taints = []clusterv1.MachineTaint{{Key: taint.Key, Value: taint.Value, Effect: taint.Effect, Propagation: clusterv1.MachineTaintPropagationAlways}}
		pool = md
	}
	var intolerant []*corev1.Pod
	for i := range 10 {
		intolerant = append(intolerant, createPod(fmt.Sprint(name, "-", i), name, func(p *corev1.Pod) { p.Spec.Tolerations = nil }))
	}
	selectsPool := createPod(name+"-of-pool", name, func(p *corev1.Pod) { p.Spec.NodeSelector = ofPool })

	sm := create(name, embedded(registration), followingPool(name, reserved), func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.TemplatesFrom.LabelsAndTaints = true
		sm.Spec.NodeTaints = nil
	})
	expectRunning(selectsPool)
	Expect(selectsPool.Spec.NodeName).To(Equal(name))
	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	for _, pod := range intolerant {
		Expect(expectations.Get(ctx, workload.Client, pod)(Default).Spec.NodeName).To(BeEmpty(), "Pod %s", pod.Name)
	}

	By("checking that the pool was never scaled, and selects no Machine")
	Expect(expectations.Get(ctx, env.Client, pool)(Default)).To(And(HaveField("Spec.Replicas", HaveValue(BeZero())), HaveField("Generation", int64(1))))
	selected := &clusterv1.MachineList{}
	Expect(env.Client.List(ctx, selected, client.MatchingLabels(pool.Spec.Selector.MatchLabels))).To(Succeed())
	Expect(selected.Items).To(BeEmpty())
})
