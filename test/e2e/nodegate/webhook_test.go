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

package nodegate_test

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const (
	// webhookNamespace holds the webhook's Service, and the Pods that stand for its server.
	webhookNamespace = "policy"
	// gateNamespace holds the DaemonSet that the NodeGate waits for.
	gateNamespace = "storage"
)

// addUnavailableWebhook adds a webhook whose Service has no endpoints, as after the last worker has left. It rejects
// each write to a Pod or a Lease, except in the namespaces that the guide exempts.
func addUnavailableWebhook(ctx context.Context, c client.Client) {
	GinkgoHelper()
	createNamespace(ctx, c, webhookNamespace)
	service := expectations.Create(ctx, c, &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: webhookNamespace, Name: "policy"},
		Spec:       corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone}, // Without an address, each call fails at once.
	})
	expectations.Create(ctx, c, &admissionv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: "policy"},
		Webhooks: []admissionv1.ValidatingWebhook{{
			Name:         "policy.example.com",
			ClientConfig: admissionv1.WebhookClientConfig{Service: &admissionv1.ServiceReference{Namespace: service.Namespace, Name: service.Name}},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.OperationAll},
				Rule:       admissionv1.Rule{APIGroups: []string{"*"}, APIVersions: []string{"*"}, Resources: []string{"pods", "pods/status", "pods/binding", "leases"}},
			}},
			NamespaceSelector: &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
				{Key: corev1.LabelMetadataName, Operator: metav1.LabelSelectorOpNotIn, Values: exemptNamespaces()},
			}},
			FailurePolicy:           new(admissionv1.Fail),
			SideEffects:             new(admissionv1.SideEffectClassNone),
			AdmissionReviewVersions: []string{"v1"},
		}},
	})
	Eventually(func() error { return c.Create(ctx, expectations.NewPod("probe", ""), client.DryRunAll) }).Should(
		MatchError(ContainSubstring(`failed calling webhook "policy.example.com"`)))
}

// exemptNamespaces returns those namespaces of this cluster that the guide lists for a webhook's namespaceSelector.
func exemptNamespaces() (namespaces []string) {
	GinkgoHelper()
	section, err := doctest.ReadSection("docs/how-to/sleep.md", "Prepare a Cluster without other workers")
	Expect(err).NotTo(HaveOccurred())
	_, list, _ := strings.Cut(section.Text, "`namespaceSelector`")
	for namespace, phrase := range map[string]string{
		webhookNamespace:          "The webhook's own namespace",
		metav1.NamespaceSystem:    "`kube-system`",
		corev1.NamespaceNodeLease: "`kube-node-lease`",
		agent.Namespace:           "`aether-system`",
		gateNamespace:             "each DaemonSet that a NodeGate waits for",
	} {
		if strings.Contains(list, phrase) {
			namespaces = append(namespaces, namespace)
		}
	}
	return namespaces
}

// createNamespace creates a Namespace that admits privileged Pods.
func createNamespace(ctx context.Context, c client.Client, name string) {
	GinkgoHelper()
	labels := map[string]string{"pod-security.kubernetes.io/enforce": "privileged"}
	Expect(c.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: labels}})).To(Succeed())
}
