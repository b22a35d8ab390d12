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
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

func TestInForceSelectsFirstConfigByName(t *testing.T) {
	for _, row := range []struct {
		name  string
		files []string
		want  string
	}{
		{"first by name, of any kind", []string{"20-b.conflist", "10-a.json", "15-c.conf"}, "10-a.json"},
		{"capitals come first", []string{"a.conflist", "B.conflist"}, "B.conflist"},
		{"hidden files count", []string{"10-a.conflist", ".x.conf"}, ".x.conf"},
		{"other extensions are ignored", []string{".aether-cni-entry", "00-a.conflist.bak", "01-b.CONFLIST", "02-c", "99-d.conflist"}, "99-d.conflist"},
		{"directories are ignored", []string{"00-a.conflist/x", "10-b.conflist"}, "10-b.conflist"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			dir := t.TempDir()
			for _, name := range row.files {
				g.Expect(os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755)).To(Succeed())
				write(t, filepath.Join(dir, name), "{}")
			}
			g.Expect(InForce(dir)).To(Equal(filepath.Join(dir, row.want)))
		})
	}
	g := NewWithT(t)
	dir := t.TempDir()
	_, err := InForce(dir)
	g.Expect(err).To(MatchError(ErrNone))
	_, err = InForce(filepath.Join(dir, "missing"))
	g.Expect(err).To(MatchError(fs.ErrNotExist))
}

func write(t *testing.T, path, text string) {
	t.Helper()
	NewWithT(t).Expect(os.WriteFile(path, []byte(text), 0o644)).To(Succeed())
}

func content(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return string(data)
}
