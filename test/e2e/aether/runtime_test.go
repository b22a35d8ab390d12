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

package aether_test

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	runtimeapi "k8s.io/cri-api/pkg/apis/runtime/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// besideRange is the address prefix of the network that useDropInNetwork configures.
const besideRange = "10.245.0."

// useDropInNetwork switches a node to a CNI 1.1 configuration whose plugins are in a drop-in directory, until the spec ends. It
// returns once Aether's plugin is last in the chain. Only containerd 2 supports this format and the STATUS command.
func useDropInNetwork(n *nodes.Node) {
	GinkgoHelper()
	const list, folder = confDir + "00-beside.conflist", confDir + "beside/"
	DeferCleanup(func() {
		Expect(os.Remove(n.Path(list))).To(Succeed())
		Expect(os.RemoveAll(n.Path(folder))).To(Succeed())
	})
	Expect(os.Mkdir(n.Path(folder), 0o755)).To(Succeed())
	Expect(os.WriteFile(n.Path(folder+"10-bridge.conf"), []byte(
		`{"type": "bridge", "bridge": "beside", "isGateway": true, "ipam": {"type": "host-local", "ranges": [[{"subnet": "`+besideRange+`0/24"}]]}}`,
	), 0o600)).To(Succeed())
	Expect(os.WriteFile(n.Path(list), []byte(`{"cniVersion": "1.1.0", "name": "beside"}`), 0o600)).To(Succeed())
	Eventually(n.Path(folder + "zz-" + agent.PluginType + ".conf")).Should(BeARegularFile())
}

// networkReady returns the runtime's NetworkReady condition, as the kubelet sees it.
func networkReady(n *nodes.Node) bool {
	GinkgoHelper()
	conn, err := grpc.NewClient("unix://"+n.Path("/run/containerd/containerd.sock"), grpc.WithTransportCredentials(insecure.NewCredentials()))
	Expect(err).NotTo(HaveOccurred())
	defer func() { Expect(conn.Close()).To(Succeed()) }()
	response, err := runtimeapi.NewRuntimeServiceClient(conn).Status(ctx, &runtimeapi.StatusRequest{})
	Expect(err).NotTo(HaveOccurred())
	for _, condition := range response.GetStatus().GetConditions() {
		if condition.GetType() == runtimeapi.NetworkReady {
			return condition.GetStatus()
		}
	}
	return false
}

// addCRIO gives a node CRI-O's socket and the stand-in for CRI-O, until the spec ends. The kubelet keeps using
// containerd. The result passes one line to the stand-in, which calls the node's CNI plugins as CRI-O does.
func addCRIO(n *nodes.Node) (crio func(line string)) {
	GinkgoHelper()
	runtimes, err := binaries.EnsureRuntimes(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	standIn, err := os.ReadFile(filepath.Join(runtimes, "crio"))
	Expect(err).NotTo(HaveOccurred())

	const dir = "/run/crio/"
	Expect(os.Mkdir(n.Path(dir), 0o755)).To(Succeed())
	DeferCleanup(os.RemoveAll, n.Path(dir))
	Expect(syscall.Mknod(n.Path(dir+"crio.sock"), syscall.S_IFSOCK|0o600, 0)).To(Succeed())
	Expect(os.WriteFile(n.Path(dir+"crio"), standIn, 0o755)).To(Succeed())

	return func(line string) {
		GinkgoHelper()
		// The stand-in configures its own network namespace, which plugins reject without CNI_NETNS_OVERRIDE.
		Expect(n.RunWithInput(ctx, strings.NewReader(line), "env", "CNI_NETNS_OVERRIDE=1", "unshare", "--net",
			dir+"crio", "", confDir, dir+"cache", filepath.Dir(plugin))).Error().NotTo(HaveOccurred())
	}
}

// addressOwners returns the IDs of the sandboxes that have an IP address in flannel's network on a node.
func addressOwners(n *nodes.Node) []string {
	GinkgoHelper()
	owners, err := n.Run(ctx, "sh", "-c", "head --quiet --lines=1 /var/lib/cni/networks/cbr0/[0-9]*")
	Expect(err).NotTo(HaveOccurred())
	return strings.Fields(owners)
}
