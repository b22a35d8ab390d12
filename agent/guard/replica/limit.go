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

package replica

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/intstr"
)

// MaxClosedFlag is the name of the guard's flag for the limit.
const MaxClosedFlag = "max-closed"

// Share is an absolute number of Nodes or a percentage. A percentage is rounded up, so 20% of
// 3 Nodes is 1.
type Share struct{ intstr.IntOrString }

// DefaultMaxClosed is the default for the maximum number of Nodes that the guard taints when their agents
// fail.
var DefaultMaxClosed = Share{intstr.FromString("100%")}

// MarshalText implements encoding.TextMarshaler, so that a Share can be used as a flag value.
func (s Share) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText parses a non-negative number or a percentage.
func (s *Share) UnmarshalText(text []byte) error {
	parsed := Share{intstr.Parse(string(text))}
	n, err := intstr.GetScaledValueFromIntOrPercent(&parsed.IntOrString, 100, true)
	if err != nil || n < 0 {
		return fmt.Errorf("must be a number of Nodes, such as 2, or a percentage, such as 20%%")
	}
	*s = parsed
	return nil
}
