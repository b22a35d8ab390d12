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

package shutdown

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

func TestCordonRemovesOnlyTheManagersCordon(t *testing.T) {
	ofDrain := Drain{Started: noon}.Cordon()
	for _, byAdministrator := range []bool{false, true} {
		g, node := NewWithT(t), &corev1.Node{Spec: corev1.NodeSpec{Unschedulable: byAdministrator}}
		for _, cordon := range []Cordon{ReclaimCordon, ofDrain, ReclaimCordon} {
			cordon.SetOn(node)
			g.Expect(cordon.IsOn(node)).To(BeTrue())
			g.Expect(HasOwnCordon(node)).To(Equal(!byAdministrator))
		}

		Cordon{}.SetOn(node)
		g.Expect(node.Spec.Unschedulable).To(Equal(byAdministrator))
		g.Expect(node.Annotations).To(BeEmpty())
	}
}
