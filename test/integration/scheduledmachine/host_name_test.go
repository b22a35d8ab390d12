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

package scheduledmachine_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// waitForPromptDryRuns waits until a dry run of a new kind returns quickly. For the first seconds after a CRD is
// created, the API server delays each creation by two seconds. The manager's dry run would time out, and would not be
// retried for a minute.
func waitForPromptDryRuns(apiVersion, kind string) {
	GinkgoHelper()
	Eventually(func() error {
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		return env.Client.Create(ctx, &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"namespace": environment.Namespace, "name": "probe"},
		}}, client.DryRunAll)
	}).Should(Succeed())
}

var _ = It("A ScheduledMachine with a GCPMachine waits as long as another namespace has one of its name", func() {
	apiVersion := infrav1.GroupVersion.Group + "/v1beta1"
	installKind(infrav1.GroupVersion.Group, "GCPMachine")
	waitForPromptDryRuns(apiVersion, "GCPMachine")
	other := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": apiVersion, "kind": "GCPMachine", "metadata": map[string]any{"namespace": "other-tenant", "name": "same-name"},
	}}
	Expect(env.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: other.GetNamespace()}})).To(Succeed())
	Expect(env.Client.Create(ctx, other)).To(Succeed())

	sm := create(other.GetName(), func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.InfrastructureSpec = environment.Embedded(apiVersion, "GCPMachine", `{}`)
	})
	Eventually(message(sm, v1alpha1.MachineReadyCondition)).Should(ContainSubstring("another namespace has a GCPMachine of that name"))
	Expect(existingKinds(sm)(Default)).To(BeEmpty())

	Expect(env.Client.Delete(ctx, other)).To(Succeed())
	Eventually(func(g Gomega) *v1alpha1.ScheduledMachine {
		now.Jump(now.Now().Add(10 * time.Second))
		return expectations.Get(ctx, env.Client, sm)(g)
	}).Should(HaveField("Status.MachineRef", Not(BeNil())))
})
