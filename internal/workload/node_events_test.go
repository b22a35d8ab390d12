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

package workload

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestNodeChangedAcceptsClusterAPIsFirstWriteOnlyForAHeldNode(t *testing.T) {
	for key, want := range map[string]bool{v1alpha1.PendingTaint: true, "other": false} {
		before := &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: key, Effect: corev1.TaintEffectNoSchedule}}}}
		after := before.DeepCopy()
		after.Annotations = map[string]string{clusterv1.LabelsFromMachineAnnotation: ""}
		NewWithT(t).Expect(TaintsChanged().Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after})).To(Equal(want), key)
	}
}
