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
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// Source is one schedule of a pool, evaluated at one time. It is a ScheduledPool or the ClusterClass variable.
type Source struct {
	// Name is the name of the ScheduledPool. It is empty for the variable.
	Name  string
	State schedule.State
	// Problem explains why the schedule cannot be evaluated. It is empty for a valid or disabled schedule.
	Problem string
	Paused  bool
	// Inside is nil if the pool hibernates.
	Inside  *Size
	Outside Size

	GracePeriod      time.Duration
	ShutdownWhenIdle bool
	// DrainTimeout is nil if the schedule does not specify it. Zero means that a drain never times out.
	DrainTimeout *time.Duration
}

// String names the schedule for messages.
func (s Source) String() string {
	if s.Name == "" {
		return "the " + variables.Schedule + " variable"
	}
	return "ScheduledPool " + s.Name
}

// IsDisabled reports whether the schedule is disabled and therefore does not specify a size.
func (s Source) IsDisabled() bool { return s.State.Reason == v1alpha1.DisabledReason }

// size returns the size that the schedule specifies now. It must not be called while a hibernating pool is
// awake.
func (s Source) size() Size {
	if s.State.Wants == schedule.On {
		return *s.Inside
	}
	return s.Outside
}

// ReadSources evaluates the ScheduledPools that match a pool and are not being deleted.
func ReadSources(ctx context.Context, c client.Reader, p Pool, now time.Time) ([]Source, error) {
	matching, err := Schedules(ctx, c, p)
	if err != nil {
		return nil, err
	}
	var sources []Source
	for _, sp := range matching {
		if !sp.DeletionTimestamp.IsZero() {
			continue
		}
		objects, err := inputs.ReadPool(ctx, c, sp)
		if err != nil {
			return nil, err
		}
		sources = append(sources, sourceOf(objects, now))
	}
	return sources, nil
}

func sourceOf(objects inputs.PoolObjects, now time.Time) Source {
	sp := objects.ScheduledPool
	plan, errs := objects.Plan()
	s := Source{
		Name: sp.Name, State: plan.At(now), Paused: annotations.HasPaused(sp), Outside: SizeOf(sp.Spec.Outside),
		GracePeriod: objects.GracePeriod(), ShutdownWhenIdle: sp.Spec.ShutdownWhenIdle,
	}
	if sp.Spec.Inside != nil {
		s.Inside = ptr.To(SizeOf(*sp.Spec.Inside))
	}
	if sp.Spec.NodeDrainTimeout != "" {
		s.DrainTimeout = ptr.To(objects.DrainTimeout())
	}
	switch {
	case s.IsDisabled():
	case len(errs) > 0:
		s.Problem = fmt.Sprintf("%s: %v", s, errs.ToAggregate())
	case s.State.Wants == schedule.Keep:
		s.Problem = fmt.Sprintf("%s: %s", s, s.State.Message)
	}
	return s
}

// WithVariable adds the ClusterClass variable named schedule to the sources, if it is set for the pool. The
// variable applies only to the MachineDeployments of a topology.
func WithVariable(sources []Source, cluster *clusterv1.Cluster, p Pool, now time.Time) []Source {
	ref, _ := variables.PoolOf(p.Object)
	if ref.Kind != variables.MachineDeployment {
		return sources
	}
	spec, err := variables.ScheduleOf(cluster, ref)
	if err != nil {
		return append(sources, Source{Problem: err.Error()})
	}
	if spec == nil {
		return sources
	}
	root := field.NewPath("variable " + variables.Schedule + " of " + ref.String())
	plan, errs := schedule.NewPlan(schedule.Inputs{Own: spec.Schedule}, root)
	s := Source{State: plan.At(now)}
	switch errs = slices.Concat(errs, spec.Validate(root)); {
	case s.IsDisabled():
	case len(errs) > 0:
		s.Problem = errs.ToAggregate().Error()
	default:
		s.Inside, s.Outside = ptr.To(Exactly(*spec.Replicas.Inside)), Exactly(*spec.Replicas.Outside)
	}
	return append(sources, s)
}
