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
	"strings"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

func TestNamingListsFilesThatMentionThePlugin(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, path, chained)
	for name, text := range map[string]string{
		"00-multus.conf":                   `{"type":"multus","delegates":[` + chained + `]}`,
		"05-other.conflist":                plain,
		"20-m.conflist.cilium_bak":         chained,
		agent.EntryFile:                    ours,
		"large":                            strings.Repeat(" ", 64<<10-5) + ours,
		".10-n.conflist4711":               chained, // Left by an interrupted edit.
		"00-half.conflist":                 chained[:len(chained)-2],
		"is-not-what-its-name-says.cilium": "",
	} {
		write(t, filepath.Join(dir, name), text)
	}
	g.Expect(os.Mkdir(filepath.Join(dir, "multus.d"), 0o755)).To(Succeed())
	g.Expect(os.Symlink("nowhere", filepath.Join(dir, "link"))).To(Succeed())
	g.Expect(syscall.Mkfifo(filepath.Join(dir, "pipe"), 0o600)).To(Succeed())

	named, err := Naming(dir)
	g.Expect(err).NotTo(HaveOccurred())
	var files []string
	for _, file := range named {
		files = append(files, filepath.Base(file))
	}
	g.Expect(files).To(Equal([]string{"large", "20-m.conflist.cilium_bak", "10-n.conflist", "00-multus.conf", "00-half.conflist", ".10-n.conflist4711"}))

	for _, file := range named {
		erased, err := Erase(file)
		switch filepath.Base(file) {
		case "00-half.conflist":
			g.Expect(err).To(MatchError(ErrMalformed))
		case "large":
			g.Expect(err).To(MatchError(ErrOnlyOurs))
		default:
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(erased).To(BeTrue())
		}
	}
	g.Expect(Naming(dir)).To(HaveLen(2))
	g.Expect(content(t, path)).To(Equal(plain))
	g.Expect(content(t, filepath.Join(dir, "00-multus.conf"))).To(Equal(`{"type":"multus","delegates":[` + plain + `]}`))
	g.Expect(filepath.Join(dir, ".10-n.conflist4711")).NotTo(BeAnExistingFile())
	g.Expect(Naming(filepath.Join(dir, "nowhere"))).To(BeEmpty())
}
