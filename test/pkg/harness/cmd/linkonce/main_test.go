//go:build extended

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

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"testing/fstest"

	. "github.com/onsi/gomega"
)

func TestLinkOnceRelinksOnlyChangedBinaries(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	tool, kept := filepath.Join(dir, "linkonce"), filepath.Join(dir, "kept")
	g.Expect(exec.Command("go", "build", "-o", tool).Run()).To(Succeed())
	g.Expect(os.CopyFS(dir, fstest.MapFS{
		"go.mod":    {Data: []byte("module m\n")},
		"m_test.go": {Data: []byte(`package m; import ("testing"; "m/word"); func Test(t *testing.T) { t.Log(word.Say()) }`)},
		"word/w.go": {},
	})).To(Succeed())
	// test runs go test with linkonce on a module whose test prints word, and returns the output.
	test := func(folder, word string, flags ...string) string {
		g.Expect(os.WriteFile(filepath.Join(dir, "word", "w.go"), []byte("package word\n//go:noinline\nfunc Say() string { return "+word+" }"), 0o644)).To(Succeed())
		output, _ := exec.Command("go", append([]string{"-C", dir, "test", "-v", "-count=1", "-vet=off", "-toolexec", tool + " " + folder}, flags...)...).CombinedOutput()
		return string(output)
	}
	program := func() os.FileInfo {
		all, err := filepath.Glob(filepath.Join(kept, "*", "*", "*"))
		g.Expect(all, err).To(HaveLen(1))
		info, err := os.Stat(all[0])
		g.Expect(err).NotTo(HaveOccurred())
		return info
	}

	g.Expect(test(kept, `"first"`)).To(ContainSubstring("first"))
	linked := program().ModTime()
	g.Expect(test(kept, `"first"`)).To(ContainSubstring("first"))
	g.Expect(program().ModTime()).To(Equal(linked), "the cached binary must be reused")
	g.Expect(test(kept, `"second"`)).To(ContainSubstring("second"))
	g.Expect(program().ModTime()).NotTo(Equal(linked))
	g.Expect(test(kept, `"second"`, "-ldflags=-X=m.version=v1")).To(ContainSubstring("second"))
	g.Expect(filepath.Glob(filepath.Join(kept, "*", "*", "*"))).To(HaveLen(2), "a build with other linker flags is cached separately")
	g.Expect(test(kept, `third`)).To(And(ContainSubstring("undefined: third"), ContainSubstring("[build failed]")))
	g.Expect(test(filepath.Join(dir, "go.mod"), `"fourth"`)).To(ContainSubstring("fourth"), "linking works even if the cache is not writable")
}
