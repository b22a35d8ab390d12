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

package nodes

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func TestPlanKeepsButDoesNotAddRetainedTaints(t *testing.T) {
	retained := []v1alpha1.NodeTaint{{Key: "applied", Effect: "NoSchedule"}, {Key: "new", Effect: "NoExecute"}}
	node := &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: "applied", Effect: "NoSchedule"}}}}
	node.Annotations = map[string]string{v1alpha1.AppliedTaintsAnnotation: taints.EncodeRecord(retained[:1])}
	NewWithT(t).Expect((&Declaration{Retained: retained}).plan(node).Summary()).To(BeEmpty())
}
