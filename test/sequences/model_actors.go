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

package sequences

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// inject performs an event that only the model supports. It returns the replicas that the action has set, or the zero
// Size.
func (m *model) inject(a Action) Size {
	switch a.event {
	case failWrite:
		m.failNext = true
	case rollOut:
		m.editAll(m.machines(), outdate)
	case finishPod:
		m.editAll(m.pick(0, idleAnnotation), annotate(idleAnnotation))
	case protectNode:
		m.editAll(m.pick(a.node, ""), annotate(protectedAnnotation))
	case gateNode:
		m.editAll(m.pick(a.node, ""), annotate(gatedAnnotation))
	case cordonNode:
		m.editAll(m.pick(a.node, ""), annotate(cordonedAnnotation))
	case markNode:
		m.editAll(m.pick(a.node, ""), annotate(clusterv1.DeleteMachineAnnotation))
	case uncordonNodes:
		m.uncordonAll()
	case attachVolume:
		m.editAll(m.pick(a.node, ""), withVolume)
	case failNode:
		m.editAll(m.pick(a.node, ""), fail(a.node%2 == 1))
	case repairNodes:
		m.editAll(m.machines(), repair)
	case dropStatus:
		m.dropStatus()
	case labelControlPlane:
		md := m.pool().DeepCopy()
		md.Spec.Template.Labels = map[string]string{clusterv1.MachineControlPlaneLabel: "true"}
		m.put(md)
	case addNode:
		return m.autoscale(1, nil)
	case removeNode:
		removable := m.pick(a.node, protectedAnnotation)
		return m.autoscale(-int32(len(removable)), removable)
	case replacePool:
		return m.replacePool()
	case applyManifest:
		return m.admit(a.manifest)
	}
	return a.scale
}

// pick returns the running Machine at index, among those that have a Node and lack the given annotation. The index
// wraps around. It returns nil if there is no such Machine.
func (m *model) pick(index int, without string) []*clusterv1.Machine {
	candidates := slices.DeleteFunc(m.machines(), func(o *clusterv1.Machine) bool {
		return o.DeletionTimestamp != nil || !o.Status.NodeRef.IsDefined() || o.Annotations[without] != ""
	})
	if len(candidates) == 0 {
		return nil
	}
	return []*clusterv1.Machine{candidates[index%len(candidates)]}
}

func (m *model) editAll(machines []*clusterv1.Machine, change func(*clusterv1.Machine)) {
	for _, stored := range machines {
		m.edit(stored, change)
	}
}

func annotate(key string) func(*clusterv1.Machine) {
	return func(o *clusterv1.Machine) { o.Annotations[key] = "true" }
}

func withVolume(o *clusterv1.Machine) {
	o.Annotations[volumeAnnotation] = "true"
	o.Spec.Deletion.NodeVolumeDetachTimeoutSeconds = new(int32(volumeTimeout.Seconds()))
}

func outdate(o *clusterv1.Machine) {
	o.Annotations[outdatedAnnotation] = "true"
	conditions.Set(o, metav1.Condition{Type: clusterv1.MachineUpToDateCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineNotUpToDateReason})
}

// fail makes a Node not Ready. If its kubelet is unreachable, Cluster API does not give its Machine priority in a
// scale-down.
func fail(unreachable bool) func(*clusterv1.Machine) {
	nodeReady := metav1.Condition{Type: clusterv1.MachineNodeReadyCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineNodeNotReadyReason}
	if unreachable {
		nodeReady.Status = metav1.ConditionUnknown
		nodeReady.Reason = clusterv1.MachineNodeReadyUnknownReason
	}
	return func(o *clusterv1.Machine) {
		conditions.Set(o, nodeReady)
		conditions.Set(o, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: nodeReady.Status, Reason: nodeReady.Reason})
	}
}

func hasFailed(o *clusterv1.Machine) bool {
	reason := conditions.GetReason(o, clusterv1.MachineNodeReadyCondition)
	return reason == clusterv1.MachineNodeNotReadyReason || reason == clusterv1.MachineNodeReadyUnknownReason
}

func repair(o *clusterv1.Machine) {
	delete(o.Annotations, gatedAnnotation)
	delete(o.Annotations, cordonedAnnotation)
	if hasFailed(o) {
		conditions.Delete(o, clusterv1.MachineNodeReadyCondition)
		conditions.Set(o, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue})
	}
}

func (m *model) whyUnschedulable(_ client.ObjectKey, node string) (string, bool) {
	switch {
	case m.nodeHas(node, gatedAnnotation):
		return "Node " + node + " is gated", true
	case m.isCordoned(node):
		return "Node " + node + " is cordoned", true
	}
	return "", true
}

// readNode returns the Node of a Ready Machine for the status. As in whyUnschedulable, a gate hides a cordon.
func (m *model) readNode(_ client.ObjectKey, name string) (*corev1.Node, bool) {
	node := &corev1.Node{}
	node.CreationTimestamp.Time = m.joinedAt[name]
	node.Spec.Unschedulable = m.isCordoned(name) && !m.nodeHas(name, gatedAnnotation)
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	return node, true
}

func (m *model) Cached(_ client.ObjectKey, name string) (*corev1.Node, bool) {
	node := &corev1.Node{Spec: corev1.NodeSpec{Unschedulable: m.isCordoned(name)}}
	node.Annotations = maps.Clone(m.nodes[name].cordon)
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	return node, true
}

func (m *model) isCordoned(node string) bool {
	return m.nodes[node].cordon != nil || m.nodeHas(node, cordonedAnnotation)
}

func (m *model) nodeHas(node, annotation string) bool {
	return slices.ContainsFunc(m.machines(), func(o *clusterv1.Machine) bool { return o.Name == node && o.Annotations[annotation] != "" })
}

// autoscale changes the replicas within the bounds, and marks the Machines to remove, as the cluster-autoscaler does.
func (m *model) autoscale(change int32, remove []*clusterv1.Machine) Size {
	md := m.pool().DeepCopy()
	bounds := pool.Of(md).Size()
	*md.Spec.Replicas += change
	if change == 0 || bounds.Clamp(*md.Spec.Replicas) != *md.Spec.Replicas {
		return Size{}
	}
	m.editAll(remove, annotate(clusterv1.DeleteMachineAnnotation))
	m.put(md)
	return exactly(*md.Spec.Replicas)
}

// replacePool writes a manifest without annotations or replicas, which Cluster API defaults to 1.
func (m *model) replacePool() Size {
	md := m.pool().DeepCopy()
	clear(md.Annotations)
	*md.Spec.Replicas = 1
	m.put(md)
	return exactly(1)
}

// dropStatus puts the pool and its Machines in the state that a restore leaves: without status, and without terminating
// Machines.
func (m *model) dropStatus() {
	for _, stored := range m.machines() {
		if stored.DeletionTimestamp != nil {
			m.remove(stored)
		} else {
			m.edit(stored, func(o *clusterv1.Machine) { o.Status = clusterv1.MachineStatus{} })
		}
	}
	md := m.pool().DeepCopy()
	md.Status = clusterv1.MachineDeploymentStatus{}
	m.put(md)
}

// checkCopy copies the pool with its annotations, and gives the copy another name and size, and no schedule. It returns
// an error unless the manager keeps that size and removes its own annotations from the copy.
func (m *model) checkCopy(ctx context.Context) error {
	bounds := between(0, 2).Annotations()
	md := &clusterv1.MachineDeployment{ObjectMeta: m.user.named("copy")}
	md.Annotations = maps.Clone(m.pool().Annotations)
	maps.Copy(md.Annotations, bounds)
	md.Spec = clusterv1.MachineDeploymentSpec{ClusterName: modelName, Replicas: new(int32(1))}
	separate := &store{}
	separate.put(&clusterv1.Cluster{ObjectMeta: m.user.named(modelName)})
	separate.put(md)
	for _, now := range []time.Time{m.setup.Now, m.setup.Now.Add(time.Hour)} {
		r := &scaling.Reconciler{
			Client: separate, APIReader: separate, Nodes: workloadtest.UnknownNodes{},
			Recorder: m.events, Clock: clocktesting.NewFakePassiveClock(now), SettlingTime: SettlingTime,
		}
		if _, err := r.Init().Reconcile(ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(md)}); err != nil {
			return err
		}
	}
	md = separate.pool()
	if *md.Spec.Replicas != 1 || !maps.Equal(md.Annotations, bounds) {
		return fmt.Errorf("a copy of the pool has %d replicas and the annotations %v", *md.Spec.Replicas, md.Annotations)
	}
	return nil
}
