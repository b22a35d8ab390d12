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

package guard

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/intstr"
)

// Share is a number of Nodes, or a percentage of them. That is rounded up: a fifth of three
// Nodes is one.
type Share struct{ intstr.IntOrString }

// DefaultMaxClosed is how many Nodes may be closed when agents stop, where nobody says so.
var DefaultMaxClosed = Share{intstr.FromString("20%")}

// MarshalText and UnmarshalText let a flag have it.
func (s Share) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads a number or a percentage.
func (s *Share) UnmarshalText(text []byte) error {
	parsed := Share{intstr.Parse(string(text))}
	if n, err := intstr.GetScaledValueFromIntOrPercent(&parsed.IntOrString, 100, true); err != nil || n < 0 {
		return fmt.Errorf("write a number of Nodes, such as 2, or a percentage, such as 20%%")
	}
	*s = parsed
	return nil
}

// of is the share of that many Nodes.
func (s Share) scaledTo(nodes int) int {
	n, _ := intstr.GetScaledValueFromIntOrPercent(&s.IntOrString, nodes, true) // What cannot be read is no Share.
	return n
}

// brake says why no more Nodes may be closed for want of an agent; empty: one may.
func (in decisionInput) limitMessage() string {
	if in.counts.gatedNodes < in.maxClosed.scaledTo(in.counts.nodes) {
		return ""
	}
	return fmt.Sprintf("%d of %d Nodes are closed, and maxClosed is %s", in.counts.gatedNodes, in.counts.nodes, in.maxClosed.String())
}
