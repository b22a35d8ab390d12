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
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

func TestFindIgnoresResourcesOfOtherRuns(t *testing.T) {
	g := NewWithT(t)
	t.Setenv("TMPDIR", t.TempDir())
	const mark = "CLEAN_RUN=test"
	run := func(environ ...string) string {
		cmd := exec.Command("sleep", "1000")
		cmd.Env = environ
		g.Expect(cmd.Start()).To(Succeed())
		t.Cleanup(func() {
			_ = cmd.Process.Kill()
			_ = cmd.Wait()
		})

		// Start can return before the kernel shows the environment of the new program.
		environPath := fmt.Sprintf("/proc/%d/environ", cmd.Process.Pid)
		g.Eventually(os.ReadFile, time.Minute).WithArguments(environPath).Should(ContainSubstring(mark))
		return fmt.Sprintf("process %d, sleep", cmd.Process.Pid)
	}
	ours, others := run(mark), run(mark+"-of-another")
	used, err := workdir.New("used")
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(used.Close()).To(Succeed()) })
	left := filepath.Join(os.TempDir(), tempDirPrefix+"left")
	g.Expect(os.Mkdir(left, 0o700)).To(Succeed())

	found := find(mark)
	g.Expect(found).To(And(HaveKey(ours), HaveKey(left)))
	g.Expect(found).NotTo(Or(HaveKey(others), HaveKey(used.Path())))
}

func TestInUseDetectsAClaimedNetwork(t *testing.T) {
	g := NewWithT(t)
	named := []string{"/sys/class/net/5spot98", "/sys/class/net/5spot98-10", "/sys/fs/cgroup/memory/5spot-harness-98"}
	for _, path := range named {
		g.Expect(inUse(path)).To(BeFalse(), path)
	}
	claim, err := net.Listen("unix", "@5spot-harness-network-98")
	g.Expect(err).NotTo(HaveOccurred())
	for _, path := range named {
		g.Expect(inUse(path)).To(BeTrue(), path)
	}
	g.Expect(inUse("/sys/class/net/5spot9")).To(BeFalse(), "an unclaimed network number is not in use")
	g.Expect(claim.Close()).To(Succeed())
}
