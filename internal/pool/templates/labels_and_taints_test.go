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

package templates

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

const poolLabel, roleLabel = "node.cluster.x-k8s.io/pool", "node-role.kubernetes.io/ml"

func labelled(md *clusterv1.MachineDeployment) {
	md.Spec.Template.Labels = map[string]string{
		poolLabel: "gpu", roleLabel: "", "team": "a",
		clusterv1.ClusterNameLabel: "workload", clusterv1.MachineDeploymentNameLabel: "gpu", clusterv1.WatchLabel: "shard-1",
	}
	md.Spec.Template.Spec.Taints = []clusterv1.MachineTaint{{Key: "driver", Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationOnInitialization}}
}

func TestResolveCopiesNodeLabelsAndTaintsOnlyWithTheField(t *testing.T) {
	g := NewWithT(t)
	sm := follower()
	md := deployment("gpu", labelled)
	g.Expect(Resolve(sm, md).Copied).To(BeZero())

	sm.Spec.TemplatesFrom.LabelsAndTaints = true
	g.Expect(Resolve(sm, md).Copied).To(Equal(LabelsAndTaints{Labels: map[string]string{poolLabel: "gpu", roleLabel: ""}, Taints: md.Spec.Template.Spec.Taints, Pool: "gpu"}))
}

func TestLabelsAndTaintsOfLeavesOutLabelsOnlyIfThePoolWouldSelectTheMachine(t *testing.T) {
	all, withoutPool := labels.Set{poolLabel: "gpu", roleLabel: ""}, labels.Set{roleLabel: ""}
	for name, row := range map[string]struct {
		selector  string
		own, want labels.Set
	}{
		"the default selector":              {clusterv1.MachineDeploymentNameLabel + "=gpu", nil, all},
		"a copied label and the name":       {poolLabel + "=gpu," + clusterv1.MachineDeploymentNameLabel + "=gpu", nil, all},
		"a copied label and another":        {poolLabel + "=gpu,team=a", nil, all},
		"only a copied label":               {poolLabel + "=gpu", nil, withoutPool},
		"an expression":                     {poolLabel + " in (gpu)", nil, withoutPool},
		"a copied label and one of its own": {poolLabel + "=gpu,team=a", labels.Set{"team": "a"}, withoutPool},
		"a copied label and the shard":      {poolLabel + "=gpu," + clusterv1.WatchLabel + "=shard-1", nil, withoutPool},
		"a label that the spec overrides":   {poolLabel + "=gpu", labels.Set{poolLabel: "night"}, withoutPool},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			sm := follower()
			sm.Labels = map[string]string{clusterv1.WatchLabel: "shard-1"}
			sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Labels: row.own}
			selector, err := metav1.ParseToLabelSelector(clusterv1.ClusterNameLabel + "=workload," + row.selector)
			g.Expect(err).NotTo(HaveOccurred())
			md := deployment("gpu", labelled)
			md.Spec.Selector = *selector
			g.Expect(LabelsAndTaintsOf(sm, md).Labels).To(BeEquivalentTo(row.want))
			g.Expect(md.Spec.Template.Labels).To(HaveKey(poolLabel), "the cached pool is not modified")
		})
	}
}
