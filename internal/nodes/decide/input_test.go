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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
)

func TestAddPoolTaintsKeepsTheValuesOfTheInput(t *testing.T) {
	g := NewWithT(t)
	in := fixtures.Input()
	own := in.Taints[0]
	ofPool := v1alpha1.NodeTaint{Key: "pool", Effect: "NoSchedule"}

	in.AddPoolTaints(declared.Taints{List: []v1alpha1.NodeTaint{{Key: own.Key, Value: "other", Effect: own.Effect}, ofPool}})
	g.Expect(in.Taints).To(ConsistOf(own, ofPool))
	g.Expect(in.OnlyAdd).To(BeFalse())
}

func TestProtectControlPlaneSkipsAndNamesNoExecuteTaints(t *testing.T) {
	g := NewWithT(t)
	in := fixtures.Input()
	evicting := v1alpha1.NodeTaint{Key: "evict", Effect: "NoExecute"}
	in.Taints = append(in.Taints, evicting)
	in.Retained = []v1alpha1.NodeTaint{evicting}

	in.ProtectControlPlane(map[string]string{clusterv1.MachineControlPlaneLabel: ""})
	g.Expect(in.Taints).To(Equal(fixtures.Input().Taints))
	g.Expect(in.Retained).To(BeEmpty())
	g.Expect(in.AppliedMessage).To(MatchRegexp("^A control plane Node .* Skipped: evict:NoExecute$"))
}

func TestOmitStartupKeysNamesTheKeyInTheAppliedMessage(t *testing.T) {
	g, in := NewWithT(t), fixtures.Input()
	in.Taints = append(in.Taints, v1alpha1.NodeTaint{Key: "node.cilium.io/agent-not-ready", Effect: "NoSchedule"})
	in.OmitStartupKeys()
	g.Expect(in.Taints).To(Equal(fixtures.Input().Taints))
	g.Expect(in.HasStartupKey).To(BeTrue())
	g.Expect(in.AppliedMessage).To(HavePrefix("The taint node.cilium.io/agent-not-ready in nodeTaints is not applied. "))
}
