//go:build periodic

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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
)

func versionless(sm *v1alpha1.ScheduledMachine) { sm.Spec.Version = "" }

var _ = Describe("A KubeadmConfig", func() {
	machine := func(sm *v1alpha1.ScheduledMachine) func(Gomega) *clusterv1.Machine {
		return expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}})
	}

	It("uses the control plane's version if spec.version is unset", func() {
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, "versionless", versionless,
			embedded(`{"joinConfiguration":{"nodeRegistration":{"criSocket":"unix:///var/run/containerd/containerd.sock"}}}`)))
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(machine(sm)(Default).Spec.Version).To(Equal("v1.36.3"))
		Expect(machine(sm)(Default).Status.NodeRef.Name).To(Equal(sm.Name))
	})

	It("requires spec.version if the control plane has no version", func() {
		kubeconfig, err := env.Management.Kubeconfig(workload.Config())
		Expect(err).NotTo(HaveOccurred())
		bare, err := infrastructure.NewCluster(ctx, env.Client, infrastructure.ClusterOptions{Namespace: environment.Namespace, Name: "bare", Kubeconfig: kubeconfig})
		Expect(err).NotTo(HaveOccurred())
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(bare.Name, "versionless-bare", versionless, embedded(registration)))
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("False/VersionMissing"))
		Expect(expectations.Message(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)(Default)).To(And(HavePrefix("spec.version: "), ContainSubstring("Cluster bare")))
		Expect(expectations.ChildKinds(ctx, env.Client, sm)(Default)).To(BeEmpty())
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Version = "v1.36.3" })
		Eventually(machine(sm)).Should(HaveField("Spec.Version", "v1.36.3"))
	})

	It("is rejected without a trace of its files in the status or the Events", func() {
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, "rejected-file",
			embedded(`{"files":[{"path":"/etc/token","content":"hunter2","contentFrom":{"secret":{"name":"token","key":"value"}}}]}`)))
		omitsTheFile := And(ContainSubstring("spec.files[0]: Invalid value: only one of content"), Not(ContainSubstring("hunter2")))
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)).Should(omitsTheFile)
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.ObjectsValidCondition)).Should(omitsTheFile)
		Eventually(expectations.Events(ctx, env.Client, sm, v1alpha1.CreateFailedReason)).Should(HaveEach(omitsTheFile))
	})

	It("bootstraps a Node even if its spec is empty", func() {
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, "empty", embedded(`{}`)))
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(expectations.Condition(ctx, env.Client, sm, v1alpha1.ObjectsValidCondition)(Default)).To(Equal("True/Accepted"))
	})

	It("bootstraps a Node with a deprecated API version, and the replacement is reported", func() {
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, "outdated", embedded(`{}`), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.BootstrapSpec.APIVersion = "bootstrap.cluster.x-k8s.io/v1beta1"
		}))
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.ObjectsValidCondition)).Should(ContainSubstring("use apiVersion bootstrap.cluster.x-k8s.io/v1beta2"))
	})

	It("is named in status if it produces no bootstrap data within two minutes", func() {
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, "not-worker", embedded(`{"joinConfiguration":{"controlPlane":{}}}`)))
		message := expectations.Message(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)
		Eventually(message).Should(ContainSubstring("DataSecretAvailable: Condition not yet reported"))
		now.Jump(now.Now().Add(2 * time.Minute))
		Eventually(message).Should(ContainSubstring("check the status of KubeadmConfig not-worker, and search the bootstrap provider's logs for its name"))
	})
})
