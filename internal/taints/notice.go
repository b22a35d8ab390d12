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
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// IsNotice reports whether a key belongs to shutdownNotice.
func IsNotice(key string) bool { return strings.HasPrefix(key, v1alpha1.NoticeTaintPrefix) }

// Notify returns a function for [Write] that gives a Node exactly the given taints of shutdownNotice.
func Notify(keys []string) func(*corev1.Node) {
	return func(node *corev1.Node) {
		node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, func(t corev1.Taint) bool {
			isNoticeTaint := IsNotice(t.Key) && t.Effect == corev1.TaintEffectNoSchedule
			return isNoticeTaint && !slices.Contains(keys, t.Key)
		})

		for _, key := range keys {
			if !slices.ContainsFunc(node.Spec.Taints, isNoScheduleWithKey(key)) {
				node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule})
			}
		}
	}
}

// Include adds a change of the provider's own reserved taints to the plan. They have no entry in the applied-taints
// annotation.
func (p *Plan) Include(change func(*corev1.Node)) {
	node := &corev1.Node{Spec: corev1.NodeSpec{Taints: slices.Clone(p.Taints)}}
	change(node)
	p.Added = append(p.Added, missingFrom(p.Taints, node.Spec.Taints)...)
	p.Removed = append(p.Removed, missingFrom(node.Spec.Taints, p.Taints)...)
	p.Taints = node.Spec.Taints
}

// missingFrom returns the wanted taints whose key and effect are not in list.
func missingFrom(list, wanted []corev1.Taint) (missing []v1alpha1.NodeTaint) {
	for _, t := range wanted {
		if !slices.ContainsFunc(list, func(other corev1.Taint) bool { return t.MatchTaint(&other) }) {
			missing = append(missing, toNodeTaint(t))
		}
	}
	return missing
}
