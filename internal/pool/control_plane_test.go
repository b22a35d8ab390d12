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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestIsControlPlaneReadsTheLabelsOfTheMachineTemplate(t *testing.T) {
	for label, want := range map[[2]string]bool{
		{"cluster.x-k8s.io/control-plane", ""}:        true,
		{"cluster.x-k8s.io/control-plane", "true"}:    true,
		{"rke.cattle.io/control-plane-role", "true"}:  true,
		{"rke.cattle.io/etcd-role", "true"}:           true,
		{"rke.cattle.io/control-plane-role", "false"}: false,
		{"rke.cattle.io/etcd-role", "false"}:          false,
		{"rke.cattle.io/worker-role", "true"}:         false,
	} {
		g := NewWithT(t)
		md := &clusterv1.MachineDeployment{}
		md.Spec.Template.Labels = map[string]string{label[0]: label[1]}
		mp := &clusterv1.MachinePool{Spec: clusterv1.MachinePoolSpec{Template: md.Spec.Template}}
		g.Expect(Of(md).IsControlPlane()).To(Equal(want), "%v", label)
		g.Expect(Of(mp).IsControlPlane()).To(Equal(want), "%v", label)
	}
}
