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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// StartupKeyAdvice explains where to declare a taint for which [IsStartupKey] is true.
const StartupKeyAdvice = "A key that ends in not-ready belongs in the bootstrap configuration or in a NodeGate, " +
	"because a taint in nodeTaints would return after an agent removes it"

// StartupKeySuffix is the end of the taint key of every gate.
const StartupKeySuffix = "not-ready"

// IsStartupKey reports whether a key is named like a taint that should stay only until an agent is ready.
func IsStartupKey(key string) bool { return strings.HasSuffix(key, StartupKeySuffix) }

// WithoutStartupKeys returns the declared taints that the manager keeps on a Node. The API accepts the others, so that a
// backup restores.
func WithoutStartupKeys(declared []v1alpha1.NodeTaint) []v1alpha1.NodeTaint {
	return slices.DeleteFunc(slices.Clone(declared), func(t v1alpha1.NodeTaint) bool { return IsStartupKey(t.Key) })
}

// DescribeStartupKey returns the problem and the remedy for the first declared taint that has a startup key, or "".
func DescribeStartupKey(declared []v1alpha1.NodeTaint) string {
	for _, t := range declared {
		if IsStartupKey(t.Key) {
			return "The taint " + t.Key + " in nodeTaints is not applied. " + StartupKeyAdvice
		}
	}
	return ""
}
