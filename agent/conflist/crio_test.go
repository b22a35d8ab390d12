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
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cri"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// test/e2e/crio checks these rules against CRI-O's own library.
func TestCRIOCandidatesListsConfigsThatCRIOMayLoad(t *testing.T) {
	const (
		multus  = `{"name":"m","type":"multus"}`
		other   = `{"name":"other","type":"bridge"}`
		portmap = `{"name":"p","plugins":[{"type":"bridge"},{"type":"portmap"}]}`
		later   = `{"cniVersion":"9.0.0","name":"later","plugins":[{"type":"bridge"}]}`
	)
	for _, row := range []struct {
		name    string
		files   map[string]string
		network string
		// more is true if CRI-O has a second plugin directory.
		more             bool
		want             []string
		unverifiedBinary string
	}{
		{name: "lists valid files in name order", files: map[string]string{"10-a.conflist": plain, "20-b.conflist": plain}, want: []string{"10-a.conflist", "20-b.conflist"}},
		{name: "skips a file whose binary is missing", files: map[string]string{"00-m.conf": multus, "05-p.conflist": portmap, "10-a.conflist": plain}, want: []string{"10-a.conflist"}},
		{name: "keeps a file whose binary may be in another directory", files: map[string]string{"00-m.conf": multus, "10-a.conflist": plain}, more: true, want: []string{"00-m.conf", "10-a.conflist"}, unverifiedBinary: "multus"},
		{name: "assumes that later plugins are in another directory", files: map[string]string{"05-p.conflist": portmap, "10-m.conf": multus}, more: true, want: []string{"05-p.conflist", "10-m.conf"}},
		{name: "skips a file that is malformed or has no plugins or type", files: map[string]string{
			"00-a.conflist": "{", "01-b.conflist": `{"name":"b","plugins":[]}`, "02-c.conf": `{"name":"c"}`, "10-d.conflist": plain,
		}, want: []string{"10-d.conflist"}},
		{name: "skips a nonexistent CNI version", files: map[string]string{
			"00-a.conflist": `{"cniVersion":"0.9.0","name":"a","plugins":[{"type":"bridge"}]}`, "01-b.conf": `{"cniVersion":"1.0","name":"b","type":"bridge"}`, "10-d.conflist": plain,
		}, want: []string{"10-d.conflist"}},
		{name: "skips a CNI version that a binary does not support", files: map[string]string{
			"00-a.conflist": `{"cniVersion":"1.0.0","name":"a","plugins":[{"type":"bridge"},{"type":"old"}]}`, "01-b.conf": `{"cniVersion":"0.4.0","name":"b","type":"old"}`,
		}, want: []string{"01-b.conf"}},
		{name: "keeps a future CNI version", files: map[string]string{"10-l.conflist": later}, want: []string{"10-l.conflist"}},
		{name: "selects the configured network by name", files: map[string]string{"10-a.conflist": plain, "15-l.conflist": later, "20-b.conf": other}, network: "other", want: []string{"20-b.conf"}},
		{name: "keeps an unreadable file", files: map[string]string{"10-a.conflist": plain, "20-link.conflist": ""}, want: []string{"10-a.conflist", "20-link.conflist"}},
		{name: "falls back to the first file if none is usable", files: map[string]string{"10-a.conflist": "{", "20-b.conflist": "{"}, want: []string{"10-a.conflist"}},
		{name: "the configured network does not exist yet", files: map[string]string{"10-a.conflist": plain}, network: "other"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			dir := t.TempDir()
			for name, text := range row.files {
				if text == "" {
					g.Expect(os.Symlink("/only/the/node/has/this", filepath.Join(dir, name))).To(Succeed())
					continue
				}
				write(t, filepath.Join(dir, name), text)
			}
			found, unverifiedBinary, err := crioCandidates(dir, row.network, binaryLookup{
				missing:      func(binary string) bool { return binary == "multus" || binary == "portmap" },
				predatesCNI1: func(binary string) bool { return binary == "old" },
				onlyDir:      !row.more,
			})
			if row.want == nil {
				g.Expect(err).To(MatchError(ErrNone))
				g.Expect(err).To(MatchError(ContainSubstring("for the network other")))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			for i, path := range found {
				found[i] = filepath.Base(path)
			}
			g.Expect(found).To(Equal(row.want))
			g.Expect(unverifiedBinary).To(Equal(row.unverifiedBinary))
		})
	}
}

// CRI-O skips configurations that it cannot use.
func TestKeeperEditsTheConfigThatCRIOLoads(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	first := filepath.Join(dir, "00-first.conflist")
	write(t, first, `{"name":"first","plugins":[{"type":"first"}]}`)
	bin := t.TempDir()
	for _, binary := range []string{"bridge", agent.PluginType} {
		write(t, filepath.Join(bin, binary), "")
	}
	r := &fakeRuntime{response: cri.Config{ConfDir: dir, PluginDirs: []string{bin}}}
	k := startKeeper(t, dir, func(k *Keeper) {
		k.Bin, k.Ask, k.NodeDir, k.NodeBin = bin, r.ask, Folder{Name: dir}, Folder{Name: bin}
	})
	g.Eventually(k.Steady, timeouts.Unit, "5ms").Should(Succeed())
	g.Expect(content(t, path)).To(Equal(chained))

	write(t, filepath.Join(bin, "first"), "")
	g.Eventually(func() string { return content(t, first) }, timeouts.Unit, "5ms").Should(ContainSubstring(agent.PluginType), "the first file is chained once its binary exists")
	g.Expect(k.logged()).To(ContainElement(And(ContainSubstring("cannot verify"), ContainSubstring(first), ContainSubstring(path))))
}

// If CRI-O has a second plugin directory, the Keeper cannot tell whether a missing binary is there, or whether the
// configuration was left by a removed CNI.
func TestKeeperReportsUnverifiableCRIOConfig(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	bin := t.TempDir()
	write(t, filepath.Join(bin, agent.PluginType), "")
	k := &Keeper{Dir: dir, Bin: bin, NodeDir: Folder{Name: dir}, NodeBin: Folder{Name: bin}}
	k.runtimeConfig.reported = &cri.Config{ConfDir: dir, PluginDirs: []string{bin, "/usr/lib/cni"}}
	g.Expect(k.Steady()).To(MatchError(ContainSubstring("missing from "+path)), "the only configuration is expected to have the entry")

	write(t, filepath.Join(dir, "20-other.conflist"), chained)
	g.Expect(k.Steady()).To(And(MatchError(ErrUnseen), MatchError(ContainSubstring(path+" uses plugin bridge, which is not in "+bin))))
	write(t, path, chained)
	g.Expect(k.Steady()).To(Succeed(), "a file that already has the entry is accepted")
	write(t, path, plain)
	write(t, filepath.Join(bin, "bridge"), "")
	g.Expect(k.Steady()).To(MatchError(ContainSubstring("missing from " + path)))
}
