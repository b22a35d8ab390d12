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

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	runtimeapi "k8s.io/cri-api/pkg/apis/runtime/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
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
