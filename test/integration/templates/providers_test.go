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

package templates_test

import (
	"context"
	"encoding/json"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	bootstrapv1beta1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta1"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	controlplanev1beta1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta1"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	bootstrapadmission "sigs.k8s.io/cluster-api/bootstrap/kubeadm/webhooks/admission"
	controlplaneadmission "sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/admission"
	"sigs.k8s.io/cluster-api/feature"
	dockerv1beta1 "sigs.k8s.io/cluster-api/test/infrastructure/docker/api/v1beta1"
	dockerv1 "sigs.k8s.io/cluster-api/test/infrastructure/docker/api/v1beta2"
	dockeradmission "sigs.k8s.io/cluster-api/test/infrastructure/docker/webhooks"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
)

// installProviders installs the CRDs of the provider kinds that the templates and docs/kind.md use. It also runs
// the webhooks of the providers in Cluster API's own modules. It starts no controllers.
func installProviders() {
	GinkgoHelper()
	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	used := ""
	for _, template := range append(files(ours), filepath.Join(root, "docs/kind.md")) {
		text, err := os.ReadFile(template)
		Expect(err).NotTo(HaveOccurred())
		used += string(text)
	}
	var kinds []*apiextensionsv1.CustomResourceDefinition
	var hooks envtest.WebhookInstallOptions
	for _, p := range []struct {
		pins, module, config string
		admits               bool
	}{
		{pins: ".", module: "sigs.k8s.io/cluster-api", config: "bootstrap/kubeadm/config/default", admits: true},
		{pins: ".", module: "sigs.k8s.io/cluster-api", config: "controlplane/kubeadm/config/default", admits: true},
		{pins: ".", module: "sigs.k8s.io/cluster-api/test", config: "infrastructure/docker/config/default", admits: true},
		{pins: "hack/providers", module: "sigs.k8s.io/cluster-api-provider-aws/v2", config: "config/default"},
	} {
		_, dir, err := release.FindModule(ctx, filepath.Join(root, p.pins), p.module)
		Expect(err).NotTo(HaveOccurred())
		rendered, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), filepath.Join(dir, p.config))
		Expect(err).NotTo(HaveOccurred(), p.module)
		for _, r := range rendered.Resources() {
			switch r.GetKind() {
			case "CustomResourceDefinition":
				crd := typed[apiextensionsv1.CustomResourceDefinition](r)
				// No conversion webhook runs here, and only the storage version is read.
				crd.Spec.Conversion = nil
				// The topology controller also needs the kinds that it creates from templates.
				if kind := "kind: " + crd.Spec.Names.Kind; strings.Contains(used, kind+"\n") || strings.Contains(used, kind+"Template\n") {
					kinds = append(kinds, crd)
				}
			case "MutatingWebhookConfiguration":
				if p.admits {
					hooks.MutatingWebhooks = append(hooks.MutatingWebhooks, typed[admissionregistrationv1.MutatingWebhookConfiguration](r))
				}
			case "ValidatingWebhookConfiguration":
				if p.admits {
					hooks.ValidatingWebhooks = append(hooks.ValidatingWebhooks, typed[admissionregistrationv1.ValidatingWebhookConfiguration](r))
				}
			}
		}
	}
	Expect(kinds).NotTo(BeEmpty())
	Expect(crds.Install(ctx, env.Management.Config(), kinds...)).To(Succeed())
	admit(hooks)
}

func typed[T any](r *resource.Resource) *T {
	GinkgoHelper()
	data, err := r.MarshalJSON()
	Expect(err).NotTo(HaveOccurred())
	object := new(T)
	Expect(json.Unmarshal(data, object)).To(Succeed())
	return object
}

// admit serves the providers' webhooks in this process.
func admit(hooks envtest.WebhookInstallOptions) {
	GinkgoHelper()
	port, err := ports.Reserve()
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(ports.Release(port)).To(Succeed()) })
	host, number, err := net.SplitHostPort(port.Address())
	Expect(err).NotTo(HaveOccurred())
	hooks.LocalServingHost = host
	hooks.LocalServingPort, err = strconv.Atoi(number)
	Expect(err).NotTo(HaveOccurred())
	Expect(hooks.PrepWithoutInstalling()).To(Succeed())
	DeferCleanup(hooks.Cleanup)

	// The providers' managers set this feature gate with a flag.
	Expect(feature.MutableGates.SetFromMap(map[string]bool{string(feature.ClusterTopology): true})).To(Succeed())
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		bootstrapv1.AddToScheme, bootstrapv1beta1.AddToScheme,
		controlplanev1.AddToScheme, controlplanev1beta1.AddToScheme,
		dockerv1.AddToScheme, dockerv1beta1.AddToScheme,
	} {
		Expect(add(scheme)).To(Succeed())
	}
	mgr, err := ctrl.NewManager(env.Management.Config(), ctrl.Options{
		Scheme:  scheme,
		Metrics: metricsserver.Options{BindAddress: "0"},
		WebhookServer: webhook.NewServer(webhook.Options{
			Host: host, Port: hooks.LocalServingPort, CertDir: hooks.LocalServingCertDir,
		}),
	})
	Expect(err).NotTo(HaveOccurred())
	for _, w := range []interface{ SetupWebhookWithManager(ctrl.Manager) error }{
		&bootstrapadmission.KubeadmConfig{}, &bootstrapadmission.KubeadmConfigTemplate{},
		&controlplaneadmission.KubeadmControlPlane{}, &controlplaneadmission.KubeadmControlPlaneTemplate{},
		&dockeradmission.DevCluster{}, &dockeradmission.DevClusterTemplate{},
		&dockeradmission.DevMachine{}, &dockeradmission.DevMachineTemplate{},
	} {
		Expect(w.SetupWebhookWithManager(mgr)).To(Succeed())
	}
	running, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(running) }()
	DeferCleanup(func() error {
		cancel()
		return <-ended
	})
	Eventually(func() error { return mgr.GetWebhookServer().StartedChecker()(nil) }).Should(Succeed())
	Expect(hooks.Install(env.Management.Config())).To(Succeed())
}
