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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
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

func TestScheduledPoolDoesNotApplyToAControlPlaneThatItSelects(t *testing.T) {
	named := metav1.ObjectMeta{Name: "etcd", Labels: map[string]string{"tier": "dev"}}
	template := clusterv1.MachineTemplateSpec{ObjectMeta: clusterv1.ObjectMeta{Labels: map[string]string{"rke.cattle.io/etcd-role": "true"}}}
	md := &clusterv1.MachineDeployment{ObjectMeta: named, Spec: clusterv1.MachineDeploymentSpec{ClusterName: "etcd", Template: template}}
	mp := &clusterv1.MachinePool{ObjectMeta: named, Spec: clusterv1.MachinePoolSpec{ClusterName: "etcd", Template: template}}
	for name, spec := range map[string]v1alpha1.ScheduledPoolSpec{
		"machineDeployment": {ClusterName: "etcd", MachineDeployment: "etcd"},
		"machinePool":       {ClusterName: "etcd", MachinePool: "etcd"},
		"selector":          {Selector: tier("dev")},
		"clusterSelector":   {ClusterSelector: tier("dev")},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			sp := &v1alpha1.ScheduledPool{ObjectMeta: named, Spec: spec}
			c := readerOf(g, sp, md, mp, &clusterv1.Cluster{ObjectMeta: named})

			workers, controlPlanes, err := Selected(t.Context(), c, sp)

			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(workers).To(BeEmpty())
			g.Expect(controlPlanes).NotTo(BeEmpty())
			g.Expect(OfCluster(t.Context(), c, Of(md).ClusterKey())).To(BeEmpty(), "the targets of a Booking")
			for _, p := range controlPlanes {
				g.Expect(Matches(t.Context(), c, sp, p)).To(BeFalse())
				g.Expect(Schedules(t.Context(), c, p)).To(BeEmpty(), "the sources of taints")
				g.Expect((&Evaluator{Reader: c}).Sources(t.Context(), p)).To(BeEmpty())
			}
		})
	}
}
