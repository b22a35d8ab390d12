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
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestAPIBreaksRejectsANewNameInThePlugin(t *testing.T) {
	g := NewWithT(t)
	others, err := compiled([]string{"time"})
	g.Expect(err).NotTo(HaveOccurred())
	a := &api{others: others}
	was := strings.Replace(declared, "/lamp", "/cmd/kubectl-5spot/lamp", 1)
	for want, is := range map[string]string{
		"lamp: Old: added":             was + "func Old()\n",
		"lamp: Dim: added":             was + "const Dim = 1\n",
		"lamp: Bulb: added":            was + "type Bulb int\n",
		"lamp: (*Lamp).Off: added":     was + "func (*Lamp) Off()\n",
		"lamp: Lamp.Volts: added":      strings.Replace(was, "Watts int", "Watts, Volts int", 1),
		"torch: the package was added": was + strings.ReplaceAll(was, "lamp", "torch"),
	} {
		_, err := a.breaks(was, is)
		g.Expect(err).To(MatchError(HaveSuffix("move them to cmd/kubectl-5spot/internal:\ncmd/kubectl-5spot/" + want)))
	}
	g.Expect(a.breaks(was, was+declared)).To(BeEmpty(), "a new package outside the plugin")
}
