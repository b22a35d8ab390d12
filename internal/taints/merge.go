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

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Merge combines two lists of taints, such as an object's own and those that it inherits from its Cluster or pool.
// If both have the same key and effect with different values, the value in own is used and a conflict is returned.
func Merge(own, inherited []v1alpha1.NodeTaint) (all []v1alpha1.NodeTaint, clashes []Conflict) {
	all = slices.Clone(own)
	for _, taint := range inherited {
		i := Index(own, taint)
		switch {
		case i < 0:
			all = append(all, taint)
		case own[i].Value != taint.Value:
			clashes = append(clashes, Conflict{
				Key:      taint.Key,
				Effect:   taint.Effect,
				Declared: taint.Value,
				Present:  own[i].Value,
				Reason:   DeclaredTwice,
			})
		}
	}
	return all, clashes
}

// Index returns the position of the taint with the same key and effect, or -1.
func Index(list []v1alpha1.NodeTaint, taint v1alpha1.NodeTaint) int {
	return slices.IndexFunc(list, func(t v1alpha1.NodeTaint) bool { return identityOf(t) == identityOf(taint) })
}
