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

package install

import (
	"os"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

// During an upgrade or rollback, an agent chains the entry that another release's installer wrote.
func TestInstallWritesReleasedEntryFormat(t *testing.T) {
	const impact = "after an upgrade or a rollback, the agent could not restore the plugin in the CNI configuration"
	n := newNode(t)
	stored, err := os.ReadFile("../../hack/compatibility/released/stored/v0.1.0/aether-cni-entry")
	n.Expect(err).NotTo(HaveOccurred())
	n.Expect(conflist.Chain([]byte(plain), stored)).To(BeEquivalentTo(chained), impact)
	n.Expect(Install(n.Options)).To(Succeed())
	n.Expect(n.files()).To(HaveKeyWithValue(".aether-cni-entry", string(stored)), impact)
}
