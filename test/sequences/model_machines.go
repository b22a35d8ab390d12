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
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// idleDelay is how long the model waits after a Node gets the closing taint, before it counts the Node's Pods.
// nodeTimer is the key of that wait in model.timers.
const idleDelay, nodeTimer = 10 * time.Second, "nodes"

// volumeTimeout is the nodeVolumeDetachTimeout of a Machine with a volume. volumeTimer is the key of that wait.
const volumeTimeout, volumeTimer = 5 * time.Minute, "volumes"

func (m *model) machines() []*clusterv1.Machine { return all[*clusterv1.Machine](m.store) }

func (m *model) edit(stored *clusterv1.Machine, change func(*clusterv1.Machine)) {
	updated := stored.DeepCopy()
	change(updated)
	m.put(updated)
}

// runClusterAPI takes one step toward the pool's replicas. Hosts boot and drains end at once, unless the setup
// blocks them. A terminating Machine counts as a replica, unless a rollout replaces it.
func (m *model) runClusterAPI() {
	m.reportPause()
	if m.setup.clusterPaused {
		return
	}
	for _, stored := range m.machines() {
		m.advance(stored)
	}
	var running []*clusterv1.Machine
	var current, ready int32
	rollingOut, md := metav1.ConditionFalse, m.pool()
	for _, o := range m.machines() {
		if o.Annotations[outdatedAnnotation] == "" {
			current++
		} else {
			rollingOut = metav1.ConditionTrue
		}
		if o.DeletionTimestamp == nil {
			running = append(running, o)
			if conditions.IsTrue(o, clusterv1.MachineReadyCondition) {
				ready++
			}
		}
	}
	for ; current < *md.Spec.Replicas; current++ {
		o := &clusterv1.Machine{ObjectMeta: m.user.named(fmt.Sprintf("machine-%04d", m.version))}
		o.Annotations = map[string]string{}
		o.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: modelName}
		o.Spec.ClusterName = modelName
		o.OwnerReferences = []metav1.OwnerReference{{UID: modelName, Controller: new(true)}}
		m.put(o)
	}
	slices.Reverse(running)
	slices.SortStableFunc(running, compareForDeletion)
	for _, o := range running[:max(len(running)-int(*md.Spec.Replicas), 0)] {
		m.edit(o, func(o *clusterv1.Machine) {
			startDrain(o)
			if m.scaledByOthers || rollingOut == metav1.ConditionTrue {
				o.Annotations[leftToClusterAPIAnnotation] = "true"
			}
		})
	}
	hosts := int32(len(m.machines()))
	countsChanged := ptr.Deref(md.Status.ReadyReplicas, 0) != ready || ptr.Deref(md.Status.Replicas, 0) != hosts
	if countsChanged || conditions.IsTrue(md, clusterv1.RollingOutCondition) != (rollingOut == metav1.ConditionTrue) {
		md = md.DeepCopy()
		md.Status.ReadyReplicas = &ready
		md.Status.Replicas = &hosts
		conditions.Set(md, metav1.Condition{Type: clusterv1.RollingOutCondition, Status: rollingOut})
		m.put(md)
	}
}

func (m *model) reportPause() {
	if m.setup.clusterPaused == conditions.IsTrue(m.pool(), clusterv1.PausedCondition) {
		return
	}
	paused := metav1.Condition{Type: clusterv1.PausedCondition, Status: metav1.ConditionFalse}
	if m.setup.clusterPaused {
		paused.Status = metav1.ConditionTrue
	}
	md := m.pool().DeepCopy()
	conditions.Set(md, paused)
	m.put(md)
}

// compareForDeletion puts first the Machine that a MachineSet deletes first. It orders marked Machines by name.
func compareForDeletion(a, b *clusterv1.Machine) int {
	order := deletionPriority(b) - deletionPriority(a)
	if a.Annotations[clusterv1.DeleteMachineAnnotation] != "" && b.Annotations[clusterv1.DeleteMachineAnnotation] != "" {
		return cmp.Or(order, cmp.Compare(a.Name, b.Name))
	}
	return order
}

func deletionPriority(o *clusterv1.Machine) int {
	switch {
	case o.Annotations[outdatedAnnotation] != "":
		return 3
	case o.Annotations[clusterv1.DeleteMachineAnnotation] != "":
		return 2
	case !o.Status.NodeRef.IsDefined(), conditions.IsFalse(o, clusterv1.MachineNodeReadyCondition):
		return 1
	}
	return 0
}

func startDrain(o *clusterv1.Machine) {
	o.DeletionTimestamp, o.Status.Deletion = new(metav1.Now()), &clusterv1.MachineDeletionStatus{NodeDrainStartTime: metav1.Now()}
	conditions.Set(o, metav1.Condition{Type: clusterv1.MachineDeletingCondition, Status: metav1.ConditionTrue, Reason: clusterv1.MachineDeletingDrainingNodeReason})
}

// advance boots a Machine, finishes its deletion, or performs a stage of shutdownWhenIdle on its Node.
func (m *model) advance(o *clusterv1.Machine) {
	hasNode := o.Status.NodeRef.IsDefined()
	switch {
	case isDetaching(o):
		m.waitForVolume(o)
	case o.DeletionTimestamp != nil:
		m.drain(o)
	case !hasNode && o.Spec.ProviderID != "" && m.setup.disconnected:
		if !m.setup.ManagerDown && shutdown.PoolRecordOf(o).Stage == shutdown.Counting { // The manager still reaches the Node.
			m.advanceShutdown(o)
		}
	case !hasNode && (o.Spec.ProviderID != "" || !m.setup.noBoots):
		m.joinedAt[o.Name] = cmp.Or(m.joinedAt[o.Name], m.setup.Now)
		m.edit(o, func(o *clusterv1.Machine) {
			o.Spec.ProviderID = "model://" + o.Name
			o.Status.NodeRef.Name = o.Name
			conditions.Set(o, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue})
			conditions.Set(o, metav1.Condition{Type: clusterv1.MachineAvailableCondition, Status: metav1.ConditionTrue})
		})
	case !m.setup.ManagerDown && !needsDrainer(o):
		m.advanceShutdown(o)
	}
}

func (m *model) drain(o *clusterv1.Machine) {
	hasNode := o.Status.NodeRef.IsDefined()
	isBlocked := m.hasProtectedPod(o)
	switch {
	case hasNode && isBlocked && o.Annotations[clusterv1.ExcludeNodeDrainingAnnotation] == "":
	case (hasNode || shutdown.SkipsAfterOwnDrain(o)) && o.Annotations[volumeAnnotation] != "":
		m.edit(o, func(o *clusterv1.Machine) {
			o.Status.Deletion.WaitForNodeVolumeDetachStartTime = metav1.Now()
			conditions.Set(o, metav1.Condition{Type: clusterv1.MachineDeletingCondition, Status: metav1.ConditionTrue, Reason: clusterv1.MachineDeletingWaitingForVolumeDetachReason})
		})
	default:
		m.losses.killedPod = m.losses.killedPod || isBlocked
		m.remove(o)
	}
}

func isDetaching(o *clusterv1.Machine) bool {
	return conditions.GetReason(o, clusterv1.MachineDeletingCondition) == clusterv1.MachineDeletingWaitingForVolumeDetachReason
}

// waitForVolume deletes the host when the manager ends the wait, or else a second after the timeout.
func (m *model) waitForVolume(o *clusterv1.Machine) {
	isEnded := o.Annotations[clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation] != ""
	due := o.Status.Deletion.WaitForNodeVolumeDetachStartTime.Add(volumeTimeout + time.Second)
	if !isEnded && m.setup.Now.Before(due) {
		m.wakeBy(volumeTimer, due)
		return
	}
	m.losses.leftVolume = true
	m.losses.endedVolumeWait = m.losses.endedVolumeWait || isEnded
	hasLostPod := m.nodes[o.Name].hasLostPod || o.Annotations[clusterv1.ExcludeNodeDrainingAnnotation] != "" && !m.nodes[o.Name].isEmpty
	m.losses.leftPodWithVolume = m.losses.leftPodWithVolume || hasLostPod
	m.remove(o)
}

// wakeBy sets a timer, unless it is due earlier.
func (m *model) wakeBy(timer string, due time.Time) {
	if other, found := m.timers[timer]; !found || due.Before(other) {
		m.timers[timer] = due
	}
}

func (m *model) advanceShutdown(o *clusterv1.Machine) {
	state, pods := shutdown.PoolRecordOf(o), int32(0)
	if m.isBusy(o) || m.hasProtectedPod(o) {
		pods = 1
	}
	switch state.Stage {
	case shutdown.Reopening:
		delete(m.closedAt, o.Name)
		state = shutdown.PoolRecord{}
	case shutdown.WaitingForIdle:
		m.closedAt[o.Name] = cmp.Or(m.closedAt[o.Name], m.setup.Now)
		if due := m.closedAt[o.Name].Add(idleDelay); m.setup.Now.Before(due) {
			m.wakeBy(nodeTimer, due)
			return
		}
	case shutdown.Notified:
		delete(m.closedAt, o.Name)
		return
	case shutdown.Counting: // The count reports no budget, so that blocked Nodes are still chosen.
	default:
		return
	}
	if !ptr.Equal(state.Pods, &pods) {
		state.Pods = &pods
		m.edit(o, func(o *clusterv1.Machine) { state.SetOn(&o.ObjectMeta) })
	}
}
