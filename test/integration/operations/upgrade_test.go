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

package operations_test

import (
	"errors"
	"os"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// createStored creates an object that v0.1.2 stored.
func createStored[T client.Object](c client.Client, name string, o T) T {
	GinkgoHelper()
	data, err := os.ReadFile("../../../hack/compatibility/released/stored/v0.1.2/" + name + ".yaml")
	Expect(errors.Join(err, yaml.UnmarshalStrict(data, o))).To(Succeed())
	o.SetResourceVersion("")
	return expectations.Create(ctx, c, o)
}

var _ = It("After an upgrade, a stored NodeGate holds its Node until the agent is ready", expectations.Periodic, func() {
	start(environment.Options{})
	daemonSet := expectations.Create(ctx, workload.Client, environment.DaemonSet("cni"))
	node := createStored(workload.Client, "gated-node", &corev1.Node{})
	expectations.Edit(ctx, workload.Client, node, func(n *corev1.Node) { n.Spec.Taints = n.Spec.Taints[:1] }) // Remove the not-ready taint that the API server has added.
	stored := node.DeepCopy().Spec.Taints
	nodeGate := createStored(env.Client, "nodegate", &v1alpha1.NodeGate{})
	now := &environment.Clock{}
	if added := stored[0].TimeAdded.Time; added.After(now.Now()) {
		now.Jump(added)
	}
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})

	Eventually(expectations.Get(ctx, env.Client, nodeGate)).Should(HaveField("Status.GatedNodes", HaveValue(BeEquivalentTo(1))))
	Expect(expectations.Get(ctx, workload.Client, node)(Default).Spec.Taints).To(Equal(stored))
	pod := expectations.Create(ctx, workload.Client, environment.DaemonPod(daemonSet, node.Name))
	expectations.ReportReady(ctx, workload.Client, pod, corev1.ConditionTrue, now.Now())
	Eventually(expectations.NodeTaints(ctx, workload.Client, node.Name)).Should(BeEmpty())
})
