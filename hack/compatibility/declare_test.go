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
	"go/types"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestDeclareComparesATypeThatMovedBehindAnAlias(t *testing.T) {
	const released = `-- ` + module + `/lamp --
package lamp
type Lamp struct{ Watts int }
-- ` + module + `/room --
package room
import "` + module + `/lamp"
func Light(lamp.Lamp)
`
	const moved = `-- ` + module + `/internal/leaf --
package leaf
type Lamp struct{ Watts int }
-- ` + module + `/lamp --
package lamp
import "` + module + `/internal/leaf"
type Lamp = leaf.Lamp
-- ` + module + `/room --
package room
import "` + module + `/internal/leaf"
func Light(leaf.Lamp)
`
	g := NewWithT(t)
	breaks := func(code string) ([]string, error) {
		tree := newSource(code, nil)
		var all []*types.Package
		for _, name := range []string{"lamp", "room"} {
			p, err := tree.Import(module + "/" + name)
			g.Expect(err).NotTo(HaveOccurred())
			all = append(all, p)
		}
		current, err := declareAll(all)
		g.Expect(err).NotTo(HaveOccurred())
		return (&api{}).breaks(released, current)
	}
	g.Expect(breaks(moved)).To(BeEmpty())
	g.Expect(breaks(strings.Replace(moved, "Watts int", "Watts string", 1))).To(ConsistOf("lamp: Lamp.Watts: changed from int to string"))
}
