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

package eviction

import (
	"cmp"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// Effect is what a closing does to a Pod. A higher value is worse. The values are stored, so they must not change.
type Effect int

const (
	// Harmless means that nothing is lost.
	Harmless Effect = iota
	// LosesWork applies to each [LossCause] other than [DataOnHost].
	LosesWork
	// Blocked means that a disruption budget allows no eviction of the Pod, even with all its Pods healthy.
	Blocked
	// LosesData means that a PersistentVolume of the Pod is deleted with the host.
	LosesData
)

// LossCause is the reason why a Pod loses something with its host, even if another Node has room for it.
type LossCause int

const (
	// NoLoss applies to all other Pods.
	NoLoss LossCause = iota
	// DataOnHost means that the Pod has a PersistentVolume that is bound to its Node.
	DataOnHost
	// NotReplaced means that the Pod has no controller, or one that may have work to repeat.
	NotReplaced
	// OptedOut means that the Pod asks not to be evicted.
	OptedOut
	// LocalFiles means that the Pod has an ephemeral volume, or belongs to a StatefulSet and has an emptyDir on disk.
	LocalFiles
)

// Judge decides what the drain and the deletion of a host take from its Pods. Unlike [LosesNothing], it assumes that
// another Node can run each replacement.
type Judge struct {
	// Budgets may include those of other namespaces.
	Budgets []policyv1.PodDisruptionBudget
	Volumes Volumes
	// Now is compared with the start times of the Pods.
	Now time.Time
}

// EffectOn returns the worst effect on a Pod that a drain does not skip.
func (j Judge) EffectOn(pod *corev1.Pod) Effect {
	loss := j.LossOf(pod)
	switch {
	case loss == DataOnHost:
		return LosesData
	case !HasEnded(pod) && isBlocked(pod, j.Budgets):
		return Blocked
	case loss != NoLoss:
		return LosesWork
	default:
		return Harmless
	}
}

// LossOf returns the cause of a Pod's worst loss. It ignores the budgets.
func (j Judge) LossOf(pod *corev1.Pod) LossCause {
	switch {
	case j.Volumes.HaveDataOnHost(pod): // The replacement of a terminating Pod needs that data too.
		return DataOnHost
	case HasEnded(pod):
		return NoLoss
	case !isReplaced(pod):
		return NotReplaced
	case optsOut(pod, j.Now):
		return OptedOut
	case losesFiles(pod):
		return LocalFiles
	default:
		return NoLoss
	}
}

func optsOut(pod *corev1.Pod, now time.Time) bool {
	return isNotSafeToEvict(pod) || mustNotBeDisrupted(pod, now) || metav1.HasLabel(pod.ObjectMeta, clusterv1.PodDrainLabel)
}

// mustNotBeDisrupted reads Karpenter's annotation. It is "true", or a duration that counts from the start of the Pod.
// Karpenter ignores other values.
func mustNotBeDisrupted(pod *corev1.Pod, now time.Time) bool {
	value := pod.Annotations[doNotDisruptAnnotation]
	if value == "true" {
		return true
	}

	protection, err := time.ParseDuration(value)
	if err != nil || protection <= 0 {
		return false
	}
	return pod.Status.StartTime == nil || now.Before(pod.Status.StartTime.Add(protection))
}

// Tally counts the Pods of a Node by their effect, except for the harmless ones. It is stored.
type Tally struct {
	LosesData int32 `json:"losesData,omitempty"`
	Blocked   int32 `json:"blocked,omitempty"`
	LosesWork int32 `json:"losesWork,omitempty"`
}

// Tally judges the Pods of one Node. A Pod that the drain skips is meant to stop with its host, so only its data counts.
func (j Judge) Tally(drained, skipped []*corev1.Pod) (t Tally) {
	for _, pod := range drained {
		switch j.EffectOn(pod) {
		case LosesData:
			t.LosesData++
		case Blocked:
			t.Blocked++
		case LosesWork:
			t.LosesWork++
		case Harmless:
		}
	}

	for _, pod := range skipped {
		if j.Volumes.HaveDataOnHost(pod) {
			t.LosesData++
		}
	}
	return t
}

// Worst returns the worst effect that has a Pod.
func (t Tally) Worst() Effect {
	switch {
	case t.LosesData > 0:
		return LosesData
	case t.Blocked > 0:
		return Blocked
	case t.LosesWork > 0:
		return LosesWork
	default:
		return Harmless
	}
}

// Compare puts the Node with the smaller loss first. A milder effect only breaks a tie.
func (t Tally) Compare(other Tally) int {
	return cmp.Or(
		cmp.Compare(t.LosesData, other.LosesData),
		cmp.Compare(t.Blocked, other.Blocked),
		cmp.Compare(t.LosesWork, other.LosesWork),
	)
}
