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

package scheduledmachine

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// observed is all that a decision rests on. Nothing changes it: a step returns another, with what
// the API server answered.
type observed struct {
	sm      *v1alpha1.ScheduledMachine
	cluster *clusterv1.Cluster // nil: there is none
	evaluation
	desiredState
	// children are what the spec makes a Machine of.
	sources childPair[childSource]

	machine *clusterv1.Machine // nil: there is none of ours
	// objects are our infrastructure and bootstrap object. They are read until Cluster API has
	// provisioned the Machine: one that is missing then is its failure to handle.
	children childPair[*unstructured.Unstructured]
	// former are ours of kinds that the spec named before a Machine was made.
	previousKindChildren []*unstructured.Unstructured
	// stranger has a name that we need; nil: there is none.
	nameConflict client.Object
	// version is what a Machine without one is to get.
	version string
	// leftover is what the last Machine left behind and somebody is about to delete; empty: nothing.
	leftover string
	// unread is why some of this is not known.
	readErr error
	// live: it was read from the API server, not from a cache that may lag.
	live bool
	// made: the Machine was made by this reconcile; unseen: by another a moment ago, and the cache does
	// not show it yet.
	justCreated, awaitingCache bool
	// paused: it is to be left alone for now, and nothing was looked for.
	paused bool
}

// timing is what a spec says by the clock.
type evaluation struct {
	now time.Time
	// today is what Cluster API has for it: the clock of schedules may be turned.
	realNow    time.Time
	specErrors field.ErrorList
	// active says whether the schedule itself is on, and edge since when it is as it is; zero: ever since.
	active         bool
	lastTransition time.Time
	// activation and cleanup are the schedule's next edges; zero: never.
	nextActivation, nextCleanup time.Time
	// from is what all this follows from.
	inputs inputs.Objects
	// opens is when the window opens for which it started early; zero: it did not.
	windowOpens time.Time
}

// observe reads all that a decision rests on. Before it looks for the Machine it asks whether it is to be
// left alone, which status.Paused tells in status as well. With an error it returns what is known by then:
// Reconcile needs the next edge.
func (r *Reconciler) observe(ctx context.Context, sm *v1alpha1.ScheduledMachine) (observed, error) {
	in, err := inputs.Read(ctx, r.Client, sm)
	if err != nil {
		return observed{}, err
	}
	o := evaluateSchedule(in, r.Clock.Now())
	if o.paused, err = status.Paused(ctx, r.Client, o.cluster, sm); err != nil || o.paused {
		return o, err
	}
	return r.readObjects(ctx, o, false)
}

// planned is what follows from the inputs at an instant. Nothing is read for it but clocks.
func evaluateSchedule(in inputs.Objects, now time.Time) observed {
	plan, specErrors := in.Plan()
	state := plan.At(now)
	o := observed{
		sm: in.ScheduledMachine, cluster: in.Cluster, machine: in.Machine,
		evaluation: evaluation{
			now: now, realNow: time.Now(), specErrors: specErrors, active: plan.Active(now), lastTransition: state.Since, windowOpens: state.Opens, inputs: in,
		},
		desiredState: desiredState{state.Wants, state.Reason, state.Message}, sources: childSources(in.ScheduledMachine.Spec),
	}
	o.nextActivation, o.nextCleanup = plan.Edges(now)
	return o
}

// look reads all that has the ScheduledMachine's name, as far as it matters now. It asks the API
// server itself where live is true: the cache may not have what was made a moment ago.
func (r *Reconciler) readObjects(ctx context.Context, o observed, live bool) (observed, error) {
	machine := &clusterv1.Machine{}
	err := r.reader(live).Get(ctx, client.ObjectKeyFromObject(o.sm), machine)
	if client.IgnoreNotFound(err) != nil {
		return o, fmt.Errorf("reading Machine %s: %w", o.sm.Name, err)
	}
	var nameConflict client.Object
	switch {
	case err != nil:
		machine = nil
	case !ownsMachine(o.sm, machine):
		machine, nameConflict = nil, machine
	case r.expectations.isPending(machine.UID):
		machine.DeletionTimestamp = ptr.To(metav1.Now())
	}
	o = observed{sm: o.sm, cluster: o.cluster, evaluation: o.evaluation, desiredState: o.desiredState, sources: o.sources, machine: machine}
	if machine != nil && machine.Spec.ClusterName != o.sm.Spec.ClusterName { // Which the spec may not change.
		o.inputs.Machine = machine
		o = evaluateSchedule(o.inputs, o.now)
	}
	o.nameConflict, o.live = nameConflict, live
	if o.awaitingCache = !live && machine == nil && nameConflict == nil && r.expectations.isPending(o.sm.UID); o.awaitingCache {
		return o, nil
	}
	if o.want != schedule.Keep && (machine == nil || o.want == schedule.On && !isProvisioned(machine)) {
		o = r.readChildren(ctx, o)
	}
	if o.want == schedule.On && machine == nil && o.readErr == nil {
		o.leftover, o.readErr = r.findLeftover(ctx, o)
	}
	if o.want == schedule.On && (machine == nil || machine.Spec.Version == "") && o.readErr == nil {
		o.version, o.readErr = r.machineVersion(ctx, o)
	}
	return o, nil
}

func isProvisioned(machine *clusterv1.Machine) bool {
	return ptr.Deref(machine.Status.Initialization.InfrastructureProvisioned, false)
}

// lookForObjects reads the infrastructure and the bootstrap object, and those of kinds that the spec
// named before. A Machine that is there has those that it names.
func (r *Reconciler) readChildren(ctx context.Context, o observed) observed {
	for _, gk := range o.childKinds() {
		obj, err := r.getChild(ctx, gk, o.sm, o.live)
		if meta.IsNoMatchError(err) {
			continue // A kind that is not served has no objects.
		}
		if err != nil {
			o.readErr = err
			return o
		}
		if obj != nil {
			o = o.withChild(gk, obj)
		}
	}
	return o
}

// lookForLeftover names what the last Machine left behind and a provider would take for the next
// one's, though somebody is about to delete it; empty: nothing. It fails where a name is taken.
func (r *Reconciler) findLeftover(ctx context.Context, o observed) (string, error) {
	if ref := o.sm.Status.NodeRef; ref != nil && ref.UID != "" { // The nodetaints controller sees to it.
		return "Node " + ref.Name, nil
	}
	if orphaned, err := r.checkSecretName(ctx, o, o.bootstrapSecretName()); err != nil || orphaned {
		return "Secret " + o.bootstrapSecretName(), err
	}
	claim, hasClaim := claimKind(o.sources.infrastructure.kind)
	if !hasClaim || o.children.infrastructure != nil {
		return "", nil
	}
	switch obj, err := r.getChild(ctx, claim, o.sm, true); {
	case err != nil && !meta.IsNoMatchError(err): // Older providers have none.
		return "", fmt.Errorf("looking for what the last Machine left: %w", err)
	case obj != nil:
		return claim.Kind + " " + o.sm.Name, nil
	}
	return "", nil
}

// Validate checks again what admission checks, for clusters whose CRD or policy
// is older or missing. Each message names the field and what to write instead.
func Validate(sm *v1alpha1.ScheduledMachine) field.ErrorList { return inputs.Validate(sm) }

// Leaving tells whether a ScheduledMachine's Machine is to go, with or without a
// grace, as of an instant on the clock that schedules are read by. The machine is
// its own, the cluster nil where there is none. It is pure.
func Leaving(sm *v1alpha1.ScheduledMachine, cluster *clusterv1.Cluster, machine *clusterv1.Machine, now time.Time) bool {
	return inputs.Objects{ScheduledMachine: sm, Cluster: cluster, Machine: machine}.Leaving(now)
}
