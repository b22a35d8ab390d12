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

// A closing taint keeps new Pods off a Node while its Machine waits for the Node to become idle
// (shutdownWhenIdle). Its key is v1alpha1.ClosingTaint or v1alpha1.PoolClosingTaint.

// Close returns a function for [Write] that adds a closing taint to a Node that lacks it. The taint's timeAdded is set to now.
func Close(key string, now time.Time) func(*corev1.Node) {
	return func(node *corev1.Node) {
		_, closed := Closed(node, key)
		if closed {
			return
		}
		node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule, TimeAdded: &metav1.Time{Time: now}})
	}
}

// Reopen is a function for [Write] that removes each closing taint from a Node.
func Reopen(node *corev1.Node) {
	for _, key := range []string{v1alpha1.ClosingTaint, v1alpha1.PoolClosingTaint} {
		node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, isNoScheduleWithKey(key))
	}
}

// Closed reports whether a Node has the shutdownWhenIdle taint with the given key, and when the taint was added.
// The time is zero if the taint has no timeAdded.
func Closed(node *corev1.Node, key string) (since time.Time, closed bool) {
	i := slices.IndexFunc(node.Spec.Taints, isNoScheduleWithKey(key))
	if i < 0 {
		return time.Time{}, false
	}

	added := node.Spec.Taints[i].TimeAdded
	if added == nil {
		return time.Time{}, true
	}
	return added.Time, true
}

// CloseLeftBehind is a function for [Write] that adds v1alpha1.ClosingTaint to a Node without a Machine. The taint's value
// tells it from the taint of a shutdown, which is left as it is.
func CloseLeftBehind(node *corev1.Node) {
	if !slices.ContainsFunc(node.Spec.Taints, isNoScheduleWithKey(v1alpha1.ClosingTaint)) {
		node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{
			Key:    v1alpha1.ClosingTaint,
			Value:  v1alpha1.NodeWithoutMachineReason,
			Effect: corev1.TaintEffectNoSchedule,
		})
	}
}

// IsLeftBehind reports whether a Node has the taint of [CloseLeftBehind].
func IsLeftBehind(node *corev1.Node) bool {
	i := slices.IndexFunc(node.Spec.Taints, isNoScheduleWithKey(v1alpha1.ClosingTaint))
	return i >= 0 && node.Spec.Taints[i].Value == v1alpha1.NodeWithoutMachineReason
}

func isNoScheduleWithKey(key string) func(corev1.Taint) bool {
	return func(t corev1.Taint) bool { return t.Key == key && t.Effect == corev1.TaintEffectNoSchedule }
}
