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

package process_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// The kernel kills the children however the parent exits, so it is enough to test SIGKILL.
func TestProcessDiesWithItsParent(t *testing.T) {
	const parent = "HARNESS_TEST_PARENT"
	if os.Getenv(parent) != "" {
		child := start(t, t.Context(), "sleep 1000")
		fmt.Println(child.Pid())
		<-child.Done()
		return
	}
	g := NewWithT(t)
	command := exec.Command(os.Args[0], "-test.run=^TestProcessDiesWithItsParent$")
	command.Env = append(os.Environ(), parent+"=1", "TMPDIR="+t.TempDir())
	output, err := command.StdoutPipe()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(command.Start()).To(Succeed())
	var child int
	g.Expect(fmt.Fscan(bufio.NewReader(output), &child)).To(Equal(1))
	g.Expect(running(child)).To(BeTrue())

	g.Expect(command.Process.Kill()).To(Succeed())
	g.Expect(command.Wait()).NotTo(Succeed())
	g.Eventually(func() bool { return running(child) }, timeouts.Unit).Should(BeFalse())
}
