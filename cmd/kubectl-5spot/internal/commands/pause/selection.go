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

package pause

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// pausable is a ScheduledMachine, a ScheduledPool, or a pool for which [selection.HasOwnPause] is true.
type pausable struct {
	object client.Object
	ref    selection.Ref
	// change is the decision that the command has carried out.
	change pauseChange
}

// readPausable reads the selected objects. After an error, r.objects holds those that could be read.
func (r *pauseRun) readPausable(f cli.Factory, s selection.Selection) error {
	s.Pauses = true
	if s.Selector != nil && len(s.Kinds) == 0 {
		s.Kinds = []schema.GroupVersionKind{kinds.ScheduledMachine, kinds.ScheduledPool, kinds.MachineDeployment}
		s.KeepsPools = true
	}

	selected, err := selection.Resolve(f, r.cmd, &s)
	if err != nil {
		return err
	}

	c := pausableCollector{management: selected.Management, seen: sets.New[selection.Ref]()}
	err = selected.ForEach(r.cmd, &s, func(ref selection.Ref) error { return c.add(r.cmd.Context(), ref) })
	r.management = selected.Management
	r.namespace = selected.Namespace
	r.objects = c.found
	return err
}

type pausableCollector struct {
	management live.Reader
	seen       sets.Set[selection.Ref]
	found      []*pausable
}

// add reads an object, and adds it if it can be paused. If ref has no kind, it reads a ScheduledMachine.
func (c *pausableCollector) add(ctx context.Context, ref selection.Ref) error {
	ref.Kind = cmp.Or(ref.Kind, kinds.ScheduledMachine)
	o, err := c.management.Get(ctx, ref.Kind, ref.Key())
	if err != nil || c.seen.Has(ref) {
		return err
	}

	c.seen.Insert(ref)
	switch ref.Kind {
	case kinds.SharedSchedule:
		return c.addUsers(ctx, ref)
	case kinds.MachineDeployment, kinds.MachinePool:
		schedules, err := c.management.SchedulesOf(ctx, pool.Of(o))
		if err != nil || !selection.HasOwnPause(pool.Of(o), schedules) {
			return err
		}
	}

	c.found = append(c.found, &pausable{object: o, ref: ref})
	return nil
}

// addUsers adds the objects that follow a SharedSchedule, whose own pause would not affect them.
func (c *pausableCollector) addUsers(ctx context.Context, shared selection.Ref) error {
	members, _, incomplete := scheduled.FindUsers(ctx, c.management, shared.Key())
	var errs []error
	if incomplete != nil {
		errs = append(errs, fmt.Errorf("some users of SharedSchedule %s may be left out: %w", shared.Name, incomplete))
	}
	for _, member := range members {
		errs = append(errs, c.add(ctx, member))
	}
	return errors.Join(errs...)
}
