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

package metrics_test

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
)

// kubectl runs a kubectl command against a cluster.
func kubectl(cp *controlplane.ControlPlane, line string) {
	GinkgoHelper()
	programs, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl)
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err := cp.WriteKubeconfig("person", cp.Config())
	Expect(err).NotTo(HaveOccurred())
	command := exec.CommandContext(ctx, "bash", "-c", line)
	command.Dir = filepath.Dir(template())
	command.Env = append(os.Environ(), "KUBECONFIG="+kubeconfig, "PATH="+filepath.Dir(programs.Path(binaries.Kubectl))+":"+os.Getenv("PATH"))
	out, err := command.CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), "%s\n%s", line, out)
}

// expectDocumentedRBACWorks checks that the RBAC permissions from docs/monitoring.md let Prometheus discover the manager and read its metrics.
func expectDocumentedRBACWorks() {
	page, err := doctest.Read("docs/monitoring.md")
	Expect(err).NotTo(HaveOccurred())
	for _, command := range page.Commands {
		if strings.Contains(command.Line, "read-metrics") || strings.Contains(command.Line, "find-pods") {
			kubectl(env.Management, command.Line)
		}
	}
	may := func(spec authorizationv1.SubjectAccessReviewSpec) func(Gomega) bool {
		return func(g Gomega) bool {
			spec.User = "system:serviceaccount:monitoring:prometheus"
			review := &authorizationv1.SubjectAccessReview{Spec: spec}
			g.Expect(env.Client.Create(ctx, review)).To(Succeed())
			return review.Status.Allowed
		}
	}
	Eventually(may(authorizationv1.SubjectAccessReviewSpec{
		NonResourceAttributes: &authorizationv1.NonResourceAttributes{Path: "/metrics", Verb: "get"},
	})).Should(BeTrue())
	for _, verb := range []string{"list", "watch"} {
		Eventually(may(authorizationv1.SubjectAccessReviewSpec{
			ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: config.Namespace, Verb: verb, Resource: "pods"},
		})).Should(BeTrue(), verb)
	}
}

// monitors checks that the CRDs of Prometheus Operator accept the shipped manifests, and that their token can read metrics.
func monitors() {
	_, operator, err := release.FindModule(ctx, filepath.Join(filepath.Dir(template()), "hack", "providers"), "github.com/prometheus-operator/prometheus-operator")
	Expect(err).NotTo(HaveOccurred())
	definition := filepath.Join(operator, "example", "prometheus-operator-crd", "monitoring.coreos.com_podmonitors.yaml")
	for file, cp := range map[string]*controlplane.ControlPlane{
		"podmonitor-5spot.yaml": env.Management, "podmonitor-aether.yaml": workload.ControlPlane,
	} {
		Expect(crds.InstallFiles(ctx, cp.Config(), definition)).To(Succeed())
		kubectl(cp, "kubectl apply --validate=strict -f "+template("metrics", file))
	}
	Eventually(func(g Gomega) int {
		secret := &corev1.Secret{}
		g.Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: config.Namespace, Name: "caap5spot-metrics-reader"}, secret)).To(Succeed())
		response, err := get(string(secret.Data["token"]))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(response.Body.Close()).To(Succeed())
		return response.StatusCode
	}).Should(Equal(http.StatusOK))
}
