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

// Package observe has the reads of a reconcile, from the cache or from the API server, and returns them as a snapshot.
// Its only other requests are the dry runs of the preflight check.
package observe

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Observer reads the objects of ScheduledMachines. It is safe for concurrent use.
type Observer struct {
	// Objects has the cached client and the API reader, and also reads bootstrap and infrastructure objects.
	Objects providers.Client
	// Expectations has the writes that the cache does not show yet.
	Expectations Expectations
	// Losses has the lost shutdowns that the status may not show yet.
	Losses Losses
	// Drainer reads the Nodes and Pods of workload clusters.
	Drainer *closing.Drainer
	// Explainer quotes the provider of a Machine that is stuck.
	Explainer *stuck.Explainer
	// WatchFilterValue is the value of the watch-filter label that a ScheduledMachine must have, or empty.
	WatchFilterValue string

	preflight     preflight.Checker
	confirmations memo.Requests
}

// Forget drops what is remembered about a ScheduledMachine that this controller no longer reconciles.
func (o *Observer) Forget(key client.ObjectKey) { o.preflight.Forget(key) }

// NotePause records that a ScheduledMachine is paused, so that its templates are read again afterwards.
func (o *Observer) NotePause(sm *v1alpha1.ScheduledMachine) { o.preflight.NotePause(sm) }

// Schedule reads the inputs of a schedule and the pool from the cache, and evaluates them. The snapshot has no Machine yet.
func (o *Observer) Schedule(ctx context.Context, sm *v1alpha1.ScheduledMachine, c clock.PassiveClock) (state.Snapshot, error) {
	in, err := inputs.Read(ctx, o.Objects.Client, sm)
	if err != nil {
		return state.Snapshot{}, err
	}
	s := state.Evaluate(in, c.Now())
	if sm.Spec.TemplatesFrom != nil {
		s = s.WithPool(templates.Read(ctx, o.Objects.Client, sm))
	}
	return s, nil
}

// Machine replaces the objects of a snapshot with only the Machine. It reads the cache unless from is [state.Live].
// A Machine of that name that the ScheduledMachine neither controls nor can adopt becomes the NameConflict instead.
func (o *Observer) Machine(ctx context.Context, s state.Snapshot, from state.Freshness) (state.Snapshot, error) {
	reader := client.Reader(o.Objects.Client)
	if from == state.Live {
		reader = o.Objects.APIReader
	}

	machine, err := object.Find[clusterv1.Machine](ctx, reader, client.ObjectKeyFromObject(s.ScheduledMachine))
	switch {
	case err != nil:
		return s, fmt.Errorf("reading Machine %s: %w", s.ScheduledMachine.Name, err)
	case machine == nil || state.OwnsMachine(s.ScheduledMachine, machine):
		s.Objects = state.Objects{Freshness: from, Machine: machine}
	default:
		s.Objects = state.Objects{Freshness: from, NameConflict: machine}
	}
	return s, nil
}

// All is like [Observer.Machine], and also reads the related objects that the next decision depends on.
func (o *Observer) All(ctx context.Context, s state.Snapshot, from state.Freshness) (state.Snapshot, error) {
	s, err := o.Machine(ctx, s, from)
	if err != nil {
		return s, err
	}
	if s.Machine != nil {
		return o.readForMachine(ctx, s), nil
	}

	isAbsentFromCache := from == state.Cached && s.NameConflict == nil
	if isAbsentFromCache && o.Expectations.isPending(s.ScheduledMachine.UID) { // The Machine has just been created.
		s.Freshness = state.Outdated
		return s, nil
	}
	return o.readWithoutMachine(ctx, s), nil
}

// readForMachine completes a snapshot that has a Machine. It reads only what the state of that Machine calls for,
// and returns errors in the snapshot.
func (o *Observer) readForMachine(ctx context.Context, s state.Snapshot) state.Snapshot {
	machine := s.Machine
	if !state.IsDeleting(machine) && o.Expectations.isPending(machine.UID) {
		machine.DeletionTimestamp = ptr.To(metav1.Now()) // The cache does not show this controller's deletion yet.
	}

	// spec.clusterName can change if its immutability is not enforced at admission. In that case, validate the
	// spec against the existing Machine, so that the status reports the mismatch. The Machine can also hold the
	// lead time of startEarly.
	isOfOtherCluster := machine.Spec.ClusterName != s.ScheduledMachine.Spec.ClusterName
	if isOfOtherCluster || metav1.HasAnnotation(machine.ObjectMeta, inputs.EarlyStartAnnotation) {
		s.Inputs.Machine = machine
		s.Schedule = state.Evaluate(s.Inputs, s.Now).Schedule
	}

	// An obstacle, such as a missing SSH key, keeps k0smotron from both provisioning and deleting a host.
	if state.NeverHadHost(machine) || state.IsDeleting(machine) {
		s.Host.Obstacle, s.Host.ObstacleErr = o.Objects.FindObstacle(ctx, machine)
	}
	if s.Want == schedule.On && !state.IsProvisioned(machine) {
		s = o.readChildren(ctx, s)
	}
	if awaitsHostFromTemplate(s) { // An edit of its template or pool replaces a Machine that has no host yet.
		s.Templates = o.findTemplateEdits(ctx, s)
	}

	// Find the version that a new Machine would get, if this one may have to be updated or replaced.
	isDue := s.Want == schedule.On && s.FromPool.Problem == nil
	if isDue && s.ReadErr == nil {
		switch {
		case state.LacksRequiredVersion(machine):
			s.Creation.Version, s.ReadErr = o.preflight.MachineVersion(ctx, o.subject(s))
		case state.NeverHadHost(machine):
			s.Creation.Version, _ = o.preflight.MachineVersion(ctx, o.subject(s).WithRecentReads()) // After an error, the Machine is kept.
		}
	}

	// An outdated Machine is spared if its provider is already booting a host that the Machine does not show yet.
	isWanted := s.Want == schedule.On && !state.IsDeleting(machine)
	mayBeReplaced := isWanted && s.ReadErr == nil
	if mayBeReplaced && decide.IsOutdatedAndUnprovisioned(s) {
		s.Host.IsBooting, s.ReadErr = o.isBooting(ctx, s)
	}

	// shutdownWhenIdle treats a host without a Node as idle.
	s.Node.IsMissing = s.SearchesForNode() && o.Drainer.Nodes.FindsNoNode(machine)
	s.Node.NeedsDrain = o.mustDrain(s)
	return s
}

// readWithoutMachine completes a snapshot that has no Machine: with the objects that exist without it, and, if one
// is due, with its version and what blocks its creation. It stops at the first error, which it stores in ReadErr.
func (o *Observer) readWithoutMachine(ctx context.Context, s state.Snapshot) state.Snapshot {
	isDue := s.Want == schedule.On && s.FromPool.Problem == nil
	if s.Want != schedule.Keep || s.Reason == v1alpha1.DisabledReason { // A disabled schedule still reports a restored host.
		s = o.readChildren(ctx, s)
	}
	if isDue && s.ReadErr == nil {
		// The previous Machine's Node, bootstrap Secret and Metal3DataClaim must be gone, or the next one could reuse them.
		s.Creation.Leftover, s.ReadErr = o.findLeftover(ctx, s)
	}
	if s.ReadErr == nil {
		s.Host.Restored, s.ReadErr = o.findRestoredHost(ctx, s)
	}
	if !isDue || s.ReadErr != nil {
		return s
	}

	s.Creation.Version, s.ReadErr = o.preflight.MachineVersion(ctx, o.subject(s))
	if s.ReadErr == nil && o.subject(s).HasSkewPolicyWait() { // With versionSkewPolicy Warn, a skew blocks nothing.
		s.Creation.VersionBlocker = o.preflight.VersionProblem(ctx, o.subject(s))
	}
	return s
}

// Confirm reads the ScheduledMachine, the inputs of its schedule and its objects again from the API server, so that a
// stale cache causes no drain or deletion. If the user now asks for something other than the cache shows, it returns
// the cached snapshot as [state.Outdated], and the watch event for that change triggers the next reconcile.
// The pool is not read again, because a change of the pool never deletes a Machine that has a host.
func (o *Observer) Confirm(ctx context.Context, cached state.Snapshot) (state.Snapshot, error) {
	return o.confirm(ctx, cached, func(s state.Snapshot) (state.Snapshot, error) { return o.All(ctx, s, state.Live) })
}

// ConfirmSchedule is like [Observer.Confirm], but keeps the Machine. The caller's next write must fail if that has changed.
func (o *Observer) ConfirmSchedule(ctx context.Context, cached state.Snapshot) (state.Snapshot, error) {
	return o.confirm(ctx, cached, func(s state.Snapshot) (state.Snapshot, error) {
		s.Objects = state.Objects{Freshness: state.Live, Machine: cached.Machine}
		return o.readForMachine(ctx, s), nil
	})
}

func (o *Observer) confirm(ctx context.Context, cached state.Snapshot, addObjects func(state.Snapshot) (state.Snapshot, error)) (state.Snapshot, error) {
	outdated := cached
	outdated.Freshness = state.Outdated

	sm := &v1alpha1.ScheduledMachine{}
	if err := o.Objects.APIReader.Get(ctx, client.ObjectKeyFromObject(cached.ScheduledMachine), sm); client.IgnoreNotFound(err) != nil {
		return cached, fmt.Errorf("reading ScheduledMachine %s: %w", cached.ScheduledMachine.Name, err)
	}

	// A ScheduledMachine that was not found has no UID.
	hasSameSpec := sm.UID == cached.ScheduledMachine.UID && sm.Generation == cached.ScheduledMachine.Generation
	if !hasSameSpec || !index.Ours(sm, o.WatchFilterValue) {
		return outdated, nil
	}

	// The cached client only shows which kinds and namespaces are readable. Concurrent confirmations share requests.
	live := inputs.Live(o.Objects.Client, o.confirmations.Reader(o.Objects.APIReader))
	in, err := inputs.Read(ctx, live, sm)
	if err != nil {
		return cached, err
	}

	isPausedWithCluster := in.Cluster != nil && annotations.IsPaused(in.Cluster, sm)
	if annotations.HasPaused(sm) || isPausedWithCluster {
		return outdated, nil
	}

	current, err := addObjects(state.Evaluate(in, cached.Now).WithPool(cached.FromPool))
	if err == nil && (current.Want != cached.Want || current.Timeouts() != cached.Timeouts()) { // An override can change both.
		return outdated, nil
	}
	return current, err
}
