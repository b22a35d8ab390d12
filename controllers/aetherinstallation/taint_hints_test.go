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

package aetherinstallation

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

func TestGuardTolerationsHintNamesTaintAndField(t *testing.T) {
	g := NewWithT(t)
	rendered := renderWithDirs(g, usual)
	pods := []corev1.Pod{{Spec: asTyped[appsv1.Deployment](rendered[indexOf(rendered, guardID)]).Spec.Template.Spec}}
	windows := testNode("windows", "os")
	windows.Labels[corev1.LabelOSStable] = "windows"
	live := fake.NewClientBuilder().WithObjects(testNode("a", "batch", gate.TaintKey), testNode("b", "batch", corev1.TaintNodeUnreachable), windows).Build()
	g.Expect(guardTolerationsHint(t.Context(), live, pods)).To(ContainSubstring("taints: batch:NoSchedule. Add a toleration to spec.guard.tolerations"))
	pods[0].Spec.NodeName = "a"
	g.Expect(guardTolerationsHint(t.Context(), live, pods)).To(BeEmpty())
}
