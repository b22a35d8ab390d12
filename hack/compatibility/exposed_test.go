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

const exposing = `-- ` + module + `/internal/bulb --
package bulb
type Bulb struct {
	base
	Spares map[string][]*Bulb
}
type base struct{ Watts int }
func (Bulb) Socket(size int) Socket
func (*Bulb) Dim(Dimmer)
type Socket struct{ Volts int }
type Dimmer interface{ Level() int }
type Shade struct{ Colour string }
type Unreachable struct{ Price int }
-- ` + module + `/lamp --
package lamp
import "` + module + `/internal/bulb"
type Lamp struct{ Spare bulb.Bulb }
func (Lamp) Bulbs() []bulb.Bulb
type Cover = bulb.Shade
`

func TestExposedBreaksFollowsPublicSignaturesIntoInternalTypes(t *testing.T) {
	list := func(g Gomega, code string) string {
		tree := newSource(code, nil)
		p, err := tree.Import(module + "/lamp")
		g.Expect(tree.problems, err).To(BeEmpty())
		return listExposed([]*types.Package{p})
	}
	for name, row := range map[string]struct {
		replacements []string
		want         string
	}{
		"a removed method":             {[]string{"Dim(", "dim("}, `^<internal/bulb.Bulb>.\*Dim was removed$`},
		"a promoted field":             {[]string{"Watts", "Power"}, "^<internal/bulb.Bulb>.Watts was removed$"},
		"a field of a method's result": {[]string{"Volts int", "Volts string"}, "^<internal/bulb.Socket>.Volts changed"},
		"a move that drops a field":    {[]string{"bulb", "led", "Volts", "volts"}, "^<internal/bulb.Socket>.Volts was removed$"},
		"a field behind an alias":      {[]string{"Colour", "Color"}, "^lamp.Cover.Colour was removed$"},
		"another parameter":            {[]string{"size int", "size, pins int"}, "^<internal/bulb.Bulb>.Socket changed"},
		"a method needs a pointer":     {[]string{"(Bulb)", "(*Bulb)"}, "^<internal/bulb.Bulb>.Socket was removed$"},
		"a larger interface":           {[]string{"Level() int", "Level() int; Off()"}, "^<internal/bulb.Dimmer> changed"},
		"no longer comparable":         {[]string{"Volts int", "Volts int; pins []int"}, "^<internal/bulb.Socket>.== was removed$"},
		"two types for one":            {[]string{"Spare bulb.Bulb", "Spare bulb.Socket"}, "^<internal/bulb.Bulb> was split"},
		"a new public function":        {[]string{"type Cover", "func New() *bulb.Bulb; type Cover"}, "^lamp.New is new and exposes <internal/bulb.Bulb>"},
		"a new public field":           {[]string{"Spare bulb", "Spare, Old bulb"}, "^lamp.Lamp.Old is new and exposes"},

		"a method with a further type": {
			[]string{"type Socket", "func (Bulb) Tag(Socket) Unreachable; type Socket"},
			"^<internal/bulb.Bulb>.Tag is new and exposes <internal/bulb.Unreachable>, .*: unexport the member, or replace it with a function of its package$",
		},
		"a field with a further type": {
			[]string{"Volts int", "Volts int; Tag *Unreachable"},
			"^<internal/bulb.Socket>.Tag is new and exposes <internal/bulb.Unreachable>.*$",
		},
		"a further type after a move": {
			[]string{"bulb", "led", "Volts int", "Volts int; Tag Unreachable"},
			"^<internal/led.Socket>.Tag is new and exposes <internal/led.Unreachable>.*$",
		},
		"a further type beside another break": {
			[]string{"size int", "size, pins int", "Volts int", "Volts int; Tag Unreachable"},
			"^<internal/bulb.Bulb>.Socket changed.*\n<internal/bulb.Socket>.Tag is new and exposes <internal/bulb.Unreachable>.*$",
		},

		"a member with a frozen type":              {[]string{"Volts int", "Volts int; Bulb *Bulb"}, "^$"},
		"an unexported member with a further type": {[]string{"Volts int", "Volts int; tag Unreachable"}, "^$"},
		"a function with a further type":           {[]string{"type Socket", "func Tag(Bulb) Unreachable; type Socket"}, "^$"},

		"a move":                    {[]string{"bulb", "led"}, "^$"},
		"a renamed type":            {[]string{"Dimmer", "Knob"}, "^$"},
		"a renamed parameter":       {[]string{"size", "width"}, "^$"},
		"a method needs no pointer": {[]string{"(*Bulb)", "(Bulb)"}, "^$"},
		"a new internal field":      {[]string{"Volts", "Volts, Pins"}, "^$"},
		"an unreachable field":      {[]string{"Price", "Cost"}, "^$"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			changed := strings.NewReplacer(row.replacements...).Replace(exposing)
			g.Expect(changed).NotTo(Equal(exposing))

			breaks, err := exposedBreaks(list(g, exposing), list(g, changed))
			g.Expect(strings.Join(breaks, "\n"), err).To(MatchRegexp(row.want))
		})
	}
}
