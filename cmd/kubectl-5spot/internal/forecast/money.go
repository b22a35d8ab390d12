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

package forecast

import (
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/money"
)

// SeePrice adds the money that the machine-hours cost and save, in all pools together. Call it last. It has no effect
// without a price or without machine-hours.
func (p *Preview) SeePrice(price money.Price) {
	if price == 0 {
		return
	}

	all, _ := distinctHours([]*Preview{p})
	sizeIsUnknown := p.Pool != nil && p.Pool.basis == nil
	switch {
	case len(all) > 0:
		p.Money = sumHours(all, 1).at(price)
	case sizeIsUnknown && p.Pool.SavedHoursPerMachine != nil:
		p.Money = &money.Estimate{Price: price, SavedPerMachine: p.Pool.SavedHoursPerMachine.at(price)}
	}
}

func (h Hours) at(price money.Price) *money.Estimate {
	return &money.Estimate{Price: price, Spent: h.Used.at(price), Saved: h.Saved.at(price)}
}

func (r HourRange) at(price money.Price) *money.Range {
	return &money.Range{Min: price.Of(r.Min), Max: price.Of(r.Max)}
}
