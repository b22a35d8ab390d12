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

package lists

import (
	"strconv"
	"testing"

	. "github.com/onsi/gomega"
)

func isEven(n int) bool { return n%2 == 0 }

func TestFirstReturnsTheZeroValueIfNothingMatches(t *testing.T) {
	g := NewWithT(t)
	g.Expect(First([]int{1, 4, 2}, isEven)).To(Equal(4))
	g.Expect(First([]int{1}, isEven)).To(BeZero())
}

func TestFilterKeepsTheOrderAndItsArgument(t *testing.T) {
	g, all := NewWithT(t), []int{1, 4, 2}
	g.Expect(Filter(all, isEven)).To(Equal([]int{4, 2}))
	g.Expect(all).To(Equal([]int{1, 4, 2}))
	g.Expect(Filter([]int{1}, isEven)).To(BeNil())
}

func TestMapReturnsNilForNoItems(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Map([]int{1, 2}, strconv.Itoa)).To(Equal([]string{"1", "2"}))
	g.Expect(Map([]int{}, strconv.Itoa)).To(BeNil())
}
