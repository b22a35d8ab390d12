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

package schedules

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// Evaluator evaluates the ScheduledPools of several pools at one time, each of them once.
type Evaluator struct {
	Reader client.Reader
	Now    time.Time

	known  map[client.ObjectKey]sizing.Source
	scopes scopeLists
	// booked holds the Bookings of each Cluster.
	booked map[client.ObjectKey]clusterBookings
}

// Add evaluates objects that the caller has read and compiled.
func (e *Evaluator) Add(objects inputs.PoolObjects, plan *schedule.Plan, errs field.ErrorList) sizing.Source {
	if e.known == nil {
		e.known = map[client.ObjectKey]sizing.Source{}
	}
	s := sizing.SourceOf(objects, plan, errs, e.Now)
	e.known[client.ObjectKeyFromObject(objects.ScheduledPool)] = s
	return s
}

// Sources evaluates the ScheduledPools that match a pool and are not being deleted, with the Bookings of its Cluster.
func (e *Evaluator) Sources(ctx context.Context, p pool.Pool) ([]sizing.Source, error) {
	sources, err := e.evaluateSelecting(ctx, p)
	if p.IsControlPlane() {
		return sizing.RestoreControlPlane(p.State(), sources), err
	}
	return sources, err
}

// evaluateSelecting returns a source for each ScheduledPool that selects the pool, with its lead time and Bookings.
// A source with a problem keeps the pool from shrinking. There is one if Bookings cannot be read, and one for a
// ScheduledPool with an invalid selector that may have matched before.
func (e *Evaluator) evaluateSelecting(ctx context.Context, p pool.Pool) (sources []sizing.Source, err error) {
	booked, err := e.readBookings(ctx, p.ClusterKey())
	if err != nil {
		return nil, err
	}
	if e.scopes == nil {
		e.scopes = scopeLists{}
	}

	matching, err := e.scopes.selecting(ctx, e.Reader, p)
	if err != nil {
		return nil, err
	}

	lastStarts := p.LastStarts() // With startEarly set to auto, the duration of these scale-ups gives the lead time.
	for _, sp := range matching {
		if !sp.DeletionTimestamp.IsZero() {
			continue
		}

		source, err := e.evaluateOnce(ctx, sp)
		if err != nil {
			return nil, err
		}

		source = source.WithLeadTime(sp, lastStarts, e.Now)
		source = source.WithBookings(booked.Accepted, e.Now)
		sources = append(sources, source)
	}

	isScheduled := len(sources) > 0 || p.WasScheduled()
	if booked.unreadable != "" && isScheduled {
		sources = append(sources, sizing.Source{Problem: booked.unreadable}) // A Booking may be the reason why the pool runs.
	}
	return sources, nil
}

// evaluateOnce reads and evaluates a ScheduledPool, unless the result is already known.
func (e *Evaluator) evaluateOnce(ctx context.Context, sp *v1alpha1.ScheduledPool) (sizing.Source, error) {
	source, found := e.known[client.ObjectKeyFromObject(sp)]
	if found {
		return source, nil
	}

	objects, err := inputs.ReadPool(ctx, e.Reader, sp)
	if err != nil {
		return sizing.Source{}, err
	}

	plan, errs := objects.Plan()
	return e.Add(objects, plan, errs), nil // Add also stores the result in e.known.
}

// Decide returns the decision for a pool, for callers that do not know the manager's feature gates. The ClusterClass
// variable named schedule counts if the manager has recorded it on the pool.
func (e *Evaluator) Decide(ctx context.Context, p pool.Pool) (sizing.Decision, error) {
	sources, err := e.Sources(ctx, p)
	in := p.Input(sources, e.Now)
	followsVariable := in.State.HasSchedule("") // The variable is the schedule without a name.
	if err != nil || !followsVariable {
		return sizing.Decide(in), err
	}

	cluster, err := inputs.ReadCluster(ctx, e.Reader, p.GetNamespace(), p.ClusterName())
	if cluster != nil {
		in.Sources = e.WithVariable(sources, cluster, p)
	}
	return sizing.Decide(in), err
}

// WithVariable adds the ClusterClass variable named schedule to the sources, if it is set for the pool. The
// variable applies only to the MachineDeployments of a topology. It gets the Bookings that [Evaluator.Sources] has
// read for the pool.
func (e *Evaluator) WithVariable(sources []sizing.Source, cluster *clusterv1.Cluster, p pool.Pool) []sizing.Source {
	s, found := e.evaluateVariable(cluster, p)
	if !found {
		return sources
	}
	if !p.IsControlPlane() {
		return append(sources, s)
	}

	// This MachineDeployment has a control plane or etcd label, as in Rancher. It is not scheduled, except to grow back
	// after an earlier scale-down.
	restoring := sizing.RestoreControlPlane(p.State(), []sizing.Source{s})
	if len(restoring) > 0 {
		return append(sources, restoring...)
	}
	// The variable has no status, so it stays a disabled schedule, which the pool's condition reports.
	return append(sources, sizing.Source{State: schedule.State{Wants: schedule.Keep, Reason: v1alpha1.DisabledReason}})
}

// DescribeIgnoredVariable returns the message for a manager that does not apply the variable. It is empty if the variable
// would not scale the pool anyway.
func (e *Evaluator) DescribeIgnoredVariable(cluster *clusterv1.Cluster, p pool.Pool) string {
	s, found := e.evaluateVariable(cluster, p)
	isEnabled := found && !s.IsDisabled()
	if !isEnabled || p.IsControlPlane() {
		return ""
	}
	return fmt.Sprintf("The manager ignores %[1]s, because the feature gate %[2]s is off: add %[2]s=true to its --feature-gates, or remove the variable",
		s, feature.ScheduledPools)
}

// evaluateVariable returns false if the variable is not set for the pool. An invalid one is a source with a problem.
func (e *Evaluator) evaluateVariable(cluster *clusterv1.Cluster, p pool.Pool) (sizing.Source, bool) {
	ref, _ := variables.PoolOf(p.Object)
	if ref.Kind != variables.MachineDeployment {
		return sizing.Source{}, false
	}

	spec, err := variables.ScheduleOf(cluster, ref)
	if err != nil {
		return sizing.Source{Problem: err.Error()}, true
	}
	if spec == nil {
		return sizing.Source{}, false
	}

	root := field.NewPath("variable " + variables.Schedule + " of " + ref.String())
	source := sizing.SourceOfVariable(spec, root, e.Now)
	return source.WithBookings(e.booked[p.ClusterKey()].Accepted, e.Now), true
}

// clusterBookings is the result of reading the Bookings of a Cluster.
type clusterBookings struct {
	bookings.Set
	// unreadable explains why Bookings may be missing from the set. It is usually empty.
	unreadable string
}

// Bookings returns the Bookings with which the schedules of a Cluster are evaluated.
func (e *Evaluator) Bookings(ctx context.Context, cluster client.ObjectKey) (bookings.Set, error) {
	booked, err := e.readBookings(ctx, cluster)
	return booked.Set, err
}

// readBookings reads the Bookings of each Cluster only once. If the manager cannot watch Bookings, for example without
// RBAC permissions, the result names that problem and the error is nil. A missing CRD means that there are no Bookings.
func (e *Evaluator) readBookings(ctx context.Context, cluster client.ObjectKey) (clusterBookings, error) {
	booked, found := e.booked[cluster]
	if found {
		return booked, nil
	}

	set, err := bookings.Read(ctx, e.Reader, cluster)
	unreadable, err := availability.Split(err)
	if err != nil {
		return clusterBookings{}, err
	}
	if e.booked == nil {
		e.booked = map[client.ObjectKey]clusterBookings{}
	}

	e.booked[cluster] = clusterBookings{Set: set, unreadable: unreadable}
	return e.booked[cluster], nil
}
