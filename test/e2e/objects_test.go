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

package e2e_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

type change = func(*v1alpha1.ScheduledMachine)

func schedule(s v1alpha1.Schedule) change {
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = s }
}

// create creates a ScheduledMachine on a real node. After the test, it deletes the ScheduledMachine and checks that
// nothing remains. If the test failed, it first adds the node's logs to the report.
func create(name string, changes ...change) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	sm := environment.ScheduledMachine(cluster, name, changes...)
	sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"backend":"kubelet"}`)
	expectations.Create(ctx, env.Client, sm)
	DeferCleanup(func() {
		if n, err := env.Kubelets.Node(client.ObjectKeyFromObject(sm)); err == nil && CurrentSpecReport().Failed() {
			AddReportEntry("logs of node "+name, n.Log())
		}
		Expect(client.IgnoreNotFound(env.Client.Delete(ctx, sm))).To(Succeed())
		Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue())
		expectNothingOf(sm)
	})
	return sm
}

// createTainted is like create, but waits until the taints are applied.
func createTainted(name string, changes ...change) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	sm := create(name, changes...)
	Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
	return sm
}

// expectNothingOf checks that no object of a ScheduledMachine remains.
func expectNothingOf(sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	Expect(expectations.ChildKinds(ctx, env.Client, sm)(Default)).To(BeEmpty())
	_, err := env.Kubelets.Node(client.ObjectKeyFromObject(sm))
	Expect(err).To(HaveOccurred(), "the node should have been deleted")
	Expect(workload.Client.Get(ctx, client.ObjectKey{Name: sm.Name}, &corev1.Node{})).To(expectations.BeNotFound)
}

func condition(sm *v1alpha1.ScheduledMachine, conditionType string) func(Gomega) string {
	return expectations.Condition(ctx, env.Client, sm, conditionType)
}

func machineUID(name string) func() types.UID {
	return func() types.UID {
		m := &clusterv1.Machine{}
		if err := env.Client.Get(ctx, client.ObjectKey{Namespace: environment.Namespace, Name: name}, m); err != nil {
			return ""
		}
		return m.UID
	}
}

// nodeOf returns the Node of a ScheduledMachine.
func nodeOf(sm *v1alpha1.ScheduledMachine) *corev1.Node {
	GinkgoHelper()
	n := &corev1.Node{}
	Expect(workload.Client.Get(ctx, client.ObjectKey{Name: sm.Name}, n)).To(Succeed())
	return n
}

// host returns the real node behind a Node object.
func host(sm *v1alpha1.ScheduledMachine) *nodes.Node {
	GinkgoHelper()
	n, err := env.Kubelets.Node(client.ObjectKeyFromObject(sm))
	Expect(err).NotTo(HaveOccurred())
	return n
}

// ourWrites returns the manager's writes to a Node.
func ourWrites(node string) []controlplane.AuditEvent {
	GinkgoHelper()
	return expectations.Writes(workload.ControlPlane, expectations.ByManagerExceptForNewNodes, "nodes", client.ObjectKey{Name: node})
}
