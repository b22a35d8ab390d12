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

package situation

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

const (
	nodeTaints = `[{"key":"workload","value":"batch","effect":"NoSchedule"}]`
	always     = `{"windows":[{"days":["mon-sun"],"start":"00:00","end":"00:00"}],"replicas":{"inside":1,"outside":0}}`
)

func variable(name, value string) []clusterv1.ClusterVariable {
	return []clusterv1.ClusterVariable{{Name: name, Value: apiextensionsv1.JSON{Raw: []byte(value)}}}
}

// withPoolLabel puts a Machine into a pool by setting the labels that Cluster API would set.
func withPoolLabel(label, value string) func(*clusterv1.Machine) {
	return func(m *clusterv1.Machine) {
		m.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", label: value}
		m.Spec.ClusterName = "office"
	}
}

var (
	inDeployment   = withPoolLabel(clusterv1.ClusterTopologyMachineDeploymentNameLabel, "gpu")
	inPool         = withPoolLabel(clusterv1.ClusterTopologyMachinePoolNameLabel, "spot")
	inControlPlane = withPoolLabel(clusterv1.MachineControlPlaneLabel, "")
)

func TestPoolOfRequiresTaintsOrScheduleVariable(t *testing.T) {
	for _, row := range []struct {
		name     string
		variable []clusterv1.ClusterVariable
		machine  func(*clusterv1.Machine)
		is       *Pool
	}{
		{"nodeTaints on a MachineDeployment", variable("nodeTaints", nodeTaints), inDeployment, &Pool{
			Pool: variables.Pool{Kind: "MachineDeployment", Name: "gpu"}, Taints: []v1alpha1.NodeTaint{{Key: "workload", Value: "batch", Effect: "NoSchedule"}}}},
		{"nodeTaints on a MachinePool", variable("nodeTaints", `[]`), inPool, &Pool{Pool: variables.Pool{Kind: "MachinePool", Name: "spot"}, Taints: []v1alpha1.NodeTaint{}}},
		{"invalid nodeTaints on a control plane", variable("nodeTaints", `7`), inControlPlane, &Pool{Pool: variables.Pool{Kind: "ControlPlane"}}},
		{"a schedule", variable("schedule", always), inDeployment, &Pool{Pool: variables.Pool{Kind: "MachineDeployment", Name: "gpu"}, Scheduled: true}},
		{"a schedule is ignored for a MachinePool", variable("schedule", always), inPool, nil},
		{"an unrelated variable", variable("region", `"eu"`), inDeployment, nil},
		{"taints, and a Machine that is in no pool", variable("nodeTaints", nodeTaints), func(*clusterv1.Machine) {}, nil},
	} {
		t.Run(row.name, func(t *testing.T) {
			cluster := &clusterv1.Cluster{}
			cluster.Spec.Topology.Variables = row.variable
			NewWithT(t).Expect(PoolOf(cluster, machine(row.machine))).To(Equal(row.is))
		})
	}
}

func TestMachineAndNodeExplainPoolMembers(t *testing.T) {
	told := func(conditions ...metav1.Condition) func(*clusterv1.Machine) {
		return func(m *clusterv1.Machine) { m.Status.Conditions = conditions }
	}
	gpu := func(change func(*Pool)) *Pool {
		p := &Pool{Pool: variables.Pool{Kind: "MachineDeployment", Name: "gpu"}, Taints: []v1alpha1.NodeTaint{{Key: "workload", Value: "batch", Effect: "NoSchedule"}}}
		change(p)
		return p
	}
	batch := corev1.Taint{Key: "workload", Value: "batch", Effect: corev1.TaintEffectNoSchedule}
	for _, row := range []struct {
		name          string
		is            Situation
		machine, node Answer
	}{
		{"with taints and a schedule",
			Situation{
				Pool: gpu(func(p *Pool) {
					p.Replicas = &metav1.Condition{Message: "Scheduled replicas: 1. Active indefinitely (UTC): in the window."}
				}),
				Machine: machine(joined, inDeployment, told(condition("Ready", metav1.ConditionTrue, "Ready", ""), condition(v1alpha1.NodeTaintedCondition, metav1.ConditionTrue, v1alpha1.TaintsAppliedReason, ""))),
				Node:    node("True", nodeTaints, batch, corev1.Taint{Key: "team", Effect: corev1.TaintEffectNoSchedule}),
			},
			Answer{"Machine a exists.", []string{"The Machine belongs to MachineDeployment gpu of Cluster office.", "Scheduled replicas: 1. Active indefinitely (UTC): in the window.", "The Machine is Ready."}},
			Answer{"Node n has 1 of 1 declared taints.", []string{
				"workload=batch:NoSchedule is present, applied by 5-Spot.", "team:NoSchedule is also present: another user or controller set it, and 5-Spot never changes it."}}},
		{"not reconciled by any controller",
			Situation{
				Pool:    gpu(func(p *Pool) { p.Scheduled = true }),
				Machine: machine(joined, inDeployment, told(condition("Ready", metav1.ConditionFalse, "NotReady", "* NodeHealthy: not yet"))),
				Node:    node("True", ""),
			},
			Answer{"Machine a exists.", []string{"The Machine belongs to MachineDeployment gpu of Cluster office.",
				"No controller has processed the schedule variable yet. Check that the manager is running with the ScheduledPools feature gate enabled.", "The Machine is not Ready: * NodeHealthy: not yet."}},
			Answer{"Node n has 0 of 1 declared taints.", []string{
				"No controller has processed the nodeTaints variable yet. Check that the manager is running with the TopologyTaints feature gate enabled.",
				"workload=batch:NoSchedule will be added by 5-Spot."}}},
		{"being deleted, without declared taints",
			Situation{Pool: &Pool{Pool: variables.Pool{Kind: "ControlPlane"}}, Machine: machine(joined, deleted, inControlPlane), Node: node("True", nodeTaints, batch)},
			Answer{"Machine a is being deleted (since 2026-10-22T16:05:00Z).", []string{"The Machine belongs to the ControlPlane of Cluster office."}},
			Answer{"Node n has no declared taints.", []string{
				"The Machine is shutting down, so the declared taints are no longer updated.",
				"workload=batch:NoSchedule is present, but is not in variable nodeTaints of the ControlPlane."}}},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(Machine(row.is)).To(Equal(row.machine))
			g.Expect(Node(row.is)).To(Equal(row.node))
		})
	}
}
