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
	// Cause keeps the pending taint unless it is empty. NodeHeld shows it, unless the Node has a more urgent problem.
	Cause string
	// NeedsPolling is true if a reason for the hold may end without a watch event.
	NeedsPolling bool
}

// ShuttingDown is the cause that NodeHeld shows while the Node must accept no new Pods.
const ShuttingDown = "The Machine is shutting down, and its Node accepts no new Pods"

// whyHeld lists the reasons to keep the pending taint on a Node that could otherwise be released. If several apply, users
// see the first. A new reason needs only a call of [Hold.add] here.
func whyHeld(in Input, s Snapshot) (h Hold) {
	if !taints.IsHeld(s.Node) {
		return h
	}

	if len(in.Invalid) > 0 { // NodeHeld shows the validation errors instead of this text.
		h.addWatched("It stays because the declared taints are invalid")
	}

	_, isClosed := taints.Closed(s.Node, v1alpha1.ClosingTaint)
	if in.WaitsForIdle() && !isClosed { // The closing taint must replace the pending taint without a gap.
		h.addWatched(ShuttingDown)
	}

	if in.HoldBecause != "" {
		h.addWatched("It stays because " + in.HoldBecause)
	}

	if s.GatesProblem != "" {
		h.add("It stays because " + s.GatesProblem)
	}

	if taints.AwaitsClusterAPI(s.Node) && len(in.Machine.Spec.Taints) > 0 {
		h.addWatched("It stays until Cluster API has applied the Machine's spec.taints. Check the status of the Machine, and that Cluster API is running")
	}

	if len(s.PendingGates) > 0 { // A gate that turns out to be satisfied does not write the Node.
		h.add(fmt.Sprintf("It stays until NodeGate %s has tainted the Node or is satisfied. Check the status of the NodeGate", strings.Join(s.PendingGates, ", ")))
	}
	return h
}

// add adds a reason. It keeps the taint, explains it in NodeHeld, and has the Node checked every second, so the hold ends
// promptly whatever the reason depends on.
func (h *Hold) add(cause string) {
	h.addWatched(cause)
	h.NeedsPolling = true
}

// addWatched is like add, but without polling. Use it only if an existing watch already reports the end of the reason.
// The watch of Nodes ignores most changes, such as those of labels: see TaintsChanged in internal/workload/nodes.go.
func (h *Hold) addWatched(cause string) { h.Cause = cmp.Or(h.Cause, cause) }
