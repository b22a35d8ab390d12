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
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestStoreRemovesCorruptRecords(t *testing.T) {
	g, dir := NewWithT(t), workdir.ForSockets(t)
	a := startServer(t, dir)
	good, torn := attachment(t, "good"), attachment(t, "torn")
	g.Expect(a.call(socket.Add, good)).To(Succeed())
	g.Expect(a.call(socket.Add, torn)).To(Succeed())
	whole, err := os.ReadFile(a.store.path(torn))
	g.Expect(err).NotTo(HaveOccurred())
	copied := filepath.Join(a.Dir, "copy.json")
	for file, content := range map[string]string{
		a.store.path(torn):                 string(whole[:len(whole)/2]),
		copied:                             string(whole),
		filepath.Join(a.Dir, "empty.json"): "",
		filepath.Join(a.Dir, ".abc.json12345678"): "{",
	} {
		g.Expect(os.WriteFile(file, []byte(content), 0o600)).To(Succeed())
	}
	g.Expect(a.stop()).To(Succeed())

	a = startServer(t, dir)
	g.Eventually(func() ([]os.DirEntry, error) { return os.ReadDir(a.Dir) }, timeouts.Unit).Should(HaveLen(1))
	g.Expect(a.log.String()).To(And(ContainSubstring(copied), ContainSubstring("Removing a corrupt attachment record"), ContainSubstring("partially written")))
	g.Expect(a.call(socket.Check, good)).To(Succeed())
	g.Expect(a.call(socket.Check, torn)).To(MatchError(ContainSubstring("has not attached")))
}

func TestStoreAcceptsAnyContainerIDAndInterfaceName(t *testing.T) {
	dir := t.TempDir()
	property.Check(t, func(t *rapid.T) {
		g := NewWithT(t)
		r, err := openStore(dir, logr.Discard())
		g.Expect(err).NotTo(HaveOccurred())
		text := rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{"", ".", "..", "../../etc/passwd", "a/b", "a b", `a" "b`, strings.Repeat("x", 5000)}))
		one := socket.Attachment{ContainerID: text.Draw(t, "container"), IfName: text.Draw(t, "interface")}
		two := socket.Attachment{ContainerID: text.Draw(t, "other container"), IfName: text.Draw(t, "other interface")}
		g.Expect(r.put(one)).To(Succeed())
		got, ok := r.get(one)
		g.Expect(ok).To(BeTrue())
		g.Expect(got).To(Equal(one))
		_, ok = r.get(two)
		g.Expect(ok).To(Equal(one.ContainerID == two.ContainerID && one.IfName == two.IfName))
		g.Expect(r.all()).To(HaveLen(1))
		g.Expect(r.remove(one)).To(Succeed())
		g.Expect(r.remove(one)).To(Succeed())
		g.Expect(r.all()).To(BeEmpty())
	})
}
