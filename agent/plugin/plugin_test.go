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

package plugin_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/containernetworking/cni/libcni"
	"github.com/containernetworking/cni/pkg/types"
	"github.com/containernetworking/cni/pkg/version"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestPluginWhileAgentIsDown(t *testing.T) {
	r := newRuntime(t, "1.1.0")

	t.Run("ADD fails with a CNI error that names the cause, and succeeds once the agent is back", func(t *testing.T) {
		g, pod := NewWithT(t), r.pod(t, "default", "web")
		_, err := r.AddNetworkList(t.Context(), r.list, pod)
		g.Expect(err).To(haveCode(types.ErrTryAgainLater))
		g.Expect(err).To(MatchError(And(
			ContainSubstring("the Aether agent on this node does not answer on "+socketPath()+": no agent has started since the node booted"),
			ContainSubstring("kubectl get pods -o wide -n aether-system -l app.kubernetes.io/name=aether-agent"),
			ContainSubstring("missed the uninstall or came from another cluster"),
			ContainSubstring("delete the plugin entry of type aether-cni"),
			ContainSubstring("delete the file "+pluginPath()))))
		g.Expect(r.DelNetworkList(t.Context(), r.list, pod)).To(Succeed())

		_, stop := startAgent(t)
		result, err := r.AddNetworkList(t.Context(), r.list, pod)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(result).NotTo(BeNil())
		stop()
		_, err = r.AddNetworkList(t.Context(), r.list, r.pod(t, "default", "late"))
		g.Expect(err).To(MatchError(ContainSubstring("the agent has exited")))
	})
	t.Run("STATUS succeeds, so that the Node stays Ready for Aether's own Pods", func(t *testing.T) {
		NewWithT(t).Expect(r.GetStatusNetworkList(t.Context(), r.list)).To(Succeed())
	})
	t.Run("Aether's own Pods are admitted, and stay valid once the agent runs", func(t *testing.T) {
		g, pod := NewWithT(t), r.pod(t, agent.Namespace, "guard")
		_, err := r.AddNetworkList(t.Context(), r.list, pod)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(r.CheckNetworkList(t.Context(), r.list, pod)).To(Succeed())
		startAgent(t)
		g.Expect(r.CheckNetworkList(t.Context(), r.list, pod)).To(Succeed())
		g.Expect(r.DelNetworkList(t.Context(), r.list, pod)).To(Succeed())
	})
	t.Run("CHECK and GC fail, DEL succeeds, and the agent cleans up later", func(t *testing.T) {
		g, pod := NewWithT(t), r.pod(t, "default", "web")
		s, stop := startAgent(t)
		_, err := r.AddNetworkList(t.Context(), r.list, pod)
		g.Expect(err).NotTo(HaveOccurred())
		stop()
		g.Expect(r.CheckNetworkList(t.Context(), r.list, pod)).To(haveCode(types.ErrTryAgainLater))
		g.Expect(r.GCNetworkList(t.Context(), r.list, valid(pod))).To(MatchError(ContainSubstring("does not answer")))
		g.Expect(r.DelNetworkList(t.Context(), r.list, pod)).To(Succeed())
		g.Expect(os.ReadDir(s.Dir)).To(HaveLen(1))
		g.Expect(os.Remove(pod.NetNS)).To(Succeed())
		// Create a second network namespace. The agent deletes a stale record only if it can see other Pods' namespaces.
		r.pod(t, "default", "cni-0f0f0f0f-0f0f-0f0f-0f0f-0f0f0f0f0f0f")
		startAgent(t)
		g.Eventually(func() ([]os.DirEntry, error) { return os.ReadDir(s.Dir) }, timeouts.Unit).Should(BeEmpty())
	})
}

func TestAddAdmitsCanaryOnlyIfAttached(t *testing.T) {
	g, r := NewWithT(t), newRuntime(t, "1.1.0")
	add := func(workload string) error {
		_, err := r.AddNetworkList(t.Context(), r.list, r.pod(t, agent.Namespace, workload+"-5d4f7b9c8d-x7k2p"))
		return err
	}
	g.Expect(add(agent.CanaryName)).To(haveCode(types.ErrTryAgainLater), "no agent is running")
	startAgent(t)
	g.Expect(add(agent.CanaryName)).To(Succeed())

	// The agent rejects a result without an IP address.
	g.Expect(os.WriteFile(filepath.Join(r.dir, "base"), fmt.Appendf(nil, base, `{"cniVersion":"1.1.0"}`), 0o700)).To(Succeed())
	g.Expect(add(agent.CanaryName + "-next")).To(haveCode(types.ErrInvalidNetworkConfig))
	g.Expect(add(agent.GuardName)).To(Succeed(), "the guard is exempt")
}

func valid(pods ...*libcni.RuntimeConf) *libcni.GCArgs {
	args := &libcni.GCArgs{}
	for _, pod := range pods {
		args.ValidAttachments = append(args.ValidAttachments, types.GCAttachment{ContainerID: pod.ContainerID, IfName: pod.IfName})
	}
	return args
}

func TestPluginForwardsCommandsToAgent(t *testing.T) {
	r := newRuntime(t, "1.1.0")
	s, _ := startAgent(t)

	t.Run("ADD, CHECK and DEL of one attachment", func(t *testing.T) {
		g, pod := NewWithT(t), r.pod(t, "default", "web")
		g.Expect(r.GetStatusNetworkList(t.Context(), r.list)).To(Succeed())
		_, err := r.AddNetworkList(t.Context(), r.list, pod)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(r.CheckNetworkList(t.Context(), r.list, pod)).To(Succeed())
		g.Expect(r.DelNetworkList(t.Context(), r.list, pod)).To(Succeed())
		g.Expect(r.DelNetworkList(t.Context(), r.list, pod)).To(Succeed())
	})
	t.Run("GC removes attachments without a Pod", func(t *testing.T) {
		g := NewWithT(t)
		kept, lost := r.pod(t, "default", "kept"), r.pod(t, "default", "lost")
		for _, pod := range []*libcni.RuntimeConf{kept, lost} {
			_, err := r.AddNetworkList(t.Context(), r.list, pod)
			g.Expect(err).NotTo(HaveOccurred())
		}
		// A runtime that has lost its own record sends no DEL before GC.
		g.Expect(os.RemoveAll(filepath.Join(r.dir, "cache"))).To(Succeed())
		g.Expect(r.GCNetworkList(t.Context(), r.list, nil)).To(Succeed())
		g.Expect(os.ReadDir(s.Dir)).To(HaveLen(2), "GC without a list of valid attachments removes nothing")
		g.Expect(r.GCNetworkList(t.Context(), r.list, valid(kept))).To(Succeed())
		g.Expect(os.ReadDir(s.Dir)).To(HaveLen(1))
		g.Expect(r.GCNetworkList(t.Context(), r.list, valid())).To(Succeed())
		g.Expect(os.ReadDir(s.Dir)).To(BeEmpty(), "an empty list is encoded as null, and removes all attachments")
	})
}

func TestAddReturnsPrevResultInEveryCNIVersion(t *testing.T) {
	startAgent(t)
	for _, v := range append(version.All.SupportedVersions(), "") {
		t.Run(v, func(t *testing.T) {
			g := NewWithT(t)
			r := newRuntime(t, v)
			got, err := r.AddNetworkList(t.Context(), r.list, r.pod(t, "default", "web"))
			g.Expect(err).NotTo(HaveOccurred())
			r.list.Plugins = r.list.Plugins[:1]
			want, err := r.AddNetworkList(t.Context(), r.list, r.pod(t, "default", "web"))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(got).To(Equal(want))
			if v != "" {
				g.Expect(got.Version()).To(Equal(v))
			}
		})
	}
}

func TestAddFailsWithoutPreviousPlugin(t *testing.T) {
	g := NewWithT(t)
	r := newRuntime(t, "1.0.0")
	r.list.Plugins = r.list.Plugins[1:]
	_, err := r.AddNetworkList(t.Context(), r.list, r.pod(t, "default", "web"))
	g.Expect(err).To(haveCode(types.ErrInvalidNetworkConfig))
	g.Expect(err).To(MatchError(ContainSubstring("List it after the main CNI plugin")))
}

func TestVersionListsSupportedCNIVersions(t *testing.T) {
	g := NewWithT(t)
	dependOnSources(t)
	cmd := exec.Command(pluginPath())
	cmd.Env = []string{"CNI_COMMAND=VERSION"}
	output, err := cmd.Output()
	g.Expect(err).NotTo(HaveOccurred())
	var answer struct{ SupportedVersions []string }
	g.Expect(json.Unmarshal(output, &answer)).To(Succeed())
	g.Expect(answer.SupportedVersions).To(ContainElement("1.1.0"))
}
