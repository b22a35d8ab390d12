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

// Package scheduled reads the objects that have a schedule, with their overrides and their users.
package scheduled

import (
	"cmp"
	"context"

	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Target is a ScheduledMachine, ScheduledPool or SharedSchedule with the objects that determine its state.
type Target struct {
	client.Object
	Ref selection.Ref
	// Override is the object's own ScheduleOverride, and sharedOverride is the one that it inherits from a
	// SharedSchedule. Each may be nil.
	Override, sharedOverride *v1alpha1.ScheduleOverride
	Paused                   bool
	// Shutdown and Notices are the shutdown settings in the spec. A SharedSchedule has none.
	Shutdown shutdown.Policy
	Notices  []string
	// Compile returns the object's schedule as if it had the given overrides.
	Compile func(own, shared *v1alpha1.ScheduleOverride) *schedule.Plan
}

// PlanWith returns the object's schedule as if it had the given override, which may be nil.
func (t Target) PlanWith(own *v1alpha1.ScheduleOverride) *schedule.Plan {
	return t.Compile(own, t.sharedOverride)
}

// MachineTarget returns the target for a ScheduledMachine.
func MachineTarget(objects inputs.Objects) Target {
	sm := objects.ScheduledMachine
	return Target{
		Object: sm, Ref: selection.RefTo(kinds.ScheduledMachine, sm), Override: objects.Override, sharedOverride: objects.SharedOverride,
		Paused:   objects.Cluster != nil && annotations.IsPaused(objects.Cluster, sm),
		Shutdown: shutdown.ForMachine(sm.Spec), Notices: sm.Spec.ShutdownNotice,
		Compile: func(own, shared *v1alpha1.ScheduleOverride) *schedule.Plan {
			objects.Override = own
			objects.SharedOverride = shared
			plan, _ := objects.Plan()
			return plan
		},
	}
}

// PoolTarget returns the target for a ScheduledPool.
func PoolTarget(objects inputs.PoolObjects) Target {
	pool := objects.ScheduledPool
	return Target{
		Object: pool, Ref: selection.RefTo(kinds.ScheduledPool, pool), Override: objects.Override, sharedOverride: objects.SharedOverride,
		Paused:   annotations.HasPaused(pool) || conditions.IsTrue(pool, v1alpha1.PausedCondition),
		Shutdown: shutdown.ForPool(pool.Spec), Notices: pool.Spec.ShutdownNotice,
		Compile: func(own, shared *v1alpha1.ScheduleOverride) *schedule.Plan {
			objects.Override = own
			objects.SharedOverride = shared
			plan, _ := objects.Plan()
			return plan
		},
	}
}

// SharedTarget returns the target for a SharedSchedule.
func SharedTarget(objects inputs.SharedObjects) Target {
	return Target{
		Object: objects.SharedSchedule, Ref: selection.RefTo(kinds.SharedSchedule, objects.SharedSchedule), Override: objects.Override,
		Compile: func(own, _ *v1alpha1.ScheduleOverride) *schedule.Plan {
			objects.Override = own
			plan, _ := objects.Plan()
			return plan
		},
	}
}

// ReadTarget reads an object that has a schedule. If ref has no kind, it reads a ScheduledMachine.
func ReadTarget(ctx context.Context, management live.Reader, ref selection.Ref) (Target, error) {
	switch ref.Kind {
	case kinds.SharedSchedule:
		objects, err := management.SharedInputs(ctx, ref.Key(), schedule.Shared{})
		if err != nil {
			return Target{}, err
		}
		return SharedTarget(objects), nil
	case kinds.ScheduledPool:
		pool, err := management.Get(ctx, ref.Kind, ref.Key())
		if err != nil {
			return Target{}, err
		}
		objects, err := management.PoolInputs(ctx, pool.(*v1alpha1.ScheduledPool), schedule.Shared{})
		return PoolTarget(objects), err
	}

	objects, err := management.Inputs(ctx, ref.Key())
	if err != nil || objects.ScheduledMachine == nil {
		return Target{}, cmp.Or(err, live.NotFound(kinds.ScheduledMachine.Kind, ref.Key()))
	}
	return MachineTarget(objects), nil
}

// HasRunningMachine reports whether the status shows a Machine that is not being deleted.
func HasRunningMachine(sm *v1alpha1.ScheduledMachine) bool {
	return sm.Status.MachineRef != nil && conditions.GetReason(sm, v1alpha1.MachineReadyCondition) != v1alpha1.MachineDeletingReason
}
