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

package conflist

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// storedConfDir is the CNI configuration of a host with containerd 2, after the primary CNI has rewritten its file.
const storedConfDir = "../../hack/compatibility/released/stored/v0.1.10/net.d"

// newHostOfRelease returns a host on which only the drop-in file of a released agent chains the plugin.
func newHostOfRelease(t *testing.T) *host {
	h := newHost(t)
	h.Expect(os.RemoveAll(h.Dir)).To(Succeed())
	h.Expect(os.CopyFS(h.Dir, os.DirFS(storedConfDir))).To(Succeed())
	return h
}

func (h *host) expectFilesOfRelease(impact string) {
	h.t.Helper()
	for _, dir := range []string{".", "n"} {
		h.Expect(names(h.t, filepath.Join(h.Dir, dir))).To(Equal(names(h.t, filepath.Join(storedConfDir, dir))), impact)
	}
	for _, file := range []string{"10-n.conflist", "n/zz-aether-cni.conf"} {
		h.Expect(content(h.t, filepath.Join(h.Dir, file))).To(Equal(content(h.t, filepath.Join(storedConfDir, file))), impact)
	}
}

func TestKeeperKeepsTheDropInOfARelease(t *testing.T) {
	h := newHostOfRelease(t)
	h.Expect(h.check()).To(BeFalse())
	h.Expect(h.Steady()).To(Succeed())
	h.expectFilesOfRelease("an upgrade would change the CNI configuration of running Nodes")
}

func TestKeeperWritesTheSameDropInAsARelease(t *testing.T) {
	newHostWithOnlyDropIn(t).expectFilesOfRelease("after a rollback, the agent would not recognize the drop-in")
}

func TestUnchainBesideRemovesTheDropInOfARelease(t *testing.T) {
	h := newHostOfRelease(t)
	h.Expect(UnchainBeside(h.Dir)).To(HaveLen(1))
	h.Expect(names(t, h.Dir)).To(ConsistOf(agent.EntryFile, "10-n.conflist"), "no Pod could start after an uninstall")
}
