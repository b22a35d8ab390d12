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
)

// TestCRIOCandidates: test/e2e/crio has its own library say whether this is so.
func TestCRIOCandidates(t *testing.T) {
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
		// more is whether CRI-O has another folder of programs.
		more             bool
		want             []string
		unverifiedBinary string
	}{
		{name: "the first, as for containerd, or the next", files: map[string]string{"10-a.conflist": plain, "20-b.conflist": plain}, want: []string{"10-a.conflist", "20-b.conflist"}},
		{name: "not one that names a program that is missing", files: map[string]string{"00-m.conf": multus, "05-p.conflist": portmap, "10-a.conflist": plain}, want: []string{"10-a.conflist"}},
		{name: "unless that may be elsewhere", files: map[string]string{"00-m.conf": multus, "10-a.conflist": plain}, more: true, want: []string{"00-m.conf", "10-a.conflist"}, unverifiedBinary: "multus"},
		{name: "as what comes after the first plugin mostly is", files: map[string]string{"05-p.conflist": portmap, "10-m.conf": multus}, more: true, want: []string{"05-p.conflist", "10-m.conf"}},
		{name: "nor one that is malformed, or has no plugins or type", files: map[string]string{
			"00-a.conflist": "{", "01-b.conflist": `{"name":"b","plugins":[]}`, "02-c.conf": `{"name":"c"}`, "10-d.conflist": plain,
		}, want: []string{"10-d.conflist"}},
		{name: "nor a version that there never was", files: map[string]string{
			"00-a.conflist": `{"cniVersion":"0.9.0","name":"a","plugins":[{"type":"bridge"}]}`, "01-b.conf": `{"cniVersion":"1.0","name":"b","type":"bridge"}`, "10-d.conflist": plain,
		}, want: []string{"10-d.conflist"}},
		{name: "nor one that is newer than a program", files: map[string]string{
			"00-a.conflist": `{"cniVersion":"1.0.0","name":"a","plugins":[{"type":"bridge"},{"type":"old"}]}`, "01-b.conf": `{"cniVersion":"0.4.0","name":"b","type":"old"}`,
		}, want: []string{"01-b.conf"}},
		{name: "but one that is yet to come", files: map[string]string{"10-l.conflist": later}, want: []string{"10-l.conflist"}},
		{name: "the one of a network by name", files: map[string]string{"10-a.conflist": plain, "15-l.conflist": later, "20-b.conf": other}, network: "other", want: []string{"20-b.conf"}},
		{name: "what cannot be read may be of use", files: map[string]string{"10-a.conflist": plain, "20-link.conflist": ""}, want: []string{"10-a.conflist", "20-link.conflist"}},
		{name: "what is wrong with the first is told, where none can be used", files: map[string]string{"10-a.conflist": "{", "20-b.conflist": "{"}, want: []string{"10-a.conflist"}},
		{name: "the network by name is yet to come", files: map[string]string{"10-a.conflist": plain}, network: "other"},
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

// TestKeeperEditsWhatCRIOUses: it passes over what it cannot use.
func TestKeeperEditsWhatCRIOUses(t *testing.T) {
	g := NewWithT(t)
	dir, path := conf(t)
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	first := filepath.Join(dir, "00-first.conflist")
	write(t, first, `{"name":"first","plugins":[{"type":"first"}]}`)
	bin := t.TempDir()
	for _, binary := range []string{"bridge", agent.PluginType} {
		write(t, filepath.Join(bin, binary), "")
	}
	r := &fakeRuntime{says: cri.Config{ConfDir: dir, PluginDirs: []string{bin}}}
	k := keep(t, dir, func(k *Keeper) {
		k.Bin, k.Ask, k.NodeDir, k.NodeBin = bin, r.ask, Folder{Name: dir}, Folder{Name: bin}
	})
	g.Eventually(k.Steady, "10s", "5ms").Should(Succeed())
	g.Expect(content(t, path)).To(Equal(chained))

	write(t, filepath.Join(bin, "first"), "")
	g.Eventually(func() string { return content(t, first) }, soon, "5ms").Should(ContainSubstring(agent.PluginType), "now that one counts")
	g.Expect(k.logged()).To(ContainElement(And(ContainSubstring("cannot verify"), ContainSubstring(first), ContainSubstring(path))))
}

// TestKeeperReportsUnverifiableCRIOConfig: a CNI that was removed leaves its configuration, and a distribution has a folder of
// its own for plugins.
func TestKeeperReportsUnverifiableCRIOConfig(t *testing.T) {
	g := NewWithT(t)
	dir, path := conf(t)
	bin := t.TempDir()
	write(t, filepath.Join(bin, agent.PluginType), "")
	k := &Keeper{Dir: dir, Bin: bin, NodeDir: Folder{Name: dir}, NodeBin: Folder{Name: bin}}
	k.runtimeConfig.reported = &cri.Config{ConfDir: dir, PluginDirs: []string{bin, "/usr/lib/cni"}}
	g.Expect(k.Steady()).To(MatchError(ContainSubstring("missing from "+path)), "there is no other")

	write(t, filepath.Join(dir, "20-other.conflist"), chained)
	g.Expect(k.Steady()).To(And(MatchError(ErrUnseen), MatchError(ContainSubstring(path+" uses plugin bridge, which is not in "+bin))))
	write(t, path, chained)
	g.Expect(k.Steady()).To(Succeed(), "it worked before")
	write(t, path, plain)
	write(t, filepath.Join(bin, "bridge"), "")
	g.Expect(k.Steady()).To(MatchError(ContainSubstring("missing from " + path)))
}
