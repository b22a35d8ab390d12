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
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// Snapshot is what a user sees of the pool after the controllers have finished their work.
type Snapshot struct {
	Summary
	machines []machine
	// risk is the reason of the pool's ScheduleAtRisk condition.
	risk string
	// verdicts holds the verdict of each ScheduledPool.
	verdicts [variableSlot]v1alpha1.Verdict
	// failures holds the reason of the failed window that each ScheduledPool has stored, or "".
	failures [variableSlot]string
	// Warnings holds the reasons of recent Warning Events. The caller of [User.Observe] sets it.
	Warnings []string
}

// Summary is the part of a snapshot on which the model and real servers must agree.
type Summary struct {
	Replicas, Hosts, ReadyNodes, ClosedNodes, NotifiedNodes int32
	Bounds                                                  Size
	// Scheduled is the reason of the pool's ReplicasScheduled condition.
	Scheduled string
	// Ready holds the Ready condition of each ScheduledPool, such as True/AtDesiredSize, or the word Paused.
	Ready [variableSlot]string
}

func (s Summary) size() string {
	if s.Bounds.Set {
		return fmt.Sprintf("%d in %s", s.Replicas, s.Bounds)
	}
	return fmt.Sprint(s.Replicas)
}

type machine struct {
	uid                                           types.UID
	terminating, outdated, idle, notified, gated  bool
	closed, ready, failed, protected, unknownNode bool
	// detaching is true if the drain has ended, and the Machine waits for a volume.
	cordoned, detaching bool
	// markedByOthers is true if the autoscaler has set the delete-machine annotation.
	markedByOthers bool
	// draining is true if the manager is draining the Node of a running Machine.
	draining bool
	// cordonedByDrain is true if the Node has the manager's cordon, and evicted if it has lost its Pod. Only the model sets them.
	cordonedByDrain, evicted bool
	// leftToClusterAPI is true if the Machine was deleted during a rollout, or by a user or the autoscaler.
	leftToClusterAPI bool
}

// The model marks Machines with these annotations.
const (
	idleAnnotation      = "model/idle"
	outdatedAnnotation  = "model/outdated"
	protectedAnnotation = "model/protected"
	gatedAnnotation     = "model/gated"
	cordonedAnnotation  = "model/cordoned"
	volumeAnnotation    = "model/volume"

	leftToClusterAPIAnnotation = "model/left-to-cluster-api"
)

// running returns the Machines that are not terminating.
func (s Snapshot) running() (uids []types.UID) {
	for _, m := range s.machines {
		if !m.terminating {
			uids = append(uids, m.uid)
		}
	}
	return uids
}

// drainingNodes returns how many Nodes the manager is draining.
func (s Snapshot) drainingNodes() (count int32) {
	for _, m := range s.machines {
		if m.draining {
			count++
		}
	}
	return count
}

// keptReplicas returns the replicas whose removal has not begun.
func (s Snapshot) keptReplicas() int32 { return max(s.Replicas-s.drainingNodes(), 0) }

// machine returns the Machine with a UID, or the zero value.
func (s Snapshot) machine(uid types.UID) machine {
	for _, m := range s.machines {
		if m.uid == uid {
			return m
		}
	}
	return machine{}
}

// cordonedNodes returns how many of the ReadyNodes are cordoned.
func (s Snapshot) cordonedNodes() (count int32) {
	for _, m := range s.machines {
		isReady := m.ready && !m.gated && m.isKept()
		if isReady && m.cordoned {
			count++
		}
	}
	return count
}

// Observe reads the pool, its Machines and its ScheduledPools.
func (u User) Observe(ctx context.Context) (s Snapshot, err error) {
	md, machines := &clusterv1.MachineDeployment{ObjectMeta: u.named(u.Pool)}, &clusterv1.MachineList{}
	if err := errors.Join(u.Client.Get(ctx, client.ObjectKeyFromObject(md), md, client.UnsafeDisableDeepCopy),
		u.Client.List(ctx, machines, client.InNamespace(u.Namespace), client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: u.Pool})); err != nil {
		return s, err
	}
	s.Replicas, s.Hosts, s.Scheduled = *md.Spec.Replicas, int32(len(machines.Items)), conditions.GetReason(md, pool.ReplicasScheduledCondition)
	s.risk = conditions.GetReason(md, pool.ScheduleAtRiskCondition)
	if lower, found := md.Annotations[clusterv1.AutoscalerMinSizeAnnotation]; found {
		s.Bounds = between(0, 0)
		if _, err := fmt.Sscan(lower+" "+md.Annotations[clusterv1.AutoscalerMaxSizeAnnotation], &s.Bounds.Min, &s.Bounds.Max); err != nil {
			return s, fmt.Errorf("parsing the autoscaler bounds: %w", err)
		}
	}
	for i := range machines.Items {
		m := &machines.Items[i]
		has := func(key string) bool { return metav1.HasAnnotation(m.ObjectMeta, key) }
		progress := shutdown.PoolRecordOf(m)
		if progress.Stage == shutdown.Removing && progress.Attempt.IsOver { // Its drain lasts until the replicas are lowered.
			progress.Stage = shutdown.Draining
		}
		s.machines = append(s.machines, machine{
			uid:              m.UID,
			terminating:      m.DeletionTimestamp != nil,
			outdated:         has(outdatedAnnotation),
			idle:             has(idleAnnotation),
			notified:         len(progress.Notices) > 0,
			closed:           progress.Stage == shutdown.WaitingForIdle,
			ready:            conditions.IsTrue(m, clusterv1.MachineReadyCondition),
			failed:           hasFailed(m),
			gated:            has(gatedAnnotation),
			cordoned:         has(cordonedAnnotation),
			detaching:        isDetaching(m) || m.DeletionTimestamp == nil && !shutdown.DrainOf(m).Ended.IsZero(),
			draining:         m.DeletionTimestamp == nil && progress.Stage == shutdown.Draining,
			leftToClusterAPI: has(leftToClusterAPIAnnotation),
			markedByOthers:   m.Annotations[clusterv1.DeleteMachineAnnotation] == "true",
			protected:        has(protectedAnnotation),
			unknownNode:      m.Spec.ProviderID != "" && !m.Status.NodeRef.IsDefined(),
		})
		if m.DeletionTimestamp == nil && progress.Stage != shutdown.Draining && conditions.IsTrue(m, clusterv1.MachineReadyCondition) && !has(gatedAnnotation) {
			s.ReadyNodes++
		}
		if m.DeletionTimestamp == nil && len(progress.Notices) > 0 {
			s.NotifiedNodes++
		}
		if m.DeletionTimestamp == nil && has(shutdown.PoolAnnotation) && progress.Stage != shutdown.Notified {
			s.ClosedNodes++
		}
	}
	for slot := range s.Ready {
		sp := u.scheduledPool(slot)
		if err := u.Client.Get(ctx, client.ObjectKeyFromObject(sp), sp, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
			return s, err
		}
		s.verdicts[slot] = sp.Status.Verdict
		s.failures[slot] = storedFailure(sp)
		if conditions.IsTrue(sp, v1alpha1.PausedCondition) {
			s.Ready[slot] = v1alpha1.PausedCondition
		} else if c := conditions.Get(sp, v1alpha1.ReadyCondition); c != nil && c.ObservedGeneration == sp.Generation {
			s.Ready[slot] = string(c.Status) + "/" + c.Reason
		}
	}
	return s, nil
}

func storedFailure(sp *v1alpha1.ScheduledPool) string {
	if len(sp.Status.PoolStatuses) == 0 || sp.Status.PoolStatuses[0].LastFailedWindow == nil {
		return ""
	}
	reason := sp.Status.PoolStatuses[0].LastFailedWindow.Reason
	if reason == v1alpha1.DrainTimedOutReason || reason == v1alpha1.VolumeDetachTimedOutReason {
		return reason
	}
	return v1alpha1.LastWindowFailedReason
}

// Moment is an action and its result.
type Moment struct {
	Action
	Snapshot
	// Annotations holds the pool's annotations. Only the model sets it.
	Annotations map[string]string
	// predicted is the size that the kubectl plugin predicts, if the action asks for it.
	predicted string
	losses
	// statusLags is true if the status of the ScheduledPools is from an earlier moment.
	statusLags bool
}

// losses describes the hosts that were drained or deleted at one moment.
type losses struct {
	// killedPod is true if the manager deleted a Pod, or if the drain of a host without a volume was ended while a
	// disruption budget protected a Pod.
	killedPod bool
	// deletedPodsAfter holds, for each Pod that the manager deleted, how long its drain had lasted.
	deletedPodsAfter []time.Duration
	// leftVolume is true if a volume was still attached. endedVolumeWait is true if the manager ended that wait, and
	// leftPodWithVolume if it had also ended the drain.
	leftVolume, endedVolumeWait, leftPodWithVolume bool
	// askedForEviction is true if the manager has requested an eviction, with or without success. askedBusyPod is true if
	// that Pod has kept its Node from being idle.
	askedForEviction, askedBusyPod bool
}

// Trace is the record of a sequence. It has a moment for each action and for each timer of the manager.
type Trace []Moment

// String lists the actions, and the times at which the pool or its status changed.
func (trace Trace) String() string {
	var text strings.Builder
	for i, m := range trace {
		if m.Text != "" || i == len(trace)-1 || m.Summary != trace[i-1].Summary {
			fmt.Fprintf(&text, "  %s  %s => size %s, %d hosts, %d Ready, %d notified, %d closed, %d draining %s\n",
				m.Now.Format("Mon 15:04:05"), cmp.Or(m.Text, "wait"), m.size(), m.Hosts, m.ReadyNodes, m.NotifiedNodes, m.ClosedNodes, m.drainingNodes(), strings.Fields(strings.Join(m.Ready[:], " ")))
		}
	}
	return text.String()
}
