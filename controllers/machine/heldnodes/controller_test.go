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

package heldnodes

import (
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

type objects struct {
	cluster clusterv1.Cluster
	sm      v1alpha1.ScheduledMachine
	machine clusterv1.Machine
	node    corev1.Node
}

// heldNode returns a Node with the pending taint, and its Machine, Cluster and ScheduledMachine. NodeHeld is True.
func heldNode() *objects {
	o := &objects{}
	o.cluster.Name, o.sm.Name, o.machine.Name, o.node.Name = "cluster", "a", "a", "node"
	o.sm.Spec.HoldUntilTainted, o.sm.Status.Conditions = true, []metav1.Condition{{Type: v1alpha1.NodeHeldCondition, Status: metav1.ConditionTrue}}
	o.machine.Labels, o.machine.Spec.ProviderID = map[string]string{clusterv1.ClusterNameLabel: "cluster"}, "host://a"
	o.machine.OwnerReferences = []metav1.OwnerReference{{Kind: "ScheduledMachine", Controller: new(true)}}
	o.node.Spec = corev1.NodeSpec{ProviderID: "host://a", Taints: []corev1.Taint{{Key: v1alpha1.PendingTaint}}}
	return o
}

func TestReconcileWarnsAboutHeldNodesThatNoConditionReports(t *testing.T) {
	for name, row := range map[string]struct {
		change  func(*objects)
		warning string
	}{
		"NodeHeld reports the Node":      {func(*objects) {}, ""},
		"the Node has no providerID":     {func(o *objects) { o.node.Spec.ProviderID = "" }, "node: the Node has no providerID"},
		"the Node has just registered":   {func(o *objects) { o.node.Spec.ProviderID, o.node.CreationTimestamp = "", metav1.Now() }, ""},
		"the Node has no Machine":        {func(o *objects) { o.node.Spec.ProviderID = "host://b" }, "or its bootstrap configuration"},
		"the ScheduledMachine is paused": {func(o *objects) { o.sm.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} }, "End the pause"},
		"the Machine is paused":          {func(o *objects) { o.machine.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} }, "End the pause"},
		"the taints of an ordinary pool hold the Node": {func(o *objects) {
			o.machine.OwnerReferences = nil
			o.machine.Spec.Taints = []clusterv1.MachineTaint{{Key: v1alpha1.PendingTaint}}
		}, "from its pool's taints"},
		"a pool uses the hold without TopologyTaints": {func(o *objects) {
			o.machine.Labels[clusterv1.ClusterTopologyOwnedLabel], o.machine.Labels[clusterv1.ClusterTopologyMachineDeploymentNameLabel] = "", "pool"
			o.cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{{Name: variables.HoldUntilTainted, Value: apiextensionsv1.JSON{Raw: []byte("true")}}}
		}, "TopologyTaints is off"},
	} {
		t.Run(name, func(t *testing.T) {
			g, o, scheme, events := NewWithT(t), heldNode(), runtime.NewScheme(), record.NewFakeRecorder(1)
			g.Expect(errors.Join(v1alpha1.AddToScheme(scheme), clusterv1.AddToScheme(scheme), corev1.AddToScheme(scheme))).To(Succeed())
			row.change(o)
			c, key := fake.NewClientBuilder().WithScheme(scheme).WithObjects(&o.cluster, &o.sm, &o.machine, &o.node).Build(), client.ObjectKeyFromObject(&o.cluster)
			r := &Reconciler{Client: c, Clusters: workloadtest.ConnectedTo(key, c), Recorder: events}
			g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key})).To(HaveField("RequeueAfter", Not(BeZero())))
			if row.warning == "" {
				g.Expect(events.Events).To(BeEmpty())
			} else {
				g.Expect(events.Events).To(Receive(And(ContainSubstring(v1alpha1.PendingTaint), ContainSubstring(row.warning))))
			}
		})
	}
}

func TestReconcileWarnsAboutTheHeldNodeOfAnOrdinaryPoolOnlyIfItsClusterIsConnected(t *testing.T) {
	g, o, scheme, events := NewWithT(t), heldNode(), runtime.NewScheme(), record.NewFakeRecorder(1)
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	o.machine.OwnerReferences = nil
	o.machine.Status.NodeRef.Name = o.node.Name
	cached := map[string]*corev1.Node{}
	r := &Reconciler{
		Client:   fake.NewClientBuilder().WithScheme(scheme).WithObjects(&o.cluster, &o.machine).Build(),
		Clusters: peekOnly{nodes: cached},
		Recorder: events,
	}
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&o.cluster)}

	g.Expect(r.Reconcile(t.Context(), request)).Error().NotTo(HaveOccurred())
	g.Expect(events.Events).To(BeEmpty())

	cached[o.node.Name] = &o.node
	g.Expect(r.Reconcile(t.Context(), request)).Error().NotTo(HaveOccurred())
	g.Expect(events.Events).To(Receive(HaveSuffix("Remove the taint from the Node, and from its pool's taints or its bootstrap configuration")))
}

// peekOnly panics in every method that would open a connection.
type peekOnly struct {
	workload.Connections
	nodes map[string]*corev1.Node
}

func (p peekOnly) Peek(_ client.ObjectKey, name string) *corev1.Node { return p.nodes[name] }
