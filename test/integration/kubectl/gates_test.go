//go:build integration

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

package kubectl_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("explain names the NodeGate of a Node, the Pod that it waits for, and the cause", func() {
	const namespace, key = "cni", "example.com/cni-not-ready"
	expectations.Create(ctx, workload.Client, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{
		Name: namespace, Labels: map[string]string{"pod-security.kubernetes.io/enforce": "privileged"},
	}})
	expectations.Create(ctx, workload.Client, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "default"}})
	ds := expectations.Create(ctx, workload.Client, environment.DaemonSet("cni"), func(ds *appsv1.DaemonSet) {
		ds.Namespace, ds.Spec.Template.Spec.NodeName = namespace, "worker-7"
	})
	node := expectations.Create(ctx, workload.Client, expectations.NewNode("worker-7"))
	taint(node.Name, key+":NoSchedule")
	pod := expectations.Create(ctx, workload.Client, environment.DaemonPod(ds, node.Name))
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "agent", Image: "cni:v2", State: corev1.ContainerState{
		Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull", Message: "not found"},
	}}}
	Expect(workload.Client.Status().Update(ctx, pod)).To(Succeed())
	sm := create(cluster, "not-gated", v1alpha1.ReadyCondition, "True/Ready")
	g := expectations.Create(ctx, env.Client, environment.NodeGate(ds), func(g *v1alpha1.NodeGate) {
		g.Spec.ClusterSelector.MatchLabels = map[string]string{clusterv1.ClusterNameLabel: cluster}
	})
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, g) })

	const want = "NodeGate cni keeps Pods off Node worker-7 of Cluster my-cluster with the taint " + key + ".\n" +
		"  Pod cni/cni-worker-7 is not Ready: image cni:v2 cannot be pulled: not found.\n"
	Expect(mustKubectl("5spot", "explain", "node/worker-7")).To(HavePrefix(want))
	Eventually(mustKubectl).WithArguments("5spot", "explain", "nodegate/cni").Should(MatchRegexp(`Node worker-7 of Cluster my-cluster .*cni-worker-7`))
	Expect(mustKubectl("5spot", "explain", sm.Name)).To(ContainSubstring("NodeGate cni does not keep Pods off Node not-gated"))
})
