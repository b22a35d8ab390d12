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

// Package gatetest builds the Nodes, DaemonSets and Pods for unit tests of gates.
package gatetest

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

// Now is the time at which tests evaluate Nodes.
var Now = time.Date(2026, 12, 24, 12, 0, 0, 0, time.UTC)

// Ago returns a time before Now.
func Ago(d time.Duration) time.Time { return Now.Add(-d) }

// NewDaemonSet returns a DaemonSet that tolerates the startup taint of Aether.
func NewDaemonSet(change ...func(*corev1.PodSpec)) *appsv1.DaemonSet {
	ds := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{
		Name: "aether-agent", UID: "ds",
	}}
	ds.Spec.Template.Spec.Tolerations = []corev1.Toleration{{Key: "aether.io/agent-not-ready", Operator: corev1.TolerationOpExists}}
	for _, f := range change {
		f(&ds.Spec.Template.Spec)
	}
	return ds
}

// SelectingPool restricts a DaemonSet to the Nodes of a pool.
func SelectingPool(pool string) func(*corev1.PodSpec) {
	return func(s *corev1.PodSpec) { s.NodeSelector = map[string]string{"pool": pool} }
}

// NewNode returns a Node in pool a that was created an hour ago.
func NewNode(change ...func(*corev1.Node)) *corev1.Node {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{
		Name: "node", UID: "node-1", CreationTimestamp: metav1.NewTime(Ago(time.Hour)), Labels: map[string]string{"pool": "a"},
	}}
	for _, f := range change {
		f(node)
	}
	return node
}

// JoinedAt sets a Node's creation time.
func JoinedAt(when time.Time) func(*corev1.Node) {
	return func(n *corev1.Node) { n.CreationTimestamp = metav1.NewTime(when) }
}

// WithTaints sets a Node's taints.
func WithTaints(taints ...corev1.Taint) func(*corev1.Node) {
	return func(n *corev1.Node) { n.Spec.Taints = taints }
}

// AgentPod returns a Pod of the DaemonSet that was created an hour ago.
func AgentPod(change ...func(*corev1.Pod)) corev1.Pod {
	pod := corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Name: "agent", CreationTimestamp: metav1.NewTime(Ago(time.Hour)),
		OwnerReferences: []metav1.OwnerReference{{UID: "ds", Controller: ptr.To(true)}},
	}}
	for _, f := range change {
		f(&pod)
	}
	return pod
}

// WithReadiness sets a Pod's Ready condition.
func WithReadiness(ready corev1.ConditionStatus, when time.Time) func(*corev1.Pod) {
	return func(p *corev1.Pod) {
		p.Status.Conditions = []corev1.PodCondition{
			{Type: corev1.PodInitialized, Status: corev1.ConditionTrue},
			{Type: corev1.PodReady, Status: ready, LastTransitionTime: metav1.NewTime(when)},
		}
	}
}

// ReadyForAnHour makes a Pod Ready.
func ReadyForAnHour() func(*corev1.Pod) { return WithReadiness(corev1.ConditionTrue, Ago(time.Hour)) }

// UnreadySince makes a Pod unready.
func UnreadySince(since time.Time) func(*corev1.Pod) {
	return WithReadiness(corev1.ConditionFalse, since)
}

// CreatedAt sets a Pod's creation time.
func CreatedAt(when time.Time) func(*corev1.Pod) {
	return func(p *corev1.Pod) { p.CreationTimestamp = metav1.NewTime(when) }
}

// DeletedAt makes a Pod terminating since the given time.
func DeletedAt(when time.Time) func(*corev1.Pod) {
	return func(p *corev1.Pod) {
		const period = 60
		p.DeletionTimestamp = ptr.To(metav1.NewTime(when.Add(period * time.Second)))
		p.DeletionGracePeriodSeconds = ptr.To[int64](period)
	}
}

// OwnedBy sets a Pod's controller.
func OwnedBy(uid types.UID) func(*corev1.Pod) {
	return func(p *corev1.Pod) { p.OwnerReferences[0].UID = uid }
}

// WithBootID sets a Node's boot ID.
func WithBootID(id string) func(*corev1.Node) {
	return func(n *corev1.Node) { n.Status.NodeInfo.BootID = id }
}

// WithUID sets a Node's UID.
func WithUID(id types.UID) func(*corev1.Node) { return func(n *corev1.Node) { n.UID = id } }
