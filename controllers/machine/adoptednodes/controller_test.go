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

package adoptednodes

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestReconcileReopensTheNodeOfAnyMachine(t *testing.T) {
	declareTaints := func(m *clusterv1.Machine) {
		m.Status.Conditions = []metav1.Condition{{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionUnknown}}
	}
	for name, row := range map[string]struct {
		change   func(*clusterv1.Machine, *corev1.Node)
		reopened bool
	}{
		"a pool without taints": {func(*clusterv1.Machine, *corev1.Node) {}, true},
		"no Machine has it":     {func(m *clusterv1.Machine, _ *corev1.Node) { m.Status.NodeRef.Name = "" }, false},
		"a shutdown closed it":  {func(_ *clusterv1.Machine, n *corev1.Node) { n.Spec.Taints[0].Value = "" }, false},
		"a paused Machine": {func(m *clusterv1.Machine, _ *corev1.Node) {
			m.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
		}, false},
		"its taints are due": {func(m *clusterv1.Machine, _ *corev1.Node) { declareTaints(m) }, false},
		"its taints wait until it is Ready": {func(m *clusterv1.Machine, n *corev1.Node) {
			declareTaints(m)
			n.Status.Conditions = nil
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			g, scheme := NewWithT(t), runtime.NewScheme()
			g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
			cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "office"}}
			machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "night"}}
			machine.Spec.ClusterName = cluster.Name
			machine.Status.NodeRef.Name = "desk"
			node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "desk", UID: "1"}}
			node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
			taints.CloseLeftBehind(node)
			row.change(machine, node)
			management := fake.NewClientBuilder().WithScheme(scheme).WithObjects(cluster, machine).Build()
			remote := fake.NewClientBuilder().WithObjects(node).Build()
			connected := workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(cluster), remote)
			r := &Reconciler{
				Client: management, Peek: func(client.ObjectKey, string) *corev1.Node { return node },
				Closer: leftbehind.Closer{Nodes: connected, APIReader: management, Recorder: &record.FakeRecorder{}},
			}

			g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(machine)})).Error().NotTo(HaveOccurred())
			after := &corev1.Node{}
			g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(node), after)).To(Succeed())
			_, isClosed := taints.Closed(after, v1alpha1.ClosingTaint)
			g.Expect(isClosed).To(Equal(!row.reopened))
		})
	}
}
