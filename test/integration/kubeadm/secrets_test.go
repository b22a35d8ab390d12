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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("An unrelated Secret with the name of the bootstrap data", func() {
	It("is never modified, and is reported before any object is created", func() {
		const open, pause = time.Hour, 7 * time.Hour
		edge := now.TransitionTime()
		var day v1alpha1.Schedule
		for at := range 3 {
			from := edge.Add(time.Duration(at) * (open + pause))
			day.Windows = append(day.Windows, environment.Window(from, from.Add(open)).Windows...)
		}

		secrets := map[*v1alpha1.ScheduledMachine]*corev1.Secret{}
		for name, secret := range map[string]*corev1.Secret{
			"secret-opaque": {Type: corev1.SecretTypeOpaque},
			"secret-other": {Type: clusterv1.ClusterSecretType, ObjectMeta: metav1.ObjectMeta{
				Labels:          map[string]string{clusterv1.ClusterNameLabel: cluster},
				OwnerReferences: []metav1.OwnerReference{{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: cluster, UID: workload.Cluster.UID}},
			}},
		} {
			secret.Namespace, secret.Name, secret.Data = environment.Namespace, name, map[string][]byte{"value": []byte("theirs")}
			expectations.Create(ctx, env.Client, secret)
			sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, name, embedded(registration),
				func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = day }))
			secrets[sm] = secret.DeepCopy()
		}
		expectTold := func(conditionType string) {
			GinkgoHelper()
			for sm := range secrets {
				Eventually(expectations.Condition(ctx, env.Client, sm, conditionType)).Should(Equal("False/NameTaken"))
				Expect(expectations.Message(ctx, env.Client, sm, conditionType)(Default)).To(HavePrefix("Secret " + sm.Name + " exists and does not belong to this ScheduledMachine"))
				Expect(expectations.ChildKinds(ctx, env.Client, sm)(Default)).To(BeEmpty())
				Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(sm), &bootstrapv1.KubeadmConfig{})).To(expectations.BeNotFound)
			}
		}

		expectTold(v1alpha1.ObjectsValidCondition)
		for range day.Windows {
			now.Jump(edge)
			expectTold(v1alpha1.MachineReadyCondition)
			now.Jump(edge.Add(open))
			for sm := range secrets {
				expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
			}
			expectTold(v1alpha1.ObjectsValidCondition)
			edge = edge.Add(open + pause)
		}
		for _, before := range secrets {
			Expect(expectations.Get(ctx, env.Client, before.DeepCopy())(Default)).To(Equal(before))
			expectations.Delete(ctx, env.Client, before.DeepCopy())
		}
		now.Jump(edge)
		for sm := range secrets {
			Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		}
	})
})
