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

package topology

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

func TestExpectsHoldOnlyForNewWorkers(t *testing.T) {
	g, cluster, machine, workers := NewWithT(t), &clusterv1.Cluster{}, &clusterv1.Machine{}, variables.Pool{Kind: variables.MachineDeployment}
	g.Expect(expectsHold(cluster, workers, machine)).To(BeFalse(), "the variable is not set")
	cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{{Name: variables.HoldUntilTainted, Value: apiextensionsv1.JSON{Raw: []byte("true")}}}
	g.Expect(expectsHold(cluster, workers, machine)).To(BeTrue())
	g.Expect(expectsHold(cluster, variables.Pool{Kind: variables.ControlPlane}, machine)).To(BeFalse())

	machine.Status.NodeRef.Name = "node"
	g.Expect(expectsHold(cluster, workers, machine)).To(BeFalse(), "the Node is older than the variable")
	machine.Status.Conditions = []metav1.Condition{{Type: v1alpha1.NodeTaintedCondition, Reason: v1alpha1.NoNodeYetReason}}
	g.Expect(expectsHold(cluster, workers, machine)).To(BeTrue(), "the Node has just registered")
	machine.Status.Conditions[0].Reason = v1alpha1.TaintsAppliedReason
	g.Expect(expectsHold(cluster, workers, machine)).To(BeFalse())
	machine.Status.Conditions = append(machine.Status.Conditions, metav1.Condition{Type: v1alpha1.NodeHeldCondition, Status: metav1.ConditionFalse})
	g.Expect(expectsHold(cluster, workers, machine)).To(BeTrue(), "the warning must stay")
}

func TestReconcileWarnsAPoolOnceAboutNewNodesWithoutThePendingTaint(t *testing.T) {
	reserved := &pool.Taints{List: []v1alpha1.NodeTaint{{Key: "ci", Effect: "NoSchedule"}}}
	pending := []corev1.Taint{{Key: v1alpha1.PendingTaint, Effect: corev1.TaintEffectNoSchedule}}
	for name, row := range map[string]struct {
		declared   *pool.Taints
		registered []corev1.Taint
		reason     string
		want       int
	}{
		"with nodeTaints":        {reserved, nil, v1alpha1.NoNodeYetReason, 1},
		"with only a notice":     {&pool.Taints{}, nil, v1alpha1.NoNodeYetReason, 1},
		"with the pending taint": {reserved, pending, v1alpha1.NoNodeYetReason, 0},
		"without taints":         {nil, nil, v1alpha1.NoNodeYetReason, 0},
		"a Node that is in use":  {reserved, nil, v1alpha1.TaintsAppliedReason, 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			tainted := metav1.Condition{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionUnknown, Reason: row.reason}
			m := newMember(t, tainted)
			recorder := record.NewFakeRecorder(20)
			m.Nodes.Recorder = recorder
			md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workers", Annotations: map[string]string{}}}
			row.declared.SetOn(md.Annotations)
			g.Expect(m.Client.Create(t.Context(), md)).To(Succeed())

			for range 2 { // Each round returns the Node and its Machine to their state at registration.
				node := &corev1.Node{}
				g.Expect(m.workload.Get(t.Context(), client.ObjectKey{Name: m.machine.Name}, node)).To(Succeed())
				node.Annotations = nil
				node.Spec.Taints = row.registered
				g.Expect(m.workload.Update(t.Context(), node)).To(Succeed())
				conditions.Set(m.machine, tainted)
				g.Expect(m.Client.Status().Update(t.Context(), m.machine)).To(Succeed())
				g.Expect(m.reconcileTaints()).To(HaveLen(len(row.declared.All())))
			}
			close(recorder.Events)
			var warnings []string
			for event := range recorder.Events {
				if strings.HasPrefix(event, "Warning "+v1alpha1.PendingTaintMissingReason) {
					warnings = append(warnings, event)
				}
			}
			g.Expect(warnings).To(HaveLen(row.want))
		})
	}
}

func TestRemedyForPoolOffersClusterAPIsTaintsOnlyToAKubeadmDeploymentThatLacksThem(t *testing.T) {
	g := NewWithT(t)
	offersTaints := ContainSubstring("propagation OnInitialization")
	md := &clusterv1.MachineDeployment{}
	g.Expect(remedyForPool(pool.Of(md))).NotTo(offersTaints, "another bootstrap provider")

	md.Spec.Template.Spec.Bootstrap.ConfigRef.Kind = "KubeadmConfigTemplate"
	g.Expect(remedyForPool(pool.Of(md))).To(offersTaints)
	g.Expect(remedyForPool(pool.Of(&clusterv1.MachinePool{Spec: clusterv1.MachinePoolSpec{Template: md.Spec.Template}}))).NotTo(offersTaints)

	md.Spec.Template.Spec.Taints = []clusterv1.MachineTaint{{Key: v1alpha1.PendingTaint}}
	g.Expect(remedyForPool(pool.Of(md))).NotTo(offersTaints, "the kubelet's arguments have replaced Cluster API's startup taint")
}
