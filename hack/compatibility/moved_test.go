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
	"go/importer"
	"testing"

	. "github.com/onsi/gomega"
)

func TestBreaksAcceptsTheMoveOfAnInternalPackageOnlyIfItKeepsItsTypes(t *testing.T) {
	g := NewWithT(t)
	const internal = `-- ` + module + `/internal/view/money --
package money

type Price struct{}

type Estimate struct{}
`
	public := func(dir, typeName string) string {
		return fmt.Sprintf("-- %[1]s/shop --\npackage shop\n\nimport \"%[1]s/%s\"\n\nfunc Pay(money.%s)\n", module, dir, typeName)
	}
	released := public("internal/money", "Price")
	a := &api{others: newSource(internal, importer.Default()), moved: map[string][]string{"internal/money": {"internal/view/money"}}}

	g.Expect(a.breaks(released, public("internal/view/money", "Price"))).To(BeEmpty())
	g.Expect(a.breaks(released, public("internal/view/money", "Estimate"))).To(ConsistOf(HavePrefix("shop: Pay: changed")))
	a.moved = nil
	g.Expect(a.breaks(released, public("internal/view/money", "Price"))).To(ContainElement(ContainSubstring("could not import")))
}
