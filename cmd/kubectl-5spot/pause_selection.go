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

package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// pausable is a ScheduledMachine, a ScheduledPool, or a pool for which [hasOwnPause] is true.
type pausable struct {
	object client.Object
	ref    objectRef
}

// hasOwnPause reports whether pause and unpause act on a pool itself. The ClusterClass variable has no other object that
// could be paused. A paused pool stays selectable if its schedules change.
func hasOwnPause(p pool.Pool, schedules []*v1alpha1.ScheduledPool) bool {
	hasOnlyVariable := len(schedules) == 0 && p.WasScheduled() && !p.IsControlPlane()
	isStaying := p.GetDeletionTimestamp().IsZero() // A pause would block the deletion.
	return hasOnlyVariable && isStaying || pause.Of(p) != nil
}

// readPausable reads the selected objects. After an error, the result holds those that could be read.
func (p plugin) readPausable(cmd *cobra.Command, s selection) ([]pausable, error) {
	s.pauses = true
	if s.selector != nil && len(s.kinds) == 0 {
		s.kinds = []schema.GroupVersionKind{scheduledMachineKind, scheduledPoolKind, machineDeploymentKind}
		s.keepsPools = true
	}
	c := pausableCollector{seen: sets.New[objectRef]()}
	err := p.forEachSelected(cmd, &s, func(management live.Reader, ref objectRef) error {
		if c.snapshot == nil {
			c.snapshot = new(management.Snapshot(s.allNamespaces))
		}
		return c.add(cmd.Context(), ref)
	})
	return c.found, err
}

type pausableCollector struct {
	snapshot *live.Reader
	seen     sets.Set[objectRef]
	found    []pausable
}

// add reads an object, and adds it if it can be paused. If ref has no kind, it reads a ScheduledMachine.
func (c *pausableCollector) add(ctx context.Context, ref objectRef) error {
	if ref.kind.Empty() {
		ref.kind = scheduledMachineKind
	}
	o, err := c.snapshot.Get(ctx, ref.kind, ref.key())
	if err != nil || c.seen.Has(ref) {
		return err
	}
	c.seen.Insert(ref)
	switch ref.kind {
	case sharedScheduleKind:
		return c.addUsers(ctx, ref)
	case machineDeploymentKind, machinePoolKind:
		schedules, err := c.snapshot.SchedulesOf(ctx, pool.Of(o))
		if err != nil || !hasOwnPause(pool.Of(o), schedules) {
			return err
		}
	}
	c.found = append(c.found, pausable{object: o, ref: ref})
	return nil
}

// addUsers adds the objects that follow a SharedSchedule, whose own pause would not affect them.
func (c *pausableCollector) addUsers(ctx context.Context, shared objectRef) error {
	members, _, incomplete := findUsers(ctx, *c.snapshot, shared.key())
	var errs []error
	if incomplete != nil {
		errs = append(errs, fmt.Errorf("some users of SharedSchedule %s may be left out: %w", shared.name, incomplete))
	}
	for _, member := range members {
		errs = append(errs, c.add(ctx, member))
	}
	return errors.Join(errs...)
}
