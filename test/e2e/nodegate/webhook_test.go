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

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

const (
	// webhookNamespace holds the webhook's Service, and the Pods that stand for its server.
	webhookNamespace = "policy"
	// gateNamespace holds the DaemonSet that the NodeGate waits for.
	gateNamespace = "storage"
)

// addUnavailableWebhook adds a webhook whose Pod runs on a worker, and that answers as after the last worker has left. It rejects
// each write to a Pod or a Lease.
func addUnavailableWebhook(ctx context.Context, c client.Client) {
	GinkgoHelper()
	createNamespace(ctx, c, webhookNamespace)
	server := expectations.Create(ctx, c, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: webhookNamespace, Name: "policy", Labels: map[string]string{"app": "policy"}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "server", Image: images.Workload}}},
	})
	Eventually(expectations.Get(ctx, c, server)).Should(HaveField("Status.Phase", corev1.PodRunning))

	service := expectations.Create(ctx, c, &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: webhookNamespace, Name: "policy"},
		Spec:       corev1.ServiceSpec{Selector: server.Labels, ClusterIP: corev1.ClusterIPNone}, // Without an address, each call fails at once.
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
			FailurePolicy:           new(admissionv1.Fail),
			SideEffects:             new(admissionv1.SideEffectClassNone),
			AdmissionReviewVersions: []string{"v1"},
		}},
	})
	Eventually(createPodIn(ctx, c, webhookNamespace)).Should(beRejected)
}

var beRejected = MatchError(ContainSubstring(`failed calling webhook "policy.example.com"`))

// createPodIn returns a function that makes a dry run.
func createPodIn(ctx context.Context, c client.Client, namespace string) func() error {
	return func() error {
		pod := expectations.NewPod("probe", "")
		pod.Namespace = namespace
		return c.Create(ctx, pod, client.DryRunAll)
	}
}

// exemptWake runs the command that the forecast prints for the webhook.
func exemptWake(ctx context.Context, env *environment.Environment, workload *environment.Workload) {
	GinkgoHelper()
	command := expectations.RunPlugin(ctx, env, "explain", "cluster/"+workload.Cluster.Name,
		"-o", `jsonpath={.items[*].nextClosing[*].findings[?(@.effect=="PreventsWake")].command}`)
	Expect(string(command)).To(HavePrefix("kubectl patch"))
	expectations.Paste(ctx, workload, string(command))

	Eventually(createPodIn(ctx, workload.Client, webhookNamespace)).Should(Succeed())
	Expect(createPodIn(ctx, workload.Client, metav1.NamespaceDefault)()).To(beRejected)
}

// createNamespace creates a Namespace that admits privileged Pods.
func createNamespace(ctx context.Context, c client.Client, name string) {
	GinkgoHelper()
	labels := map[string]string{"pod-security.kubernetes.io/enforce": "privileged"}
	Expect(c.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: labels}})).To(Succeed())
}
