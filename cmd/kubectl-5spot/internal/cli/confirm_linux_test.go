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

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/sys/unix"
)

func open(t *testing.T, path string, flags int) *os.File {
	file, err := os.OpenFile(path, flags|os.O_RDWR|unix.O_NOCTTY, 0o600)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = file.Close() })
	return file
}

// terminalWith returns a terminal at which a user has typed the text.
func terminalWith(t *testing.T, text string) *os.File {
	g := NewWithT(t)
	keyboard := open(t, "/dev/ptmx", 0)
	g.Expect(unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0)).To(Succeed())
	number, err := unix.IoctlGetUint32(int(keyboard.Fd()), unix.TIOCGPTN)
	g.Expect(err).NotTo(HaveOccurred())
	terminal := open(t, fmt.Sprintf("/dev/pts/%d", number), 0)
	g.Expect(keyboard.WriteString(text)).To(Equal(len(text)))
	return terminal
}

func TestAnswersToReadsTheTerminalAndNotTheInputOfALoop(t *testing.T) {
	g := NewWithT(t)
	loopInput := filepath.Join(t.TempDir(), "clusters")
	g.Expect(os.WriteFile(loopInput, []byte("yes\n"), 0o600)).To(Succeed())
	for answer, result := range map[string]OmegaMatcher{"yes\n": Succeed(), "no\n": MatchError("the answer was not yes")} {
		terminal := terminalWith(t, answer)
		answers := AnswersTo(terminal, open(t, loopInput, 0))
		g.Expect(answers).NotTo(BeNil())
		g.Expect(Confirm(answers, terminal, "Change those Clusters?")).To(result)
	}
}

func TestAnswersToExpectsNoAnswerToAQuestionInALog(t *testing.T) {
	log := open(t, filepath.Join(t.TempDir(), "log"), os.O_CREATE)
	NewWithT(t).Expect(AnswersTo(log, terminalWith(t, "yes\n"))).To(BeNil())
}
