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

package decide

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Hold explains why the pending taint stays even if the Node gets all declared taints. The zero value lets the plan
// remove that taint.
type Hold struct {
	// Cause ends the message of NodeHeld.
	Cause string
	// NeedsPolling is true if a reason for the hold can end without a watch event.
	NeedsPolling bool
}

// ShuttingDown is the cause of a hold that lasts until the closing taint replaces the pending taint.
const ShuttingDown = "The Machine is shutting down, and its Node accepts no new Pods"

// whyHeld lists every reason to keep the pending taint on a Node. A reason keeps the taint, explains it in NodeHeld and
// chooses the requeue, so a new reason needs only a new entry here. If several apply, users see the first.
func whyHeld(in Input, s Snapshot) (h Hold) {
	if !taints.IsHeld(s.Node) {
		return h
	}

	if len(in.Invalid) > 0 {
		h.addWatched("It also stays because the declared taints are invalid")
	}

	_, isClosed := taints.Closed(s.Node, v1alpha1.ClosingTaint)
	if in.Closing && !isClosed {
		h.addWatched(ShuttingDown)
	}

	if in.HoldBecause != "" {
		h.addWatched("It also stays because " + in.HoldBecause)
	}

	if s.GatesProblem != "" {
		h.addPolled("It also stays because " + s.GatesProblem)
	}

	if taints.AwaitsClusterAPI(s.Node) && len(in.Machine.Spec.Taints) > 0 {
		h.addWatched("It also stays until Cluster API has applied the Machine's spec.taints. Check the status of the Machine, and that Cluster API is running")
	}

	if len(s.PendingGates) > 0 { // A gate that turns out to be satisfied does not write the Node.
		h.addPolled(fmt.Sprintf("It also stays until NodeGate %s has tainted the Node or is satisfied. Check the status of the NodeGate", strings.Join(s.PendingGates, ", ")))
	}
	return h
}

// addWatched adds a reason whose end causes a reconcile. nodeChanged in package workload and MachineChanged in package
// index list the changes of a Node and of a Machine that cause one.
func (h *Hold) addWatched(cause string) { h.Cause = cmp.Or(h.Cause, cause) }

// addPolled adds a reason whose end causes no reconcile.
func (h *Hold) addPolled(cause string) {
	h.addWatched(cause)
	h.NeedsPolling = true
}
