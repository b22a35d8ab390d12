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

package reclaim

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func TestSetCordonRemovesOnlyItsOwnCordon(t *testing.T) {
	for _, byAdministrator := range []bool{false, true} {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "desk"}, Spec: corev1.NodeSpec{Unschedulable: byAdministrator}}
		g, c := NewWithT(t), fake.NewClientBuilder().WithObjects(node).Build()
		for _, reclaimed := range []bool{true, false} {
			g.Expect(setCordon(t.Context(), c, node, reclaimed)).To(Succeed())
			g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
			g.Expect(node.Spec.Unschedulable).To(Equal(reclaimed || byAdministrator))
		}
	}
}
