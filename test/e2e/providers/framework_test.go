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

package providers_test

import (
	"context"
	"os"
	"path/filepath"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/cluster-api/test/framework"
	"sigs.k8s.io/cluster-api/test/framework/clusterctl"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

const devProvider, flavor = "dev:v0.1.0", "schedules"

// e2eConfig supplies only templates, because the providers are already running.
const e2eConfig = `
providers:
- name: dev
  type: InfrastructureProvider
  versions: [{name: v0.1.0, type: url, value: components.yaml}]
  files: [{sourcePath: metadata.yaml}, {sourcePath: clusterclass-in-memory.yaml}, {sourcePath: cluster-template-schedules.yaml}]
variables: {KUBERNETES_VERSION: v1.34.0}
intervals:
  default/wait-cluster: [5m, 1s]
  default/wait-control-plane: [5m, 1s]
  default/wait-worker-nodes: [5m, 1s]
  default/wait-delete-cluster: [5m, 1s]
`

const metadata = `
apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3
kind: Metadata
releaseSeries: [{major: 0, minor: 1, contract: v1beta2}]
`

// withOwnTemplates is added to the documented flavor. Only this provider restores the owners of these templates.
const withOwnTemplates = `
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata: {name: own}
spec: {template: {spec: {backend: {inMemory: {}}}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: own}
spec: {template: {spec: {preKubeadmCommands: [date]}}}
---
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata: {name: own}
spec:
  clusterName: ${CLUSTER_NAME}
  schedule: {daysOfWeek: [mon-sun], hoursOfDay: ["0-23"]}
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: own}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: own}
`

// frameworkSuite has the inputs that all specs of Cluster API's e2e framework share.
type frameworkSuite struct {
	config                      *clusterctl.E2EConfig
	clusterctlConfig, artifacts string
	proxy                       framework.ClusterProxy
}

func newFrameworkSuite() frameworkSuite {
	GinkgoHelper()
	dir := GinkgoT().TempDir()
	page, err := doctest.Read("docs/development/e2e-framework.md")
	Expect(err).NotTo(HaveOccurred())
	cluster := regexp.MustCompile(`.*replicas: \$\{WORKER_MACHINE_COUNT\}\n`).ReplaceAllString(upstreamTemplate("cluster-template-in-memory.yaml"), "")
	for name, text := range map[string]string{
		"components.yaml":                 "",
		"metadata.yaml":                   metadata,
		"clusterclass-in-memory.yaml":     inMemoryClass(),
		"cluster-template-schedules.yaml": cluster + "---\n" + page.Manifests["schedules.yaml"] + "---" + withOwnTemplates,
	} {
		Expect(os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600)).To(Succeed())
	}
	config := &clusterctl.E2EConfig{}
	Expect(yaml.UnmarshalStrict([]byte(e2eConfig), config)).To(Succeed())
	config.Defaults()
	config.AbsPaths(dir)

	kubeconfig, err := env.Management.WriteKubeconfig("framework.kubeconfig", env.Management.Config())
	Expect(err).NotTo(HaveOccurred())
	scheme := runtime.NewScheme()
	framework.TryAddDefaultSchemes(scheme)
	return frameworkSuite{
		config:           config,
		clusterctlConfig: clusterctl.CreateRepository(ctx, clusterctl.CreateRepositoryInput{E2EConfig: config, RepositoryFolder: filepath.Join(dir, "repository")}),
		artifacts:        filepath.Join(dir, "artifacts"),
		proxy:            directProxy{framework.NewClusterProxy("management", kubeconfig, scheme)},
	}
}

// upstreamTemplate reads a template of the in-memory provider.
func upstreamTemplate(name string) string {
	GinkgoHelper()
	text, err := os.ReadFile(filepath.Join(os.Getenv(moduleVariable), "infrastructure/docker/templates", name))
	Expect(err).NotTo(HaveOccurred())
	return string(text)
}

// inMemoryClass returns the ClusterClass of the in-memory provider, with hosts that start sooner.
func inMemoryClass() string {
	GinkgoHelper()
	return regexp.MustCompile(`startupDuration: .*`).ReplaceAllString(upstreamTemplate("clusterclass-in-memory.yaml"), "startupDuration: 1s")
}

// directProxy connects to workload clusters directly. The framework would forward a port to the in-memory provider's
// Pod, but that provider runs as a process here.
type directProxy struct{ framework.ClusterProxy }

func (p directProxy) GetWorkloadCluster(ctx context.Context, namespace, name string, options ...framework.Option) framework.ClusterProxy {
	GinkgoHelper()
	secret := &corev1.Secret{}
	Expect(p.GetClient().Get(ctx, client.ObjectKey{Namespace: namespace, Name: name + "-kubeconfig"}, secret)).To(Succeed())
	path := filepath.Join(GinkgoT().TempDir(), "kubeconfig")
	Expect(os.WriteFile(path, secret.Data["value"], 0o600)).To(Succeed())
	return framework.NewClusterProxy(name, path, p.GetScheme(), options...)
}
