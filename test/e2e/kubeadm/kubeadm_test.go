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
	"encoding/json"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const batch = "workload=batch:NoSchedule"

type change = func(*v1alpha1.ScheduledMachine)

// embedded sets bootstrapSpec to a KubeadmConfig with the given spec.
func embedded(spec string) change {
	return func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.BootstrapSpec = environment.Embedded(bootstrapv1.GroupVersion.String(), "KubeadmConfig", spec)
	}
}

// fromTemplate creates a KubeadmConfigTemplate with the given spec, and sets bootstrapRef to it.
func fromTemplate(name, spec string) change {
	GinkgoHelper()
	template := &bootstrapv1.KubeadmConfigTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}}
	Expect(json.Unmarshal([]byte(spec), &template.Spec.Template.Spec)).To(Succeed())
	expectations.Create(ctx, env.Client, template)
	return func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.BootstrapSpec = nil
		sm.Spec.BootstrapRef = &v1alpha1.TemplateReference{APIGroup: bootstrapv1.GroupVersion.Group, Kind: "KubeadmConfigTemplate", Name: name}
	}
}

// create creates a ScheduledMachine that runs on a real node. If the spec fails, the node's logs are added to its
// report.
func create(name string, changes ...change) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	onRealNode := func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"backend":"kubelet"}`)
	}
	sm := environment.ScheduledMachine(cluster, name, append([]change{environment.Taints(batch), onRealNode}, changes...)...)
	expectations.Create(ctx, env.Client, sm)
	DeferCleanup(func() {
		if node, err := env.Kubelets.Node(client.ObjectKeyFromObject(sm)); err == nil && CurrentSpecReport().Failed() {
			console, err := node.Run(ctx, "cat", "/var/log/cloud-init-output.log")
			AddReportEntry("node "+name, node.Log(), console, err)
		}
		expectations.Delete(ctx, env.Client, sm)
	})
	return sm
}

// createPod creates a Pod that tolerates the batch taint and can run only on the named Node.
func createPod(name, node string, changes ...func(*corev1.Pod)) *corev1.Pod {
	GinkgoHelper()
	taint := environment.ParseTaint(batch)
	return expectations.Create(ctx, workload.Client, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name},
		Spec: corev1.PodSpec{
			NodeSelector: map[string]string{corev1.LabelHostname: node},
			Tolerations:  []corev1.Toleration{{Key: taint.Key, Value: taint.Value, Effect: taint.Effect}},
			Containers:   []corev1.Container{{Name: "workload", Image: images.Workload}},
		},
	}, changes...)
}

var _ = Describe("A ScheduledMachine with a KubeadmConfig", func() {
	It("joins a working Node in each window, also after a reboot and from a template", func() {
		const name = "daily"
		opens := now.TransitionTime()
		closes := opens.Add(time.Hour)
		sm := create(name, embedded(registration), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.Window(opens, closes) })
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)

		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}
		config := &bootstrapv1.KubeadmConfig{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: name}}
		data := &corev1.Secret{ObjectMeta: config.ObjectMeta}
		seen := map[types.UID]bool{}
		for day, bootstrap := range []change{embedded(registration), fromTemplate("night", registration)} {
			expectations.Edit(ctx, env.Client, sm, bootstrap)
			now.Jump(opens.AddDate(0, 0, day))
			began := time.Now()
			Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
			AddReportEntry("Ready after", time.Since(began).String())
			expectations.Get(ctx, workload.Client, node)(Default)
			Expect(seen).NotTo(HaveKey(node.UID))
			seen[node.UID] = true
			Expect(node.Labels).To(HaveKeyWithValue("pool", "night"))
			Expect(expectations.NodeTaints(ctx, workload.Client, name)(Default)).To(ConsistOf(batch, "dedicated=ml:PreferNoSchedule"))
			if day == 0 {
				expectBackAfterReboot(sm, node)
			}

			p := createPod(fmt.Sprint(name, "-", day), name)
			Eventually(expectations.Get(ctx, workload.Client, p)).Should(HaveField("Status.Phase", corev1.PodRunning))

			now.Jump(closes.AddDate(0, 0, day))
			Eventually(expectations.Gone(ctx, workload.Client, p)).Should(BeTrue(), "the Node is drained")
			expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
			Expect(expectations.ChildKinds(ctx, env.Client, sm)(Default)).To(BeEmpty())
			for _, o := range []client.Object{config, data} {
				Eventually(func() error { return env.Client.Get(ctx, client.ObjectKeyFromObject(o), o) }).Should(expectations.BeNotFound)
			}
			Expect(workload.Client.Get(ctx, client.ObjectKeyFromObject(node), node)).To(expectations.BeNotFound)
		}
	})

	It("reports why kubeadm join failed, without revealing the token", func() {
		sm := create("stale", embedded(`{
			"preKubeadmCommands": ["touch /etc/kubernetes/bootstrap-kubelet.conf"],
			"postKubeadmCommands": ["grep 'token:' /run/kubeadm/kubeadm-join-config.yaml"]
		}`))
		host := &infrav1.HostMachine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
		Eventually(func() string {
			_ = env.Client.Get(ctx, client.ObjectKeyFromObject(host), host)
			return environment.Condition(host, clusterv1.ReadyCondition)
		}).Should(Equal("False/" + infrav1.BootstrapFailedReason))
		Expect(expectations.Message(ctx, env.Client, host, clusterv1.ReadyCondition)(Default)).To(And(
			ContainSubstring("/etc/kubernetes/bootstrap-kubelet.conf already exists"), ContainSubstring("token: (token)")))
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)).Should(ContainSubstring("already exists"))
	})
})

// expectBackAfterReboot checks that the node has the files from its KubeadmConfig, reboots it, and waits until the same
// Node is Ready again.
func expectBackAfterReboot(sm *v1alpha1.ScheduledMachine, node *corev1.Node) {
	GinkgoHelper()
	before := node.DeepCopy()
	host, err := env.Kubelets.Node(client.ObjectKeyFromObject(sm))
	Expect(err).NotTo(HaveOccurred())
	for _, file := range []string{"/usr/local/bin/5spot-prepare", "/tmp/5spot-prepared"} {
		Expect(host.Run(ctx, "ls", file)).Error().NotTo(HaveOccurred())
		Expect(file).NotTo(BeAnExistingFile(), "this machine has its own")
	}
	Expect(host.Reboot(ctx)).To(Succeed())
	Eventually(expectations.Get(ctx, workload.Client, node)).Should(And(
		HaveField("Status.NodeInfo.BootID", Not(Equal(before.Status.NodeInfo.BootID))), Satisfy(util.IsNodeReady)))
	Expect(node.UID).To(Equal(before.UID))
}

// registration is a KubeadmConfig spec that registers the Node with a taint and a label, and runs a script before
// `kubeadm join`.
const registration = `{
	"files": [{"path": "/usr/local/bin/5spot-prepare", "permissions": "0755", "content": "#!/bin/sh\ntest $(hostname) = {{ ds.meta_data.local_hostname }} && touch /tmp/5spot-prepared"}],
	"preKubeadmCommands": ["5spot-prepare"],
	"joinConfiguration": {"nodeRegistration": {
		"name": "{{ ds.meta_data.local_hostname }}",
		"taints": [{"key": "dedicated", "value": "ml", "effect": "PreferNoSchedule"}],
		"kubeletExtraArgs": [{"name": "node-labels", "value": "pool=night"}]
	}}
}`
