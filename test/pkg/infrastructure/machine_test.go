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

package infrastructure_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/simulated"
)

// beating makes a machine send frequent heartbeats.
func beating(s *set) {
	s.hostMachine.Spec.Simulated.HeartbeatInterval = &metav1.Duration{Duration: 200 * time.Millisecond}
}

// dedicated makes a Node register with a taint.
func dedicated(s *set) {
	s.config.Spec.NodeTaints = append(s.config.Spec.NodeTaints, hostbootstrapv1.NodeTaint{Key: "dedicated", Value: "ml", Effect: corev1.TaintEffectNoSchedule})
}

func leaseOf(node string) *coordinationv1.Lease {
	return &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: corev1.NamespaceNodeLease, Name: node}}
}

// writes returns the simulated machines' writes to a Node.
func writes(name string) []controlplane.AuditEvent {
	GinkgoHelper()
	return expectations.Writes(workload.ControlPlane, func(e controlplane.AuditEvent) bool { return e.UserAgent == simulated.UserAgent }, "nodes", client.ObjectKey{Name: name})
}

var _ = Describe("A Machine", func() {
	It("registers a Node from its HostConfig, becomes Ready after the delay, and sends heartbeats", func() {
		s := create("joins", beating, func(s *set) {
			s.hostMachine.Spec.Simulated.ReadyAfter = &metav1.Duration{Duration: 2 * time.Second}
			s.config.Spec.NodeLabels = map[string]string{"example.com/zone": "a"}
			s.config.Spec.NodeTaints = []hostbootstrapv1.NodeTaint{{Key: "node.cluster.x-k8s.io/uninitialized", Effect: corev1.TaintEffectNoSchedule}}
			dedicated(s)
		})
		Eventually(node("joins")).ShouldNot(Satisfy(util.IsNodeReady))
		joined, id := node("joins")(Default), "host://"+environment.Namespace+"/joins"
		Expect(joined.Spec.ProviderID).To(Equal(id))
		Expect(joined.Labels).To(And(
			HaveKeyWithValue("example.com/zone", "a"), HaveKeyWithValue(corev1.LabelHostname, "joins"), HaveKeyWithValue(corev1.LabelOSStable, "linux")))
		Expect(joined.Status.NodeInfo.KubeletVersion).To(Equal("v1.36.3"))

		Expect(ready(s).UID).To(Equal(joined.UID))
		// The creation timestamp is rounded down to a second, so the measured time is never too short.
		Expect(time.Since(joined.CreationTimestamp.Time)).To(BeNumerically(">=", 2*time.Second))
		Eventually(node("joins")).Should(HaveField("Spec.Taints", HaveExactElements(HaveField("Key", "dedicated"))),
			"Cluster API removes the uninitialized taint, and Kubernetes removes the not-ready taint")

		Eventually(expectations.Condition(ctx, env.Client, s.machine, clusterv1.MachineReadyCondition)).Should(HavePrefix("True/"))
		Expect(s.machine.Spec.ProviderID).To(Equal(id))
		Expect(s.machine.Status.Addresses).To(ConsistOf(clusterv1.MachineAddress{Type: clusterv1.MachineHostName, Address: "joins"}))
		data := expectations.Get(ctx, env.Client, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.config.Namespace, Name: s.config.Name}})(Default)
		Expect(data.Labels).To(HaveKeyWithValue(clusterv1.ClusterNameLabel, workload.Cluster.Name))
		Expect(data.Type).To(Equal(clusterv1.ClusterSecretType))

		lease, version := expectations.Get(ctx, workload.Client, leaseOf("joins")), node("joins")(Default).ResourceVersion
		before := lease(Default).Spec.RenewTime.Time
		Eventually(lease).Should(HaveField("Spec.RenewTime.Time", BeTemporally(">", before)))
		Eventually(node("joins")).ShouldNot(HaveField("ResourceVersion", version))
	})

	It("stops writing its Node after Cluster API drains and deletes it", func() {
		s := create("drained", beating)
		ready(s)
		pod := &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "evicted", Finalizers: []string{"example.com/hold"}},
			Spec: corev1.PodSpec{
				NodeName: "drained",
				Containers: []corev1.Container{{Name: "c", Image: "none", SecurityContext: &corev1.SecurityContext{
					RunAsNonRoot: ptr.To(true), AllowPrivilegeEscalation: ptr.To(false),
					Capabilities:   &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
					SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
				}}},
				Tolerations: []corev1.Toleration{{Operator: corev1.TolerationOpExists}},
			},
		}
		Expect(workload.Client.Create(ctx, pod)).To(Succeed())
		Expect(env.Client.Delete(ctx, s.machine)).To(Succeed())
		Eventually(expectations.Get(ctx, workload.Client, pod)).Should(And(
			HaveField("DeletionTimestamp", Not(BeNil())), HaveField("DeletionGracePeriodSeconds", HaveValue(BeZero())), HaveField("Status.Phase", corev1.PodSucceeded)),
			"the Pod is evicted and stopped, and only its finalizer remains")
		Expect(expectations.Gone(ctx, env.Client, s.hostMachine)(Default)).To(BeFalse())
		Expect(node("drained")(Default)).To(Satisfy(util.IsNodeReady), "the machine keeps running during the drain")
		expectations.Edit(ctx, workload.Client, pod, func(pod *corev1.Pod) { pod.Finalizers = nil })

		expectations.Delete(ctx, env.Client, s.machine)
		Expect(absent("drained")(Default)).To(BeTrue())
		deletions := expectations.Writes(workload.ControlPlane, func(e controlplane.AuditEvent) bool { return e.Verb == "delete" }, "nodes", client.ObjectKey{Name: "drained"})
		Expect(deletions).To(ConsistOf(HaveField("UserAgent", HavePrefix(capi.User))))
		Consistently(absent("drained")).Should(BeTrue())
		last := writes("drained")
		Expect(last[len(last)-1].Received).To(BeTemporally("<", deletions[0].Received))
	})

	It("deletes its Node if only the HostMachine is deleted", func() {
		s := create("alone")
		ready(s)
		expectations.Delete(ctx, env.Client, s.hostMachine)
		Expect(absent("alone")(Default)).To(BeTrue())
		Expect(expectations.Gone(ctx, workload.Client, leaseOf("alone"))(Default)).To(BeTrue())
	})

	It("does not recreate a deleted Node until it registers again", func() {
		s := create("deleted", beating, dedicated)
		first, cluster := ready(s), client.ObjectKeyFromObject(workload.Cluster)
		expectations.Edit(ctx, workload.Client, first, func(n *corev1.Node) {
			n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: "admin", Effect: corev1.TaintEffectNoSchedule})
		})
		Expect(workload.Client.Delete(ctx, first)).To(Succeed())
		Consistently(absent("deleted")).Should(BeTrue())
		Expect(env.Backend.SetReady(cluster, "deleted", true)).To(MatchError(ContainSubstring("RecreateNode")))

		Expect(env.Backend.RecreateNode(ctx, cluster, "deleted")).To(Succeed())
		second := node("deleted")(Default)
		Expect(second.UID).NotTo(Equal(first.UID))
		Expect(second.Spec.ProviderID).To(Equal(first.Spec.ProviderID))
		Expect(second.Spec.Taints).To(And(ContainElement(HaveField("Key", "dedicated")), Not(ContainElement(HaveField("Key", "admin")))))
		Eventually(node("deleted")).Should(And(Satisfy(util.IsNodeReady), HaveField("Annotations", HaveKeyWithValue(clusterv1.MachineAnnotation, "deleted"))),
			"Cluster API manages the new Node")
	})

	It("does not modify another Machine's Node", func() {
		foreign := expectations.Create(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "taken"}, Spec: corev1.NodeSpec{ProviderID: "other://taken"}})
		s := create("taken")
		Eventually(func() int {
			tried, err := workload.Audit(func(e controlplane.AuditEvent) bool {
				return e.Write() && e.Resource == "nodes" && e.Name == "taken" && e.UserAgent == simulated.UserAgent
			})
			Expect(err).NotTo(HaveOccurred())
			return len(tried)
		}).Should(BeNumerically(">", 1), "the machine keeps trying to register")
		Expect(writes("taken")).To(BeEmpty())
		By("deleting the other Node")
		Expect(workload.Client.Delete(ctx, foreign)).To(Succeed())
		Expect(ready(s).Spec.ProviderID).To(HavePrefix("host://"))
	})

	It("reports bootstrap data in an unknown format", func() {
		expectations.Create(ctx, env.Client, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "cloud-init"}, Data: map[string][]byte{"value": []byte("#cloud-config\nruncmd: []\n")},
		})
		s := create("wrong", func(s *set) { s.machine.Spec.Bootstrap = clusterv1.Bootstrap{DataSecretName: ptr.To("cloud-init")} })
		Eventually(expectations.Condition(ctx, env.Client, s.hostMachine, clusterv1.ReadyCondition)).Should(Equal("False/" + infrav1.ProvisioningFailedReason))
		Expect(expectations.Message(ctx, env.Client, s.hostMachine, clusterv1.ReadyCondition)(Default)).To(ContainSubstring("it does not come from a KubeadmConfig"))
	})

	It("does not adopt a Secret that does not belong to the Cluster", func() {
		expectations.Create(ctx, env.Client, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "other"}})
		s := create("other")
		Eventually(expectations.Condition(ctx, env.Client, s.config, clusterv1.ReadyCondition)).Should(Equal("False/" + hostbootstrapv1.DataSecretNotOursReason))
		Expect(s.config.Status.DataSecretName).To(BeEmpty())
	})
})

var _ = DescribeTable("The API server rejects a HostMachine with", func(spec, because string) {
	o := &infrav1.HostMachine{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "refused"}}
	expectations.Create(ctx, env.Client, o)
	err := env.Client.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"spec":`+spec+`}`)))
	Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
	Expect(err).To(MatchError(ContainSubstring(because)))
},
	Entry("an unknown backend", `{"backend":"cloud"}`, "spec.backend"),
	Entry("a negative delay", `{"simulated":{"readyAfter":"-1s"}}`, "spec.simulated.readyAfter"),
	Entry("a delay without a unit", `{"simulated":{"joinAfter":"5"}}`, "spec.simulated.joinAfter"),
	Entry("settings for a different backend", `{"backend":"kubelet","simulated":{"nodeName":"n"}}`, "spec.simulated"),
)
