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

// Package money converts machine-hours to money, at a price that the user gives. It knows no currency.
package money

import (
	"errors"
	"math"
	"regexp"
	"strconv"
	"strings"
)

// Price is the cost of one machine-hour. Zero means that the user gave none. It is a command-line flag.
type Price float64

// decimal excludes the other forms that Go parses, such as NaN, and numbers whose products would overflow.
var decimal = regexp.MustCompile(`^[0-9]{0,12}\.?[0-9]{1,20}$`)

// Set parses a positive decimal number.
func (p *Price) Set(text string) error {
	value, err := strconv.ParseFloat(text, 64)
	if err != nil || !decimal.MatchString(text) || value == 0 {
		return errors.New("use a number above zero with a decimal point and no currency, such as 0.12")
	}
	*p = Price(value)
	return nil
}

// Type names the value in the help of a flag.
func (*Price) Type() string { return "number" }

// String formats the price with at least two decimals, or returns "" if there is none.
func (p Price) String() string {
	if p == 0 {
		return ""
	}
	whole, fraction, _ := strings.Cut(strconv.FormatFloat(float64(p), 'f', -1, 64), ".")
	return whole + "." + fraction + strings.Repeat("0", max(2-len(fraction), 0))
}

// Of returns the cost of a number of machine-hours.
func (p Price) Of(hours float64) Amount { return Amount(math.Round(float64(p)*hours*100) / 100) }

// Amount is a sum of money with two decimals.
type Amount float64

func (a Amount) String() string { return strconv.FormatFloat(float64(a), 'f', 2, 64) }

// Range is an amount that depends on the load.
type Range struct {
	Min Amount `json:"min"`
	Max Amount `json:"max"`
}

func (r Range) String() string {
	if r.Min == r.Max {
		return r.Min.String()
	}
	return r.Min.String() + " to " + r.Max.String()
}

// Estimate is the planned cost of a schedule. Amounts that are unknown are nil.
type Estimate struct {
	Price Price  `json:"price"`
	Spent *Range `json:"spent,omitempty"`
	Saved *Range `json:"saved,omitempty"`
	// SavedPerMachine replaces the other amounts if the size of a hibernating pool is unknown.
	SavedPerMachine *Range `json:"savedPerMachine,omitempty"`
}

// String returns a sentence such as "At 0.10 per machine-hour: 20.00 spent, 47.20 saved".
func (e Estimate) String() string {
	prefix := "At " + e.Price.String() + " per machine-hour: "
	if e.SavedPerMachine != nil {
		return prefix + e.SavedPerMachine.String() + " saved for each Machine that is removed"
	}
	return prefix + e.Spent.String() + " spent, " + e.Saved.String() + " saved"
}
