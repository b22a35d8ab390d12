//go:build extended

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

package operations_test

import (
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// The upgrade page uses these versions. The earlier one is the latest release, and the later one is this tree.
const earlier, later = "v0.1.99", "v0.1.100"

// manager stands in for the Pod of the manager's Deployment, which has no Node to run on.
var manager *process.Process

func must[T any](value T, err error) T {
	GinkgoHelper()
	Expect(err).NotTo(HaveOccurred())
	return value
}

// publish adds the earlier version to the user's clusterctl repository, and writes the manifests of the later one to bin/.
func publish() {
	GinkgoHelper()
	sources := filepath.Join(dir, "earlier")
	Expect(released.Unpack(ctx, released.Latest, sources)).To(Succeed())
	options := release.Options{Root: sources, Version: earlier, Registry: "registry.example.com/team", Tag: earlier}
	run("cp " + must(release.WriteRepository(ctx, filepath.Join(dir, ".config/cluster-api/repository"), options)) + " .config/cluster-api/")
	options.Root, options.Version, options.Tag = must(binaries.Repository()), later, later
	Expect(release.Write(filepath.Join(dir, "bin/repository/addon-5spot", later), options)).To(Succeed())
}

// follow runs documented commands with the clusterctl configuration that publish has written. It skips make, which
// would push images.
func follow(steps ...string) {
	GinkgoHelper()
	run(`export HOME="$PWD" XDG_CONFIG_HOME="$PWD/.config"; make() { :; }` + "\n" + strings.Join(steps, "\n"))
}

// initialize adds the running Cluster API to clusterctl's inventory, and installs a version of this provider.
func initialize(version string) {
	GinkgoHelper()
	startIssuer()
	core := must(release.FindClusterAPI(ctx, must(binaries.Repository())))
	follow("kubectl label crds --all --overwrite clusterctl.cluster.x-k8s.io=",
		"kubectl apply -f "+core.Dir+"/cmd/clusterctl/config/manifest/clusterctl-api.yaml",
		"until kubectl get providers; do sleep 1; done",
		"kubectl create -f - <<< '---\n{apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3, kind: Provider, metadata: {name: cluster-api}, "+
			"providerName: cluster-api, type: CoreProvider, version: "+core.Version+"}'",
		"clusterctl init --addon 5spot:"+version)
}

func installedVersion() string {
	deployment := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: config.Namespace, Name: "caap5spot-controller-manager"}}
	_, tag, _ := strings.Cut(expectations.Get(ctx, env.Client, deployment)(Default).Spec.Template.Spec.Containers[0].Image, ":")
	return tag
}

func stopManager() {
	if manager != nil {
		Expect(manager.Stop()).To(Succeed())
		manager = nil
	}
}

// restartManager runs the version that the Deployment specifies.
func restartManager() {
	GinkgoHelper()
	runManager(installedVersion(), "--retain-authorization-policies")
}

// runManager replaces the manager with one of the given version.
func runManager(version string, args ...string) {
	GinkgoHelper()
	stopManager()
	manager = must(env.StartManagerBinary(ctx, managerBinaries[version], nil, append(args, environment.ShortSettlingFlag())...))
}
