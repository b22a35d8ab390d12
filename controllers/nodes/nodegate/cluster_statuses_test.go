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

package nodegate

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestStatusDescribesAClusterWhoseProblemsAreNotListed(t *testing.T) {
	failing := &clusterReport{cluster: "failing"}
	for range maxProblems {
		failing.addProblem(v1alpha1.GateNotToleratedReason, "")
	}
	limited := &clusterReport{cluster: "limited", gated: 3}
	since := metav1.Unix(1, 0)
	limited.problems = []v1alpha1.NodeGateProblem{{Reason: v1alpha1.GateNodeGatedReason, Since: since}}
	limited.addProblem(v1alpha1.GateLimitReachedReason, "")

	gate := &v1alpha1.NodeGate{}
	setStatus(gate, []*clusterReport{limited, {cluster: "healthy"}, failing})
	NewWithT(t).Expect(gate.Status.ClusterStatuses).To(Equal([]v1alpha1.NodeGateClusterStatus{
		{Name: "failing", Reason: v1alpha1.GateNotToleratedReason},
		{Name: "healthy"},
		{Name: "limited", GatedNodes: 3, Reason: v1alpha1.GateLimitReachedReason, Since: since},
	}))
}
