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
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestPreviewNamesOnlyTheLabelsThatStayOnTheMachine(t *testing.T) {
	g, sm := NewWithT(t), officeHours()
	sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Labels: map[string]string{
		"node.cluster.x-k8s.io/tier": "a", "node-role.kubernetes.io/ml": "", "team.node-restriction.kubernetes.io/tier": "a",
	}}
	g.Expect(previewed(g, sm, "", 1).Notes).To(BeEmpty())

	sm.Spec.MachineTemplate.Labels["example.com/tier"] = "a"
	sm.Spec.MachineTemplate.Labels["team"] = "a"
	g.Expect(previewed(g, sm, "", 1).Notes).To(ConsistOf(
		MatchRegexp(`to the Node: example.com/tier, team\. .*prefix node.cluster.x-k8s.io/.*--additional-sync-machine-labels`)))
}
