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

package ownership

import (
	"fmt"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// DescribeManualScaling names the field managers that set the replicas of a pool outside its scheduled size. It returns ""
// if the pool has that size, or if managedFields has no such entry, as after `kubectl scale --replicas=0`.
func DescribeManualScaling(p pool.Pool) string {
	state := p.State()
	deviates := state.Replicas < state.Applied.Size.Min || state.Replicas > state.Applied.Size.Max
	if state.Applied.Mode != sizing.Sized || !deviates {
		return ""
	}

	others := Of(p).OfReplicas().where(func(o Owner) bool {
		if state.TakenOver { // A tool stays an owner although the policy replaces its value.
			return o.Subresource == "scale"
		}
		return o.Manager != FieldManager && o.Manager != TakeOverManager
	})
	isShrinking := state.GracePeriod != nil && state.Replicas == state.GracePeriod.Replicas
	if len(others) == 0 || isShrinking {
		return ""
	}
	return fmt.Sprintf("According to managedFields, %s set the replicas to %d", others, state.Replicas)
}
