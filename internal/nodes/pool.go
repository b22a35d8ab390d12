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

package nodes

import (
	"slices"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// AddPoolTaints adds the declared taints of a pool. The values that the declaration already has take precedence.
func (d *Declaration) AddPoolTaints(t declared.Taints) {
	d.Taints, _ = taints.Merge(d.Taints, t.List)
	d.Invalid = append(d.Invalid, t.Invalid...)
	// These taints stay on a Node that has them, but are not added. t.Ignored holds the taints of the Cluster's
	// nodeTaints variable if the manager is configured to ignore that variable.
	d.Retained = slices.Concat(t.Ignored, t.Unstored)

	// A ScheduledPool declares these taints, but has not stored them on the pool. Poll, because deleting that
	// ScheduledPool would cause no watch event for the pool.
	if len(t.Unstored) > 0 {
		d.RecheckAfter = sizing.DefaultSettlingTime
	}
	if t.Incomplete != "" { // It is the reason why t.List may lack taints, such as an unreadable pool.
		d.OnlyAdd = true
		d.AppliedMessage = "No taint is changed or removed while " + t.Incomplete
	}
}
