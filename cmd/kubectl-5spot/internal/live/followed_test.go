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

package live

import (
	"testing"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestCompareGivesEachLabelAndTaintTheRemedyThatWorksForIt(t *testing.T) {
	g := NewWithT(t)
	cluster := &clusterv1.Cluster{}
	cluster.Spec.Topology.ClassRef.Name = "class"
	cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "gpu"}}
	cluster.Spec.Topology.Workers.MachineDeployments[0].Variables.Overrides = []clusterv1.ClusterVariable{{
		Name: "nodeTaints", Value: apiextensionsv1.JSON{Raw: []byte(`[{"key": "batch", "effect": "NoSchedule"}, {"key": "driver", "effect": "NoSchedule"}]`)},
	}}
	md := &clusterv1.MachineDeployment{}
	md.Name = "gpu"
	md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "gpu"}
	md.Spec.Selector.MatchLabels = map[string]string{"node.cluster.x-k8s.io/pool": "gpu"}
	md.Spec.Template.Labels = map[string]string{"node.cluster.x-k8s.io/pool": "gpu", "node.cluster.x-k8s.io/own": "pool", "node-role.kubernetes.io/ml": "", "team": "a"}
	md.Spec.Template.Spec.Taints = []clusterv1.MachineTaint{
		{Key: "driver", Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationOnInitialization},
		{Key: "own", Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationAlways},
		{Key: v1alpha1.PendingTaint, Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationOnInitialization},
	}
	sm := &v1alpha1.ScheduledMachine{Spec: v1alpha1.ScheduledMachineSpec{
		TemplatesFrom:   &v1alpha1.PoolReference{MachineDeployment: "gpu"},
		MachineTemplate: &v1alpha1.MachineTemplate{Labels: map[string]string{"node.cluster.x-k8s.io/own": "spec"}},
		NodeTaints:      []v1alpha1.NodeTaint{{Key: "own", Effect: "NoSchedule"}},
	}}
	selected := HaveSuffix("would then select the Machine: node.cluster.x-k8s.io/pool=gpu.")

	copied, warnings := CompareWithFollowed(sm, md, cluster, nil)
	g.Expect(copied).To(BeEmpty())
	g.Expect(warnings).To(HaveExactElements(HaveSuffix("unless you set spec.templatesFrom.labelsAndTaints: node-role.kubernetes.io/ml=, batch:NoSchedule, driver:NoSchedule."), selected))

	sm.Spec.TemplatesFrom.LabelsAndTaints = true
	copied, warnings = CompareWithFollowed(sm, md, cluster, nil)
	g.Expect(copied).To(HaveSuffix(": node-role.kubernetes.io/ml=, driver:NoSchedule, " + v1alpha1.PendingTaint + ":NoSchedule."))
	g.Expect(warnings).To(HaveExactElements(selected))

	cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{{
		Name: "nodeTaints", Value: apiextensionsv1.JSON{Raw: []byte(`[{"key": "batch", "value": "other", "effect": "NoSchedule"}, {"key": "driver", "effect": "NoSchedule"}]`)},
	}}
	always := func(key string) clusterv1.MachineTaint {
		return clusterv1.MachineTaint{Key: key, Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationAlways}
	}
	md.Spec.Template.Spec.Taints = append(md.Spec.Template.Spec.Taints, always("gpu"), always("kubernetes.io/arch"), always("present"))
	_, warnings = CompareWithFollowed(sm, md, cluster, &clusterv1.Machine{Spec: clusterv1.MachineSpec{Taints: []clusterv1.MachineTaint{always("present")}}})
	g.Expect(warnings).To(HaveExactElements(HaveSuffix("apply only from the next Machine on: batch:NoSchedule, gpu:NoSchedule. To taint the running Node now, add them to spec.nodeTaints."), selected))
}
