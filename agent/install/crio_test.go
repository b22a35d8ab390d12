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

package install

import (
	"context"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/containernetworking/cni/libcni"
	"github.com/google/renameio/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

// crio is a fake runtime that makes the calls of CRI-O's CNI library. It runs the same fake plugins as containerd.
type crio struct {
	containerd
	// released lists the Pods whose deletion has reached the primary CNI.
	released []string
}

func (r *crio) library() *libcni.CNIConfig {
	return libcni.NewCNIConfigWithCacheDir([]string{r.bin}, r.cache, r)
}

func sandbox(pod string) *libcni.RuntimeConf {
	return &libcni.RuntimeConf{ContainerID: pod, NetNS: "/run/netns/" + pod, IfName: "eth0"}
}

// start sets up a Pod's network with the current configuration.
func (r *crio) start(ctx context.Context, pod string) error {
	path, err := conflist.InForce(r.conf)
	if err != nil {
		return err
	}

	list, err := libcni.NetworkConfFromFile(path)
	if err != nil {
		return err
	}

	_, err = r.library().AddNetworkList(ctx, list, sandbox(pod))
	return err
}

// delete removes a Pod from a network, with the configuration that started the Pod.
func (r *crio) delete(ctx context.Context, network, pod string) error {
	cached, attachment, err := r.library().GetNetworkListCachedConfig(&libcni.NetworkConfigList{Name: network}, sandbox(pod))
	if err != nil {
		return err
	}

	list, err := libcni.NetworkConfFromBytes(cached)
	if err != nil {
		return err
	}
	return r.library().DelNetworkList(ctx, list, attachment)
}

// ExecPlugin records the deletions that reach the primary CNI.
func (r *crio) ExecPlugin(ctx context.Context, path string, stdin []byte, env []string) ([]byte, error) {
	if filepath.Base(path) == "bridge" && slices.Contains(env, "CNI_COMMAND=DEL") {
		for _, variable := range env {
			if pod, ok := strings.CutPrefix(variable, "CNI_CONTAINERID="); ok {
				r.released = append(r.released, pod)
			}
		}
	}
	return r.containerd.ExecPlugin(ctx, path, stdin, env)
}

// newInstalledNode returns a node that has Aether, and a container runtime's socket at the given path below /run.
func newInstalledNode(t *testing.T, socket string) node {
	t.Helper()
	n := newNode(t)
	n.Runtimes = t.TempDir()
	n.Expect(os.CopyFS(n.Runtimes, fstest.MapFS{socket: {}})).To(Succeed())
	n.write(n.conf("10-n.conflist"), plain)
	n.Expect(Install(n.Options)).To(Succeed())
	return n
}

const crioSocket = "crio/crio.sock"

func TestUninstallLetsCRIOReleaseTheAddressesOfOlderPods(t *testing.T) {
	n := newInstalledNode(t, crioSocket)
	n.write(n.binary(), aetherPlugin+"1")
	n.write(filepath.Join(n.BinDir, "bridge"), otherPlugin)
	runtime := &crio{containerd: containerd{conf: n.ConfDir, bin: n.BinDir, cache: t.TempDir(), agent: true}}
	pods := []string{"first", "second", "third"}
	for _, pod := range pods {
		n.Expect(runtime.start(t.Context(), pod)).To(Succeed())
	}

	runtime.agent = false
	n.Expect(n.uninstall()).To(Succeed())

	for _, pod := range pods {
		n.Expect(runtime.delete(t.Context(), "n", pod)).To(Succeed())
	}
	n.Expect(runtime.released).To(Equal(pods))
}

func TestUninstallLeavesOnlyTheNoOpPluginAndOnlyOnCRIO(t *testing.T) {
	for name, row := range map[string]struct {
		socket                               string
		withoutStandIn, withoutBinary, stays bool
	}{
		"CRI-O":                     {socket: crioSocket, stays: true},
		"CRI-O without a stand-in":  {socket: crioSocket, withoutStandIn: true},
		"CRI-O without the binary":  {socket: crioSocket, withoutBinary: true},
		"containerd":                {socket: "containerd/containerd.sock"},
		"CRI-O's directory remains": {socket: "crio/version"},
	} {
		t.Run(name, func(t *testing.T) {
			n := newInstalledNode(t, row.socket)
			n.Expect(os.CopyFS(n.ConfDir, fstest.MapFS{"n/zz-aether-cni.conf": {Data: []byte(entry)}})).To(Succeed())
			for _, path := range []string{n.binary(), n.conf(agent.EntryFile)} {
				n.Expect(renameio.NewPendingFile(path, renameio.WithTempDir(filepath.Dir(path)))).Error().NotTo(HaveOccurred())
			}
			if row.withoutStandIn {
				n.StandIn = ""
			}
			if row.withoutBinary {
				n.Expect(os.Remove(n.binary())).To(Succeed())
			}

			want := map[string]string{"10-n.conflist": plain}
			if row.stays {
				want["aether-cni"] = passThroughPlugin
			}
			for range 2 { // A restart of the Pod repeats the uninstall.
				n.Expect(n.uninstall()).To(Succeed())
				n.Expect(n.files()).To(Equal(want))
			}
		})
	}
}

// CRI-O may load its plugins from a previous directory.
func TestUninstallOnCRIOReplacesThePluginInAPreviousDirectory(t *testing.T) {
	previous := newInstalledNode(t, crioSocket)
	former, err := json.Marshal([]agent.Folders{{Conf: previous.ConfDir, Bin: previous.BinDir}})
	previous.Expect(err).NotTo(HaveOccurred())
	n := newInstalledNode(t, crioSocket)
	n.Former = string(former)
	n.Root = "/"

	n.Expect(n.uninstall()).To(Succeed())
	n.Expect(previous.files()).To(Equal(map[string]string{"10-n.conflist": plain, "aether-cni": passThroughPlugin}))
}

func TestUninstallOnCRIOFailsIfTheRealPluginStays(t *testing.T) {
	n := newInstalledNode(t, crioSocket)
	n.Expect(os.Remove(n.StandIn)).To(Succeed())

	n.Expect(n.uninstall()).To(And(MatchError(fs.ErrNotExist), Not(MatchError(ErrNamed))))
	n.Expect(n.files()).To(Equal(map[string]string{"10-n.conflist": plain, "aether-cni": "version 1"}))
}
