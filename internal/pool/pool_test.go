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

package pool

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestReadyReplicasOfAMachinePoolCountsOnlyNodes(t *testing.T) {
	mp := &clusterv1.MachinePool{Status: clusterv1.MachinePoolStatus{ReadyReplicas: ptr.To[int32](2), NodeRefs: []corev1.ObjectReference{{Name: "a"}}}}
	NewWithT(t).Expect(Of(mp).ReadyReplicas()).To(BeEquivalentTo(1))
}
