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
	"os"
	"path/filepath"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

func TestPreviousDirsResolveSymlinksWithinHostRoot(t *testing.T) {
	root := t.TempDir()
	in := func(path string) string { return filepath.Join(root, path) }
	for link, target := range map[string]string{
		"snap/current": "2346", "data/current": "/data/1", "up": "../../../data", "round": "/round", "late": "/snap/current/x",
	} {
		NewWithT(t).Expect(os.MkdirAll(filepath.Dir(in(link)), 0o755)).To(Succeed())
		NewWithT(t).Expect(os.Symlink(target, in(link))).To(Succeed())
	}
	for path, want := range map[string]string{
		"/etc/cni/net.d": "etc/cni/net.d", "/snap/current/net.d": "snap/2346/net.d", "/data/current/bin": "data/1/bin", "/up/1": "data/1", "/late": "snap/2346/x",
	} {
		g := NewWithT(t)
		found, err := Options{Root: root, Former: `[{"conf":"` + path + `","bin":"/opt"}]`}.previousDirs()
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(found).To(Equal([]agent.Folders{{Conf: in(want), Bin: in("opt")}}))
	}
	g := NewWithT(t)
	_, err := Options{Root: root, Former: `[{"conf":"/round","bin":"/opt"}]`}.previousDirs()
	g.Expect(err).To(MatchError(syscall.ELOOP))
	_, err = Options{Root: root, Former: "/etc/cni/net.d"}.previousDirs()
	g.Expect(err).To(MatchError(ContainSubstring("parsing the previous CNI directories, which must be a JSON array such as")))
	g.Expect(Options{Root: root}.previousDirs()).To(BeEmpty())
}

// containerd 2 can load plugins from several directories, so the primary CNI's binary need not be beside Aether's.
func TestInstallKeepsTheBinaryIfOnlyTheConfigurationDirectoryHasChanged(t *testing.T) {
	n := newNode(t)
	n.write(n.conf("10-n.conflist"), chained)
	n.Expect(os.Remove(filepath.Join(n.BinDir, "bridge"))).To(Succeed())
	n.Root = filepath.Dir(n.BinDir)
	n.Former = `[{"conf":"/previous","bin":"/bin"}]`

	n.Expect(Install(n.Options)).To(Succeed())
	n.Expect(n.binary()).To(BeARegularFile())
}
