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
	"encoding/json"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("holdUntilTainted with a KubeadmConfig", func() {
	inList := And(ContainSubstring("key: dedicated"), ContainSubstring("key: "+v1alpha1.PendingTaint))
	inArgument := ContainSubstring("dedicated=ml:NoSchedule," + v1alpha1.PendingTaint + ":NoSchedule")

	DescribeTable("adds the pending taint to the user's taints in the bootstrap data", func(name string, bootstrap func(*v1alpha1.ScheduledMachine), haveTaints OmegaMatcher) {
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, name, bootstrap,
			environment.Taints("workload=batch:NoSchedule"),
			func(sm *v1alpha1.ScheduledMachine) { sm.Spec.HoldUntilTainted = true }))
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ObjectsValidCondition)).Should(Equal("True/Accepted"))
		Expect(expectations.Condition(ctx, env.Client, sm, v1alpha1.MachineUpToDateCondition)(Default)).To(Equal("True/UpToDate"))

		secret := expectations.Get(ctx, env.Client, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: name}})(Default)
		Expect(string(secret.Data["value"])).To(haveTaints)
		node := expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})(Default)
		Expect(node.Spec.Taints).To(And(ContainElement(HaveField("Key", "workload")), Not(ContainElement(HaveField("Key", v1alpha1.PendingTaint)))))
	},
		Entry("embedded", "hold-embedded", embedded(registration), inList),
		Entry("cloned", "hold-cloned", func(sm *v1alpha1.ScheduledMachine) {
			template := &bootstrapv1.KubeadmConfigTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
			Expect(json.Unmarshal([]byte(registration), &template.Spec.Template.Spec)).To(Succeed())
			expectations.Create(ctx, env.Client, template)
			sm.Spec.BootstrapSpec = nil
			sm.Spec.BootstrapRef = &v1alpha1.TemplateReference{APIGroup: bootstrapv1.GroupVersion.Group, Kind: "KubeadmConfigTemplate", Name: template.Name}
		}, inList),
		Entry("with a v1beta2 kubelet argument", "hold-v1beta2", embedded(`{"joinConfiguration": {"nodeRegistration": {
			"kubeletExtraArgs": [{"name": "register-with-taints", "value": "dedicated=ml:NoSchedule"}]}}}`), inArgument),
		Entry("with a v1beta1 kubelet argument", "hold-v1beta1", func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.BootstrapSpec = environment.Embedded("bootstrap.cluster.x-k8s.io/v1beta1", "KubeadmConfig",
				`{"joinConfiguration": {"nodeRegistration": {"kubeletExtraArgs": {"register-with-taints": "dedicated=ml:NoSchedule"}}}}`)
		}, inArgument),
	)
})
