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

package conflist

import (
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

func TestChainLeavesOneEntryInAMultusList(t *testing.T) {
	list := func(delegate, afterMultus string) string {
		return `{"cniVersion":"1.0.0","name":"multus-cni-network","plugins":[{"type":"multus","delegates":[ ` + delegate + ` ]}` + afterMultus + `]}`
	}
	want := list(plain, ","+ours)
	for name, initial := range map[string]string{
		"Multus was installed first":  list(plain, ""),
		"Multus copied the entry":     list(chained, ""),
		"the entry is in both places": list(chained, ","+ours),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(Chain([]byte(initial), []byte(ours))).To(BeEquivalentTo(want))

			dir, path := newConfDir(t)
			write(t, path, initial)
			write(t, filepath.Join(dir, agent.EntryFile), ours)
			k := &Keeper{Dir: dir}
			g.Expect(k.repair()).To(Equal(path))
			g.Expect(k.repair()).To(BeEmpty())
			g.Expect(content(t, path)).To(Equal(want))
		})
	}
}
