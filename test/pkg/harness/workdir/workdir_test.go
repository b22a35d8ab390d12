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

package workdir_test

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

func TestDirLifecycle(t *testing.T) {
	g := NewWithT(t)
	t.Setenv("TMPDIR", t.TempDir())
	dir, err := workdir.New("some")
	g.Expect(err).NotTo(HaveOccurred())
	path, err := dir.WriteFile("key", []byte("secret"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(path).To(Equal(dir.Path("key")))
	info, err := os.Stat(path)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(info.Mode().Perm()).To(Equal(os.FileMode(0o600)))
	g.Expect(dir.Close()).To(Succeed())
	g.Expect(dir.Path()).NotTo(BeADirectory())
	g.Expect(dir.Close()).To(Succeed(), "closing again")
}

func TestNewRemovesAbandonedDirectories(t *testing.T) {
	g := NewWithT(t)
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	dead := filepath.Join(temp, "5spot-harness-dead-1")
	g.Expect(os.MkdirAll(filepath.Join(dead, "data"), 0o700)).To(Succeed())
	foreign := filepath.Join(temp, "somebody-elses")
	g.Expect(os.Mkdir(foreign, 0o700)).To(Succeed())
	living, err := workdir.New("living")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(dead).NotTo(BeADirectory())

	next, err := workdir.New("next")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(living.Path()).To(BeADirectory(), "a directory whose owner is running is kept")
	g.Expect(foreign).To(BeADirectory())
	g.Expect(living.Close()).To(Succeed())
	g.Expect(next.Close()).To(Succeed())
}

func TestNewIsSafeForConcurrentUse(t *testing.T) {
	g := NewWithT(t)
	t.Setenv("TMPDIR", t.TempDir())
	made := make(chan *workdir.Dir)
	const n = 50
	for range n {
		go func() {
			dir, err := workdir.New("many")
			if err != nil {
				t.Error(err)
			}
			made <- dir
		}()
	}
	dirs := make([]*workdir.Dir, 0, n)
	for range n {
		dirs = append(dirs, <-made)
	}
	for _, dir := range dirs {
		g.Expect(dir.Path()).To(BeADirectory())
		g.Expect(dir.Close()).To(Succeed())
	}
}

func TestCloseKeepsLogs(t *testing.T) {
	g := NewWithT(t)
	t.Setenv("TMPDIR", t.TempDir())
	artifacts := filepath.Join(t.TempDir(), "artifacts")
	t.Setenv("ARTIFACTS", artifacts)
	dir, err := workdir.New("logged")
	g.Expect(err).NotTo(HaveOccurred())
	for _, name := range []string{"server.log", "server.key"} {
		_, err := dir.WriteFile(name, []byte(name))
		g.Expect(err).NotTo(HaveOccurred())
	}
	g.Expect(dir.Close()).To(Succeed())
	kept, err := filepath.Glob(filepath.Join(artifacts, "*", "*"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(kept).To(HaveExactElements(HaveSuffix("server.log")))
}

func TestSweepKeepsTheLogsOfAKilledProcess(t *testing.T) {
	g := NewWithT(t)
	temp := t.TempDir()
	artifacts := t.TempDir()
	t.Setenv("TMPDIR", temp)
	t.Setenv("ARTIFACTS", artifacts)
	const name = "5spot-harness-dead-1"
	g.Expect(os.Mkdir(filepath.Join(temp, name), 0o700)).To(Succeed())
	g.Expect(os.WriteFile(filepath.Join(temp, name, "server.log"), nil, 0o600)).To(Succeed())

	workdir.Sweep()

	g.Expect(filepath.Join(temp, name)).NotTo(BeADirectory())
	g.Expect(filepath.Join(artifacts, name, "server.log")).To(BeARegularFile())
}

func TestForSocketsHasRoomForASocketWithAnyTMPDIR(t *testing.T) {
	g, short := NewWithT(t), workdir.ForSockets(t)
	for _, parent := range []string{short, filepath.Join(short, strings.Repeat("long", 30))} {
		g.Expect(os.MkdirAll(parent, 0o700)).To(Succeed())
		t.Setenv("TMPDIR", parent)

		listener, err := net.Listen("unix", filepath.Join(workdir.ForSockets(t), strings.Repeat("s", 31)))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(listener.Close()).To(Succeed())
	}
}
