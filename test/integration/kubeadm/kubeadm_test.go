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

// Package kubeadm_test tests ScheduledMachines with Cluster API's kubeadm bootstrap provider and simulated nodes.
// test/e2e/kubeadm covers real nodes.
package kubeadm_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

const cluster = "kubeadm"

var (
	env      *environment.Environment
	workload *environment.Workload
	now      = &environment.Clock{}
	ctx      context.Context
)

func TestKubeadm(t *testing.T) { expectations.Run(t, "kubeadm bootstrap provider") }

var _ = BeforeSuite(func() {
	// The garbage collector deletes the objects that the kubeadm provider creates.
	ctx, env = expectations.Start(environment.Options{Kubeadm: true, ControllerManager: true, CoreUnlimited: true})
	var err error
	workload, err = env.AddWorkload(ctx, cluster, controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})
})

// registration makes a Node register with a taint and a label.
const registration = `{"joinConfiguration": {"nodeRegistration": {
	"taints": [{"key": "dedicated", "value": "ml", "effect": "NoSchedule"}],
	"kubeletExtraArgs": [{"name": "node-labels", "value": "pool=night"}]
}}}`

// embedded bootstraps the Node with an embedded KubeadmConfig of the given spec.
func embedded(spec string) func(*v1alpha1.ScheduledMachine) {
	return func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.BootstrapSpec = environment.Embedded(bootstrapv1.GroupVersion.String(), "KubeadmConfig", spec)
	}
}

var _ = Describe("A ScheduledMachine whose Node kubeadm bootstraps", func() {
	DescribeTable("gets a Node with fresh bootstrap data in each window", func(name string, bootstrap func(*v1alpha1.ScheduledMachine)) {
		edge := now.TransitionTime()
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, name, bootstrap,
			environment.Taints("workload=batch:NoSchedule"),
			func(sm *v1alpha1.ScheduledMachine) {
				sm.Spec.Schedule = environment.Window(edge.Add(-time.Hour), edge)
			}))
		config := &bootstrapv1.KubeadmConfig{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: name}}
		data := &corev1.Secret{ObjectMeta: config.ObjectMeta}

		var tokens []string
		for day := range 2 {
			now.Jump(edge.Add(-time.Hour).AddDate(0, 0, day))
			Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
			node := expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})(Default)
			Expect(node.Labels).To(HaveKeyWithValue("pool", "night"))
			Expect(expectations.NodeTaints(ctx, workload.Client, name)(Default)).To(ConsistOf("dedicated=ml:NoSchedule", "workload=batch:NoSchedule"))

			token := expectations.Get(ctx, env.Client, config)(Default).Spec.JoinConfiguration.Discovery.BootstrapToken
			Expect(token.APIServerEndpoint).To(Equal(workload.Config().Host[len("https://"):]))
			Expect(string(expectations.Get(ctx, env.Client, data)(Default).Data["value"])).To(ContainSubstring(token.Token))
			id, _, _ := strings.Cut(token.Token, ".")
			Expect(workload.Client.Get(ctx, client.ObjectKey{Namespace: "kube-system", Name: "bootstrap-token-" + id}, &corev1.Secret{})).To(Succeed())
			Expect(tokens).NotTo(ContainElement(token.Token))
			tokens = append(tokens, token.Token)

			now.Jump(edge.AddDate(0, 0, day))
			expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
			Eventually(expectations.ChildKinds(ctx, env.Client, sm)).Should(BeEmpty())
			for _, o := range []client.Object{config, data} {
				Eventually(func() error { return env.Client.Get(ctx, client.ObjectKeyFromObject(o), o) }).Should(expectations.BeNotFound)
			}
			Expect(workload.Client.Get(ctx, client.ObjectKey{Name: name}, node)).To(expectations.BeNotFound)
		}
	},
		Entry("from an embedded KubeadmConfig", "embedded", embedded(registration)),
		Entry("from a KubeadmConfigTemplate", "cloned", func(sm *v1alpha1.ScheduledMachine) {
			template := &bootstrapv1.KubeadmConfigTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "night"}}
			Expect(json.Unmarshal([]byte(registration), &template.Spec.Template.Spec)).To(Succeed())
			expectations.Create(ctx, env.Client, template)
			sm.Spec.BootstrapSpec = nil
			sm.Spec.BootstrapRef = &v1alpha1.TemplateReference{APIGroup: bootstrapv1.GroupVersion.Group, Kind: "KubeadmConfigTemplate", Name: template.Name}
		}),
	)
})
