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

package decide_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestScaleDownRemovesCordonedNodesFirst(t *testing.T) {
	for want, cordoned := range map[string][]string{"1 a:Removing b:Removing": {"a", "b"}, "1 b:Removing c:Removing": {"b", "c"}, "1 c:Removing": {"c"}} {
		f := NewFixture(3, Closed(new(sizing.Exactly(3)), sizing.Exactly(1))).WithMachines("a", "b", "c")
		f.Cordoned, f.ClusterAPIDrains = cordoned, true
		NewWithT(t).Expect(f.Settle()).To(Equal(want))
	}
}

func TestScaleDownRemovesANodeFirstIfTheStatusCountsItAsUnusable(t *testing.T) {
	for key, want := range map[string]string{
		"example.com/agent-not-ready":                    "1 b:Removing",
		"node.cloudprovider.kubernetes.io/uninitialized": "1 b:Removing",
		v1alpha1.PendingTaint:                            "1 b:Removing",
		"example.com/reserved":                           "1",
	} {
		f := NewFixture(2, Closed(new(sizing.Exactly(2)), sizing.Exactly(1))).WithMachines("a", "b")
		f.ClusterAPIDrains = true
		f.Tainted = map[string]string{"b": key}
		NewWithT(t).Expect(f.Settle()).To(Equal(want), key)
	}
}

func TestScaleDownDoesNotChooseACordonedNodeThatIsProtected(t *testing.T) {
	f := NewFixture(3, Closed(new(sizing.Exactly(3)), sizing.Exactly(1))).WithMachines("a", "b", "c")
	f.Cordoned = []string{"a", "b"}
	f.Protected, f.ClusterAPIDrains = []string{"a"}, true
	NewWithT(t).Expect(f.Settle()).To(Equal("1 b:Removing"))
}

func TestIdleShutdownClosesACordonedNodeFirstUnlessItProtectsAJob(t *testing.T) {
	for isProtected, want := range map[bool]string{false: "3 a:Reopening b:Reopening c:Closing", true: "3 a:Closing b:Reopening c:Reopening"} {
		f := ClosingPool(2)
		f.Cordoned = []string{"c"}
		f.Settle()
		countPods(f, 1, 2, 9)
		counted := shutdown.PoolRecordOf(&f.Machines[2])
		counted.Protected = isProtected
		counted.SetOn(&f.Machines[2].ObjectMeta)
		NewWithT(t).Expect(f.Settle()).To(Equal(want))
	}
}

func TestIdleShutdownKeepsItsChoiceIfAnotherNodeIsCordoned(t *testing.T) {
	f := ClosingPool(2)
	f.Settle()
	countPods(f, 1, 2, 9)
	f.Settle()
	f.Cordoned = []string{"c"}
	NewWithT(t).Expect(f.Settle()).To(Equal("3 a:Closing b:Reopening c:Reopening"))
}
