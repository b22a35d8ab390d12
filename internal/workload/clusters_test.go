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

package workload

import (
	"context"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

var prod = client.ObjectKey{Namespace: "default", Name: "prod"}

const complete = `
clusters: [{name: prod, cluster: {server: "https://prod.example.com"}}]
users: [{name: admin, user: {token: hunter2}}]
contexts: [{name: prod, context: {cluster: prod, user: admin}}]
current-context: `

func kubeconfigSecret(kubeconfig string) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: prod.Namespace, Name: SecretName(prod), Labels: map[string]string{clusterv1.ClusterNameLabel: prod.Name}},
		Data:       map[string][]byte{"value": []byte(kubeconfig)},
	}
}

func configOf(secrets, live client.Reader) (*rest.Config, error) {
	return Clusters{Secrets: secrets, Live: live}.LoadKubeconfig(context.Background(), prod)
}

func reader(secrets ...client.Object) client.Reader {
	return fake.NewClientBuilder().WithObjects(secrets...).Build()
}

func TestLoadKubeconfigExplainsInvalidKubeconfig(t *testing.T) {
	for name, c := range map[string]struct{ kubeconfig, message string }{
		"no YAML":                       {"users: [{name: a, user: {token: hunter2}}", "the value in Secret prod-kubeconfig is not a kubeconfig"},
		"another document":              {"token: hunter2", "the value in Secret prod-kubeconfig is not a kubeconfig"},
		"a context that was renamed":    {complete + "admin@prod", `has an unknown current-context "admin@prod": set it to one of ["prod"]`},
		"a context that was not chosen": {complete, `has an unknown current-context "": set it to one of ["prod"]`},
		"a CA file":                     {strings.Replace(complete, "server:", "certificate-authority: absent.crt, server:", 1) + "prod", "kubectl config view --flatten"},
		"client certificate files":      {strings.Replace(complete, "token:", "client-certificate: absent.crt, client-key:", 1) + "prod", "refers to certificate or token files"},
		"a token file":                  {strings.Replace(complete, "token:", "tokenFile:", 1) + "prod", "replace tokenFile with token"},
		"a context without a cluster": {"contexts: [{name: prod, context: {user: hunter2}}]\ncurrent-context: prod",
			"its current context needs a user and a cluster with a server address"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			_, err := configOf(reader(kubeconfigSecret(c.kubeconfig)), nil)
			g.Expect(err).To(MatchError(ErrKubeconfig))
			g.Expect(err).To(MatchError(And(ContainSubstring(c.message), Not(ContainSubstring("hunter2")))))
		})
	}
	g := NewWithT(t)
	g.Expect(configOf(reader(kubeconfigSecret(complete+"prod")), nil)).To(HaveField("Host", "https://prod.example.com"))
}

// fixedHealth reports the same health for every workload cluster.
type fixedHealth struct {
	Connections
	health connections.Health
}

func (f fixedHealth) Health(client.ObjectKey) connections.Health { return f.health }

func TestUntriedIsTrueUntilAConnectionIsAttempted(t *testing.T) {
	cluster, now := &clusterv1.Cluster{}, time.Now()
	cluster.Status.Initialization.InfrastructureProvisioned = ptr.To(true)
	for what, row := range map[string]struct {
		health  connections.Health
		untried bool
	}{
		"the manager has just started": {untried: true},
		"it was never reached":         {health: connections.Health{WasTried: true, IsDown: true}},
		"its connection was lost":      {health: connections.Health{WasTried: true, IsDown: true, LastResponse: now}},
		"it is reachable":              {health: connections.Health{WasTried: true, LastResponse: now}},
	} {
		c := Clusters{Connections: fixedHealth{health: row.health}}
		if c.Untried(cluster) != row.untried {
			t.Errorf("%s: want %t", what, row.untried)
		}
	}
}

func TestLoadKubeconfigDistinguishesUnlabeledFromMissingSecret(t *testing.T) {
	g := NewWithT(t)
	none := reader()
	_, err := configOf(none, none)
	g.Expect(err).To(MatchError(ContainSubstring("Secret prod-kubeconfig does not exist")))

	unlabelled := kubeconfigSecret(complete + "prod")
	unlabelled.Labels = nil
	_, err = configOf(none, reader(unlabelled))
	g.Expect(err).To(MatchError(ContainSubstring("kubectl label secret -n default prod-kubeconfig cluster.x-k8s.io/cluster-name=prod")))
}
