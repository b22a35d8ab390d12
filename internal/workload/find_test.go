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

package workload_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
)

func TestFindReturnsOnlyTheNodeOfTheMachine(t *testing.T) {
	machineCreated := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	newNode := func(name, providerID string) *corev1.Node {
		created := metav1.NewTime(machineCreated.Add(time.Minute))
		return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, CreationTimestamp: created}, Spec: corev1.NodeSpec{ProviderID: providerID}}
	}
	annotateMachine := func(node *corev1.Node, machine string) {
		metav1.SetMetaDataAnnotation(&node.ObjectMeta, clusterv1.MachineAnnotation, machine)
	}

	for what, row := range map[string]struct {
		is    func(_ *clusterv1.Machine, a, b *corev1.Node)
		found string
	}{
		"by the providerID":              {func(*clusterv1.Machine, *corev1.Node, *corev1.Node) {}, "a"},
		"by status.nodeRef":              {func(m *clusterv1.Machine, _, _ *corev1.Node) { m.Status.NodeRef.Name = "b" }, "b"},
		"annotated with this Machine":    {func(_ *clusterv1.Machine, a, _ *corev1.Node) { annotateMachine(a, "worker") }, "a"},
		"annotated with another Machine": {func(_ *clusterv1.Machine, a, _ *corev1.Node) { annotateMachine(a, "other") }, ""},
		"older than the Machine": {func(_ *clusterv1.Machine, a, _ *corev1.Node) {
			annotateMachine(a, "worker")
			a.CreationTimestamp.Time = machineCreated.Add(-time.Hour)
		}, ""},
		"two Nodes share the providerID": {func(_ *clusterv1.Machine, _, b *corev1.Node) { b.Spec.ProviderID = "host://1" }, ""},
		"no Node has the providerID":     {func(_ *clusterv1.Machine, a, _ *corev1.Node) { a.Spec.ProviderID = "host://3" }, ""},
		"the providerID is not set yet":  {func(m *clusterv1.Machine, a, _ *corev1.Node) { m.Spec.ProviderID, a.Spec.ProviderID = "", "" }, ""},
	} {
		t.Run(what, func(t *testing.T) {
			g, a, b := NewWithT(t), newNode("a", "host://1"), newNode("b", "host://2")
			machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "worker", CreationTimestamp: metav1.NewTime(machineCreated)}}
			machine.Spec.ProviderID = "host://1"
			row.is(machine, a, b)
			match, err := connect(a, b).Find(machine)
			node := match.AtLeast(capi.Certain)
			g.Expect(err).NotTo(HaveOccurred())
			if row.found == "" {
				g.Expect(node).To(BeNil())
			} else {
				g.Expect(node).To(HaveField("Name", row.found))
			}
		})
	}
}
