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

package pool

import (
	"fmt"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// DescribeEmptyWake returns the cause and the remedy if a hibernating pool is awake without replicas, and otherwise "".
// That is no fault, because a user can scale a pool to 0 by day. But no window, start or Booking then gives it a Node.
func DescribeEmptyWake(p Pool, d sizing.Decision) string {
	if !d.IsAwake || !d.Target.Hibernates || d.Limit() > 0 {
		return ""
	}
	return fmt.Sprintf("%s has no Machines, because it wakes to its own size, which is 0. To give it a size, run `kubectl scale %s %s -n %s --replicas=1`",
		p, strings.ToLower(p.Kind()), p.GetName(), p.GetNamespace())
}
