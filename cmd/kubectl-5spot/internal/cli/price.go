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

package cli

import (
	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/money"
)

// AddPriceFlag adds --price to a command that prints machine-hours.
func AddPriceFlag(cmd *cobra.Command) *money.Price {
	price := new(money.Price)
	cmd.Flags().Var(price, "price", "Price of one machine-hour in your currency, such as 0.12. The output then includes money")
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("price", cobra.NoFileCompletions))
	return price
}
