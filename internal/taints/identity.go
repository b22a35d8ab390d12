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
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// identity identifies a taint on a Node. The API server rejects a Node that has two taints with the same key and
// effect.
type identity struct {
	key    string
	effect v1alpha1.TaintEffect
}

func identityOf(t v1alpha1.NodeTaint) identity {
	return identity{key: t.Key, effect: t.Effect}
}

// toNodeTaint converts a Kubernetes taint to this provider's API type, which has no timeAdded.
func toNodeTaint(t corev1.Taint) v1alpha1.NodeTaint {
	return v1alpha1.NodeTaint{Key: t.Key, Value: t.Value, Effect: v1alpha1.TaintEffect(t.Effect)}
}

func compareIdentity(a, b v1alpha1.NodeTaint) int {
	return cmp.Or(cmp.Compare(a.Key, b.Key), cmp.Compare(a.Effect, b.Effect))
}

// Format returns a taint in kubectl's notation: key=value:Effect, or key:Effect if the value is empty.
func Format(t v1alpha1.NodeTaint) string {
	if t.Value == "" {
		return t.Key + ":" + string(t.Effect)
	}
	return t.Key + "=" + t.Value + ":" + string(t.Effect)
}

// Join formats each taint with [Format], and puts a separator between them.
func Join(list []v1alpha1.NodeTaint, separator string) string {
	formatted := make([]string, len(list))
	for i, taint := range list {
		formatted[i] = Format(taint)
	}
	return strings.Join(formatted, separator)
}

// SortAsDeclared sorts list in place into the order of declared. Taints that are not declared come last.
func SortAsDeclared(list, declared []v1alpha1.NodeTaint) {
	position := func(taint v1alpha1.NodeTaint) int {
		if i := Index(declared, taint); i >= 0 {
			return i
		}
		return len(declared)
	}
	slices.SortStableFunc(list, func(a, b v1alpha1.NodeTaint) int { return cmp.Compare(position(a), position(b)) })
}
