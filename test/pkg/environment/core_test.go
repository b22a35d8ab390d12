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

package environment

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

func TestTailCoreLog(t *testing.T) {
	g := NewWithT(t)
	tail := TailCoreLog()
	g.Expect(tail()).To(BeEmpty(), "there is no log before the core manager starts")

	coreLog = filepath.Join(t.TempDir(), "log")
	defer func() { coreLog = "" }()
	write := func(line string) {
		log, err := os.OpenFile(coreLog, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
		g.Expect(err).NotTo(HaveOccurred())
		_, err = log.WriteString(line)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(log.Close()).To(Succeed())
	}
	write("Waiting Machine=default/a\n")
	g.Expect(tail()).To(Equal("Waiting Machine=default/a\n"), "the core manager started after the call")

	tail = TailCoreLog()
	write("Waiting Machine=default/b\n" + "Waiting Machine=fleet-1/c\n")
	g.Expect(tail()).To(Equal("Waiting Machine=default/b\n"), "only new lines about this namespace are returned")
}
