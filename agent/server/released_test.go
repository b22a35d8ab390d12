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

package server

import (
	"os"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
)

func TestStoreReadsAndWritesReleasedRecordFormat(t *testing.T) {
	const stored = "../../hack/compatibility/released/stored/v0.1.0/attachments"
	const impact = "after an upgrade or a rollback, the agent would forget the attachments of running Pods"
	g := NewWithT(t)
	open := func(dir string) *store {
		r, err := openStore(dir, logr.Discard())
		g.Expect(err).NotTo(HaveOccurred())
		return r
	}
	files := func(dir string) map[string]string {
		found := map[string]string{}
		entries, err := os.ReadDir(dir)
		g.Expect(err).NotTo(HaveOccurred())
		for _, entry := range entries {
			data, err := os.ReadFile(dir + "/" + entry.Name())
			g.Expect(err).NotTo(HaveOccurred())
			found[entry.Name()] = string(data)
		}
		return found
	}
	before, after := t.TempDir(), t.TempDir() // Use copies, because the server deletes corrupt records.
	g.Expect(os.CopyFS(before, os.DirFS(stored))).To(Succeed())
	attachments := open(before).all()
	g.Expect(attachments).To(HaveLen(1), impact)
	g.Expect(attachments[0].Pod.Name).To(Equal("web-0"), impact)
	g.Expect(open(after).put(attachments[0])).To(Succeed())
	g.Expect(files(after)).To(Equal(files(stored)), impact)
}
