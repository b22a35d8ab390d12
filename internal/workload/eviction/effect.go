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
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
)

// Effect is what a drain does to a Pod. A higher value is worse. The values are stored, so they must not change.
type Effect int

const (
	// Harmless means that nothing is lost.
	Harmless Effect = iota
	// LosesWork applies to the Pod of a Job, a Pod without a controller, a Pod with local data, and a Pod that has opted out.
	LosesWork
	// Blocked means that a disruption budget allows no eviction of the Pod now.
	Blocked
)

// EffectOn judges a Pod that a drain does not skip. budgets may include those of other namespaces. Unlike [LosesNothing],
// it assumes that another Node can run the Pod's replacement.
func EffectOn(pod *corev1.Pod, budgets []policyv1.PodDisruptionBudget) Effect {
	switch {
	case HasEnded(pod):
		return Harmless
	case isBlocked(pod, budgets):
		return Blocked
	case LossOf(pod) != NoLoss:
		return LosesWork
	default:
		return Harmless
	}
}
