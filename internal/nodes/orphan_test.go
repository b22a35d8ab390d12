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

package nodes

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

func TestDeleteLeftNodeKeepsANodeThatMayHaveOutlivedItsMachine(t *testing.T) {
	heartbeat := machineCreated.Add(8 * time.Hour)
	for name, row := range map[string]struct {
		machineEnd time.Time
		isCordoned bool
		wantNodes  int
	}{
		"the kubelet stopped with the Machine":           {machineEnd: heartbeat.Add(time.Second)},
		"the kubelet ran an hour later":                  {machineEnd: heartbeat.Add(-time.Hour), isCordoned: true, wantNodes: 1},
		"the end is unknown, and the Node was drained":   {isCordoned: true},
		"the end is unknown, and the Node is in service": {wantNodes: 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			node := readyNode("a", "host://1")
			annotateMachine(node, "worker")
			node.Spec.Unschedulable = row.isCordoned
			node.Status.Conditions[0].LastHeartbeatTime = metav1.NewTime(heartbeat)
			d := newDeclaration()
			d.Object.SetName("worker")
			d.NodeRef = nodeReference(node.Name, string(node.UID))
			remote := fake.NewClientBuilder().WithObjects(node).Build()
			scheme := runtime.NewScheme()
			g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
			k := newKeeper(remote, d)
			k.Deletions.Record(d.clusterKey(), "worker", row.machineEnd)
			k.APIReader = fake.NewClientBuilder().WithScheme(scheme).WithObjects(d.Cluster).Build()

			g.Expect(k.DeleteLeftNode(t.Context(), reconcile.Request{}, d)).Error().NotTo(HaveOccurred())
			left := &corev1.NodeList{}
			g.Expect(remote.List(t.Context(), left)).To(Succeed())
			g.Expect(left.Items).To(HaveLen(row.wantNodes))
			g.Expect(d.NodeRef).To(BeNil())
		})
	}
}

func TestDeleteLeftNodeKeepsTheNodeOfAMovedMachineIfTheCacheLacksThePause(t *testing.T) {
	g := NewWithT(t)
	node := readyNode("a", "host://1")
	annotateMachine(node, "worker")
	d := newDeclaration()
	d.Object.SetName("worker")
	d.NodeRef = nodeReference(node.Name, string(node.UID))
	remote := fake.NewClientBuilder().WithObjects(node).Build()
	scheme := runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	paused := d.Cluster.DeepCopy()
	paused.Spec.Paused = new(true)
	k := newKeeper(remote, d)
	k.Deletions.Record(d.clusterKey(), "worker", machineCreated.Add(time.Hour))
	k.APIReader = fake.NewClientBuilder().WithScheme(scheme).WithObjects(paused).Build()

	g.Expect(k.DeleteLeftNode(t.Context(), reconcile.Request{}, d)).Error().To(MatchError(errOutdated))
	left := &corev1.NodeList{}
	g.Expect(remote.List(t.Context(), left)).To(Succeed())
	g.Expect(left.Items).To(HaveLen(1))
}
