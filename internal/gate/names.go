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

package gate

import (
	"slices"
	"strings"
)

// Names is a set of names. It is a comma-separated string, so that [NodeState] stays comparable and small.
type Names string

// NewNames returns the set of the given names.
func NewNames(names ...string) Names {
	return Names(strings.Join(slices.Compact(slices.Sorted(slices.Values(names))), ","))
}

// isSubsetOf reports whether other contains every name of n. Callers compare the lasting taints of two Nodes, and a
// gate's requirements with those that a Node has met.
func (n Names) isSubsetOf(other Names) bool {
	if n == "" || n == other {
		return true
	}

	all := strings.Split(string(other), ",")
	for name := range strings.SplitSeq(string(n), ",") {
		if !slices.Contains(all, name) {
			return false
		}
	}
	return true
}
