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

package replicas_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/replicas"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestIsSpareOnlyIfAnEarlierReplicaCanRun(t *testing.T) {
	bind := func(pod *corev1.Pod, node string, minute int) {
		at := metav1.Date(2027, 1, 5, 7, minute, 0, 0, time.UTC)
		pod.Spec.NodeName = node
		pod.Labels[corev1.LabelTopologyZone] = node
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionTrue, LastTransitionTime: at}}
	}
	for name, row := range map[string]struct {
		change  func(pod, other *corev1.Pod)
		isSpare bool
	}{
		"both wait":                     {func(_, _ *corev1.Pod) {}, false},
		"the other is bound":            {func(_, other *corev1.Pod) { bind(other, "starting", 0) }, true},
		"the other was bound first":     {func(pod, other *corev1.Pod) { bind(other, "starting", 0); bind(pod, "a", 1) }, true},
		"the other was bound later":     {func(pod, other *corev1.Pod) { bind(other, "starting", 1); bind(pod, "a", 0) }, false},
		"both were bound together":      {func(pod, other *corev1.Pod) { bind(other, "starting", 0); bind(pod, "a", 0) }, false},
		"the other's host is off":       {func(_, other *corev1.Pod) { bind(other, "off", 0) }, false},
		"the other's Node was deleted":  {func(_, other *corev1.Pod) { bind(other, "deleted", 0) }, false},
		"the other has failed":          {func(_, other *corev1.Pod) { bind(other, "starting", 0); other.Status.Phase = corev1.PodFailed }, false},
		"the other is of an older spec": {func(_, other *corev1.Pod) { bind(other, "starting", 0); other.OwnerReferences[0].UID = "old" }, false},
		"they can need a quorum":        {func(pod, other *corev1.Pod) { bind(other, "starting", 0); pod.OwnerReferences[0].Kind = "StatefulSet" }, false},
	} {
		t.Run(name, func(t *testing.T) {
			pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
				Namespace: "net", Name: "operator-1", Labels: map[string]string{"pod-template-hash": "1"},
				OwnerReferences: []metav1.OwnerReference{{Kind: "ReplicaSet", UID: "new", Controller: new(true)}},
			}}
			other := pod.DeepCopy()
			other.Name = "operator-2"
			row.change(pod, other)

			node := func(name string, ready corev1.ConditionStatus) *corev1.Node {
				status := corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: ready}}}
				return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}, Status: status}
			}
			remote := fake.NewClientBuilder().WithObjects(pod, other, node("starting", corev1.ConditionFalse), node("off", corev1.ConditionUnknown)).Build()
			cluster := client.ObjectKey{Name: "workload"}
			clusters := workloadtest.Connect(&workload.Nodes{}, cluster, remote).Clusters
			NewWithT(t).Expect(replicas.IsSpare(t.Context(), clusters, cluster, pod)).To(Equal(row.isSpare))
		})
	}
}
