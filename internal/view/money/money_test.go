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

package money

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestPriceAcceptsOnlyPositiveDecimalNumbers(t *testing.T) {
	g := NewWithT(t)
	for text, want := range map[string]string{"0.1": "0.10", ".0416": "0.0416", "012": "12.00", "2.50": "2.50"} {
		var price Price
		g.Expect(price.Set(text)).To(Succeed())
		g.Expect(price.String()).To(Equal(want))
	}
	for _, text := range []string{"", "0", "0.00", "-1", "0,10", "$0.10", "0.10EUR", "NaN", "Inf", "1e308", "0x10", "1_000"} {
		g.Expect(new(Price).Set(text)).To(MatchError(ContainSubstring("such as 0.12")), text)
	}
}
