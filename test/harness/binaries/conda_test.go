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

package binaries

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

func TestFetchFromCondaLeavesNothingBehindIfItFails(t *testing.T) {
	g, tools, bin := NewWithT(t), t.TempDir(), t.TempDir()
	t.Setenv("PATH", tools)
	var out bytes.Buffer
	fetchFromConda(t.Context(), &out, filepath.Join(bin, "conda"))
	g.Expect(out.String()).To(HavePrefix("micromamba is not on the PATH"))

	g.Expect(os.WriteFile(filepath.Join(tools, "micromamba"), []byte("#!/bin/sh\necho offline\nexit 1\n"), 0o755)).To(Succeed())
	fetchFromConda(t.Context(), &out, filepath.Join(bin, "conda"))
	g.Expect(out.String()).To(HaveSuffix("cannot use conda-forge: micromamba: exit status 1: offline\n"))
	g.Expect(os.ReadDir(bin)).To(BeEmpty())
}

func TestCondaDirYieldsToThePinnedBinaries(t *testing.T) {
	g, from := NewWithT(t), source{target: t.TempDir()}
	g.Expect(from.condaDir("")).NotTo(BeEmpty())
	g.Expect(from.condaDir(Build)).To(BeEmpty())
	for _, name := range condaBinaries {
		g.Expect(os.WriteFile(from.path(name), nil, 0o755)).To(Succeed())
	}
	g.Expect(from.condaDir("")).To(BeEmpty())
	g.Expect(from.condaDir(Conda)).NotTo(BeEmpty())
}
