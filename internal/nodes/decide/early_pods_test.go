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

package decide_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func markLate(node *corev1.Node, late ...v1alpha1.NodeTaint) {
	metav1.SetMetaDataAnnotation(&node.ObjectMeta, v1alpha1.LateTaintsAnnotation, taints.EncodeRecord(late))
}

func TestForMarksTaintsAsLateOnlyOnANewNodeThatAcceptedPods(t *testing.T) {
	declared := fixtures.Input().Taints
	for name, row := range map[string]struct {
		change func(*decide.Input, *corev1.Node)
		isLate bool
	}{
		"the Node was faster than the manager": {func(*decide.Input, *corev1.Node) {}, true},
		"the Machine was moved": {func(in *decide.Input, _ *corev1.Node) {
			in.Machine.CreationTimestamp.Time = fixtures.MachineCreated.Add(time.Hour)
		}, true},
		"the Node is held": {func(_ *decide.Input, node *corev1.Node) { node.Spec.Taints = []corev1.Taint{taints.AutomaticHold()} }, false},
		"Cluster API's startup taint is still there": {func(_ *decide.Input, node *corev1.Node) {
			node.Spec.Taints = []corev1.Taint{clusterv1.NodeUninitializedTaint}
		}, false},
		"the Node registered with the taint":      {func(_ *decide.Input, node *corev1.Node) { fixtures.AddTaint(node, "workload", "") }, false},
		"there is no record, as after an upgrade": {func(in *decide.Input, _ *corev1.Node) { in.Initial = nil }, false},
		"the Node is older than the record":       {func(in *decide.Input, _ *corev1.Node) { in.Initial.Since = fixtures.MachineCreated.Add(time.Hour) }, false},
		"the record lacks the taint":              {func(in *decide.Input, _ *corev1.Node) { in.Initial.List = nil }, false},
		"the Node was tainted before":             {func(_ *decide.Input, node *corev1.Node) { fixtures.Record(node) }, false},
		"a later write finds the mark": {func(_ *decide.Input, node *corev1.Node) {
			fixtures.Record(node, declared...)
			markLate(node, declared...)
		}, true},
		"a later write removes the taint": {func(in *decide.Input, node *corev1.Node) {
			fixtures.Record(node, declared...)
			markLate(node, declared...)
			in.Taints = nil
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			in, node := fixtures.Input(), fixtures.ReadyNode()
			in.Initial = &initial.Taints{Since: fixtures.MachineCreated, List: declared}
			row.change(&in, node)

			late := decide.For(in, decide.Snapshot{Node: node}).Plan.Late
			if row.isLate {
				NewWithT(t).Expect(late).To(Equal(declared))
			} else {
				NewWithT(t).Expect(late).To(BeEmpty())
			}
		})
	}
}

func TestForEndsTheAutomaticHoldDespiteAConflict(t *testing.T) {
	node := fixtures.ReadyNode()
	node.Spec.Taints = []corev1.Taint{taints.AutomaticHold()}
	fixtures.AddTaint(node, "workload", "other")

	d := decide.For(fixtures.Input(), decide.Snapshot{Node: node})
	NewWithT(t).Expect(fixtures.TaintKeys(fixtures.NodeAfter(d))).To(ConsistOf("workload"))
}

func TestEarlyPodsAreThoseThatAHoldWouldHaveKeptOff(t *testing.T) {
	tolerating := func(key string) func(*corev1.Pod) {
		return func(pod *corev1.Pod) {
			pod.Spec.Tolerations = []corev1.Toleration{{Key: key, Operator: corev1.TolerationOpExists}}
		}
	}
	for name, row := range map[string]struct {
		change  func(*corev1.Pod)
		isEarly bool
	}{
		"a Pod without tolerations":   {func(*corev1.Pod) {}, true},
		"a Pod on the host network":   {func(pod *corev1.Pod) { pod.Spec.HostNetwork = true }, true},
		"a Pod that needs the CNI":    {tolerating(corev1.TaintNodeNotReady), true},
		"a Pod of the CNI":            {func(pod *corev1.Pod) { tolerating(corev1.TaintNodeNotReady)(pod); pod.Spec.HostNetwork = true }, false},
		"a cloud controller manager":  {tolerating(taints.CloudTaint), false},
		"a Pod that tolerates a hold": {tolerating(v1alpha1.PendingTaint), false},
		"a tolerating Pod":            {tolerating("workload"), false},
		"a Pod of another Node":       {func(pod *corev1.Pod) { pod.Spec.NodeName = "b" }, false},
		"a finished Pod":              {func(pod *corev1.Pod) { pod.Status.Phase = corev1.PodSucceeded }, false},
		"a Pod that names its Node": {func(pod *corev1.Pod) {
			pod.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: "user", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:nodeName":{}}}`)}}
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			node := fixtures.ReadyNode()
			markLate(node, fixtures.Input().Taints...)
			pod := corev1.Pod{Spec: corev1.PodSpec{NodeName: node.Name}}
			row.change(&pod)
			NewWithT(t).Expect(len(decide.EarlyPods(node, []corev1.Pod{pod})) > 0).To(Equal(row.isEarly))
		})
	}
}
