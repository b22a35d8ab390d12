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

package replica

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

func TestShareIsANumberOrAPercentageRoundedUp(t *testing.T) {
	for text, want := range map[string][]int{ // The expected limits for 0, 1, 5, 6 and 1000 Nodes.
		"20%":  {0, 1, 1, 2, 200},
		"1%":   {0, 1, 1, 1, 10},
		"100%": {0, 1, 5, 6, 1000},
		"0%":   {0, 0, 0, 0, 0},
		"0":    {0, 0, 0, 0, 0},
		"3":    {3, 3, 3, 3, 3},
	} {
		t.Run(text, func(t *testing.T) {
			g := NewWithT(t)
			var s Share
			g.Expect(s.UnmarshalText([]byte(text))).To(Succeed())
			var got []int
			for _, nodes := range []int{0, 1, 5, 6, 1000} {
				got = append(got, gate.AetherPolicy(s.IntOrString).Limit(nodes))
			}
			g.Expect(got).To(Equal(want))
			g.Expect(s.MarshalText()).To(BeEquivalentTo(text))
		})
	}
}

func TestShareRejectsInvalidValues(t *testing.T) {
	for _, text := range []string{"", "-1", "-1%", "a fifth", "0.2", "5000000000"} {
		s := DefaultMaxClosed
		g := NewWithT(t)
		g.Expect(s.UnmarshalText([]byte(text))).To(MatchError("must be a number of Nodes, such as 2, or a percentage, such as 20%"), text)
		g.Expect(s).To(Equal(DefaultMaxClosed))
	}
}
