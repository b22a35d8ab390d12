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

package override

import (
	"fmt"
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// This file has the rules for a command that selects both a SharedSchedule and objects that follow it.

// sharedSchedulesFirst returns the objects in the order of their writes. If an object lost its own override first, it
// would briefly follow the old override of its SharedSchedule, which can create or delete a Machine.
func sharedSchedulesFirst(refs []selection.Ref) []selection.Ref {
	var shared, others []selection.Ref
	for _, ref := range refs {
		if ref.Kind == kinds.SharedSchedule {
			shared = append(shared, ref)
		} else {
			others = append(others, ref)
		}
	}
	return append(shared, others...)
}

// decideAfterShared chooses the change of an object. If the change of its SharedSchedule has failed, the object keeps its
// own override, for the reason that [sharedSchedulesFirst] gives.
func (r *overrideRun) decideAfterShared(target overrideTarget) (overrideChange, error) {
	ref := inputs.ScheduleOf(target.Object).Ref
	if ref == nil {
		return r.decide(target, r.now)
	}

	hasSucceeded, isSelected := r.shared[schedule.ReferenceKey(*ref, target.Ref.Namespace)]
	target.followsChangedShared = hasSucceeded
	change, err := r.decide(target, r.now)
	removesOverride := err == nil && change.override == nil && target.hasOwnOverride(r.now)
	if removesOverride && isSelected && !hasSucceeded {
		return overrideChange{}, fmt.Errorf("its override was kept, because the change of SharedSchedule %s has failed: fix that error, and repeat the command", ref.Name)
	}
	return change, err
}

// hadStateBefore reports whether the object's present state precedes the command. Otherwise, the command itself has
// caused that state through the SharedSchedule.
func (t overrideTarget) hadStateBefore(now time.Time) bool {
	return !t.followsChangedShared || t.hasOwnOverride(now)
}

// dropChangedMembers removes the members that the command has also changed by name, because those report their own result.
func (t *overrideTarget) dropChangedMembers(pending live.Pending) {
	before := len(t.members)
	t.members = slices.DeleteFunc(t.members, func(member overrideTarget) bool {
		_, isChanged := pending.Overrides[inputs.OverrideKey(member.Object)]
		return isChanged
	})
	t.hasChangedMembers = len(t.members) < before
}
