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

package taints

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// closingTaint keeps new Pods off a Node while its Machine waits for the Node to become idle
// (shutdownWhenIdle). It is removed if the shutdown is cancelled.
var closingTaint = corev1.Taint{Key: v1alpha1.ClosingTaint, Effect: corev1.TaintEffectNoSchedule}

// Close returns a function for [Write] that taints a Node to keep new Pods off it during shutdown. The
// taint's timeAdded is set to now.
func Close(now time.Time) func(*corev1.Node) {
	return func(node *corev1.Node) {
		taint := closingTaint
		taint.TimeAdded = &metav1.Time{Time: now}
		node.Spec.Taints = append(node.Spec.Taints, taint)
	}
}

// Closed reports whether a Node has the taint that keeps new Pods off it during shutdown, and when the taint
// was added. The time is zero if the taint has no timeAdded.
func Closed(node *corev1.Node) (since time.Time, closed bool) {
	i := slices.IndexFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.MatchTaint(&closingTaint) })
	if i < 0 || node.Spec.Taints[i].TimeAdded == nil {
		return time.Time{}, i >= 0
	}
	return node.Spec.Taints[i].TimeAdded.Time, true
}
