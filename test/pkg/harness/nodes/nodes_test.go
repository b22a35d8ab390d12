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

package nodes_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

func TestNodeLifecycle(t *testing.T) {
	g := newGomega(t)
	began := time.Now()
	broken := make(chan error, 1)
	n := start(t, "life", func(o *nodes.Options) { o.OnUnexpectedExit = func(err error) { broken <- err } })
	g.Eventually(readiness(t, "life")).Should(Equal("True"))
	t.Logf("Node Ready %s after its start", time.Since(began).Round(100*time.Millisecond))
	before := node(t, "life")
	g.Expect(before.Spec.ProviderID).To(Equal("host://default/life"))
	g.Expect(before.Labels).To(HaveKeyWithValue("example.com/pool", "a"))
	g.Expect(before.Spec.Taints).To(ContainElement(HaveField("Key", "example.com/starting")))
	createPod(t, "life")
	g.Eventually(pod(t, "life")).Should(Equal("ready after 0 restarts"))
	// The API server reaches the kubelet.
	g.Eventually(func() (string, error) {
		log, err := client.CoreV1().Pods(metav1.NamespaceDefault).GetLogs("life", &corev1.PodLogOptions{}).DoRaw(t.Context())
		return string(log), err
	}).Should(ContainSubstring("serving"))
	_, err := n.Run(t.Context(), "touch", "/run/lost", "/etc/kept", "/opt/kept", "/var/lib/kept")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(n.Path("/run/lost")).To(BeAnExistingFile())
	// The kubelet must keep its files in the node's private directories. Files in other directories would stay on the
	// host.
	g.Expect(n.Path("/var/lib/kubelet/volume-plugins")).To(BeADirectory())
	g.Expect(n.Run(t.Context(), "bash", "-c", "cat /proc/$(pidof kubelet)/environ")).To(ContainSubstring("TMPDIR=/run\x00"))
	brief, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	g.Expect(n.Run(brief, "sleep", "infinity")).Error().To(HaveOccurred())
	t.Run("pods reach each other and the API server", func(t *testing.T) { testPodsReach(t, n) })

	began = time.Now()
	g.Expect(n.Reboot(t.Context())).To(Succeed())
	g.Eventually(func() string { return node(t, "life").Status.NodeInfo.BootID }).ShouldNot(Equal(before.Status.NodeInfo.BootID))
	g.Eventually(readiness(t, "life")).Should(Equal("True"))
	t.Logf("Node Ready %s after its reboot", time.Since(began).Round(100*time.Millisecond))
	g.Eventually(pod(t, "life")).Should(Equal("ready after 1 restarts"))
	g.Expect(node(t, "life").UID).To(Equal(before.UID))
	_, err = n.Run(t.Context(), "ls", "/etc/kept", "/opt/kept", "/var/lib/kept")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(n.Path("/run/lost")).NotTo(BeAnExistingFile())
	for _, dir := range []string{"/etc", "/opt", "/var/lib"} {
		g.Expect(filepath.Join(dir, "kept")).NotTo(BeAnExistingFile(), "the node must not write to the host's directories")
	}

	g.Expect(broken).NotTo(Receive(), "a reboot is not an unexpected exit")
	_, _ = n.Run(t.Context(), "bash", "-c", "kill -9 $(pidof kubelet)") // The command can fail, because it exits with the node.
	g.Eventually(broken).Should(Receive(MatchError(ContainSubstring("a node daemon exited"))))
	g.Expect(n.Crash()).To(Succeed())
	_, err = n.Run(t.Context(), "true")
	g.Expect(err).To(MatchError(ContainSubstring("is not running")))
	g.Expect(n.Disconnect(t.Context())).NotTo(Succeed())
}

// testPodsReach starts a second node with a Pod. It checks that the Pods on both nodes can reach each other and the API
// server, and that Node.Dial can reach all three.
func testPodsReach(t *testing.T, one *nodes.Node) {
	g := newGomega(t)
	registry, err := images.Serve(t.Context(), network.Address(), built)
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(registry.Close()).To(Succeed()) })
	two := start(t, "two", func(o *nodes.Options) {
		o.Images = nil // Preload nothing, so that even the sandbox image is pulled.
		o.Registries = map[string]string{images.Host: registry.URL()}
	})
	g.Eventually(readiness(t, "two")).Should(Equal("True"))
	createPod(t, "two")
	g.Eventually(pod(t, "two")).Should(Equal("ready after 0 restarts"))
	// connect makes a node's Pod connect to an address.
	connect := func(n *nodes.Node, to string) func() (string, error) {
		return func() (string, error) {
			return n.Run(t.Context(), "bash", "-c", fmt.Sprintf(
				"exec 3<>/dev/tcp/%s/8080 && printf 'GET /connect?to=%s HTTP/1.0\\r\\n\\r\\n' >&3 && cat <&3", address(t, n.Name()), to))
		}
	}
	for _, n := range []*nodes.Node{one, two} {
		for what, to := range map[string]string{
			"the Service kubernetes": "10.96.0.1:443",
			"a pod of node one":      address(t, one.Name()) + ":8080",
			"a pod of node two":      address(t, "two") + ":8080",
		} {
			g.Eventually(connect(n, to)).Should(ContainSubstring("connected to"), "from node %s to %s", n.Name(), what)
			conn, err := n.Dial(t.Context(), "tcp", to)
			g.Expect(err).NotTo(HaveOccurred(), "from this host, through the network of node %s, to %s", n.Name(), what)
			g.Expect(conn.Close()).To(Succeed())
		}
	}
}

func TestStartRejectsInvalidOptions(t *testing.T) {
	g := newGomega(t)
	_, err := network.Start(t.Context(), nodes.Options{
		Name: "no-image", Credentials: plane.NodeCredentials, Images: []string{"/no/such/file.tar"}, SandboxImage: images.Pause,
	})
	g.Expect(err).To(MatchError(And(ContainSubstring("no-image"), ContainSubstring("/no/such/file.tar"))))
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = nodes.NewNetwork(ended, io.Discard)
	g.Expect(err).To(HaveOccurred())
}

func TestNewNetworkRemovesLeftovers(t *testing.T) {
	g := newGomega(t)
	hierarchy := "/sys/fs/cgroup"
	if _, err := os.Stat(hierarchy + "/cgroup.procs"); err != nil {
		hierarchy += "/memory" // cgroup v1
	}
	// Use a number that the next network will not claim.
	left := filepath.Join(hierarchy, "5spot-harness-99", "node", "kubepods")
	g.Expect(os.MkdirAll(left, 0o755)).To(Succeed())
	addLink(t, "5spot99", "type", "bridge")
	addLink(t, "5spot99-10", "type", "veth", "peer", "name", "5spot99-far")

	other, err := nodes.NewNetwork(t.Context(), io.Discard)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(left).NotTo(BeADirectory())
	for _, link := range []string{"5spot99", "5spot99-10"} {
		g.Expect(net.InterfaceByName(link)).Error().To(HaveOccurred())
	}
	g.Expect(other.Close()).To(Succeed())
	g.Expect(other.Close()).To(Succeed(), "closing it again")
	var number int
	_, err = fmt.Sscanf(other.Address(), "10.250.%d.1", &number)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(net.InterfaceByName(fmt.Sprintf("5spot%d", number))).Error().To(HaveOccurred())
	_, err = other.Start(t.Context(), nodes.Options{Name: "late"})
	g.Expect(err).To(MatchError(ContainSubstring("the network is closed")))
}

func addLink(t *testing.T, args ...string) {
	t.Helper()
	if out, err := exec.CommandContext(t.Context(), "ip", append([]string{"link", "add"}, args...)...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
}

func TestCloseWaitsForStartingNodes(t *testing.T) {
	g := newGomega(t)
	other, err := nodes.NewNetwork(t.Context(), io.Discard)
	g.Expect(err).NotTo(HaveOccurred())
	closed := make(chan error, 1)
	_, err = other.Start(t.Context(), nodes.Options{Name: "late", Credentials: func(string, string) (nodes.Credentials, error) {
		go func() { closed <- other.Close() }()
		g.Consistently(closed, "300ms").ShouldNot(Receive())
		return nodes.Credentials{}, errors.New("none")
	}})
	g.Expect(err).To(MatchError(ContainSubstring("creating node credentials: none")))
	g.Eventually(closed).Should(Receive(BeNil()))
}
