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
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

func TestLockKubeconfigGivesEachClusterItsOwnFile(t *testing.T) {
	g := NewWithT(t)
	name := filepath.Join(t.TempDir(), "kubeconfig")
	g.Expect(os.WriteFile(name, []byte("longer, of a cluster that was killed"), 0o600)).To(Succeed())
	first, err := lockKubeconfig(name)
	g.Expect(err).NotTo(HaveOccurred())
	second, err := lockKubeconfig(name)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect([]string{first.Name(), second.Name()}).To(Equal([]string{name, name + "-2"}))
	g.Expect(first.write([]byte("first"))).To(Succeed())
	g.Expect(second.write([]byte("second"))).To(Succeed())
	g.Expect(os.ReadFile(name)).To(BeEquivalentTo("first"))

	g.Expect(first.remove()).To(Succeed())
	g.Expect(name).NotTo(BeAnExistingFile())
	third, err := lockKubeconfig(name)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(third.Name()).To(Equal(name))
	_, err = lockKubeconfig(filepath.Join(name, "no-folder"))
	g.Expect(err).To(MatchError(ContainSubstring("creating the kubeconfig")))
}

func TestLockKubeconfigReturnsANameThatWorksFromAnotherDirectory(t *testing.T) {
	g := NewWithT(t)
	t.Chdir(t.TempDir())
	locked, err := lockKubeconfig("kubeconfig")
	g.Expect(err).NotTo(HaveOccurred())

	t.Chdir(t.TempDir())
	g.Expect(locked.Name()).To(BeAnExistingFile())
	g.Expect(locked.remove()).To(Succeed())
}
