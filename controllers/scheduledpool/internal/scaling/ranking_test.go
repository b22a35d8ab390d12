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

package scaling

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestScaleDownRemovesCordonedNodesFirst(t *testing.T) {
	for want, cordoned := range map[string][]string{"1 a:Removing b:Removing": {"a", "b"}, "1 b:Removing c:Removing": {"b", "c"}, "1 c:Removing": {"c"}} {
		f := newFixture(3, closed(new(sizing.Exactly(3)), sizing.Exactly(1))).withMachines("a", "b", "c")
		f.cordoned = cordoned
		NewWithT(t).Expect(f.settle()).To(Equal(want))
	}
}

func TestScaleDownDoesNotChooseACordonedNodeThatIsProtected(t *testing.T) {
	f := newFixture(3, closed(new(sizing.Exactly(3)), sizing.Exactly(1))).withMachines("a", "b", "c")
	f.cordoned = []string{"a", "b"}
	f.protected = []string{"a"}
	NewWithT(t).Expect(f.settle()).To(Equal("1 b:Removing"))
}

func TestIdleShutdownClosesACordonedNodeFirstUnlessItProtectsAJob(t *testing.T) {
	for isProtected, want := range map[bool]string{false: "3 a:Reopening b:Reopening c:Closing", true: "3 a:Closing b:Reopening c:Reopening"} {
		f := closingPool(2)
		f.cordoned = []string{"c"}
		f.settle()
		countPods(f, 1, 2, 9)
		counted := scaledown.ShutdownOf(&f.machines[2])
		counted.Protected = isProtected
		counted.SetOn(&f.machines[2].ObjectMeta)
		NewWithT(t).Expect(f.settle()).To(Equal(want))
	}
}

func TestIdleShutdownKeepsItsChoiceIfAnotherNodeIsCordoned(t *testing.T) {
	f := closingPool(2)
	f.settle()
	countPods(f, 1, 2, 9)
	f.settle()
	f.cordoned = []string{"c"}
	NewWithT(t).Expect(f.settle()).To(Equal("3 a:Closing b:Reopening c:Reopening"))
}
