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
	"errors"
	"os"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// The Node joined while v0.1.16 was down. That release has since tainted it, but a disruption budget keeps a wrong Pod there.
func TestLateTaintsReadsTheNodeOfARelease(t *testing.T) {
	g, node := NewWithT(t), &corev1.Node{}
	data, err := os.ReadFile("../../../hack/compatibility/released/stored/v0.1.16/late-node.yaml")
	g.Expect(errors.Join(err, yaml.UnmarshalStrict(data, node))).To(Succeed())

	g.Expect(decide.LateTaints(node)).To(ConsistOf(taints.Dated{NodeTaint: v1alpha1.NodeTaint{Key: "team", Value: "ci", Effect: "NoSchedule"}}),
		"after an upgrade, the wrong Pod would be forgotten")
}
