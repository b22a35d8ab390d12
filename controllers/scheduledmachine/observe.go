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

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// observed is a snapshot of a ScheduledMachine and its related objects, from which a reconcile chooses its
// next step. It is treated as immutable: each step returns an updated copy that includes the API server's
// response.
type observed struct {
	sm      *v1alpha1.ScheduledMachine
	cluster *clusterv1.Cluster // cluster is nil if the Cluster does not exist.
	evaluation
	desiredState
	// sources holds the embedded specs or template references for the infrastructure and bootstrap objects.
	sources providers.Pair[providers.Source]

	machine *clusterv1.Machine // machine is nil if the ScheduledMachine owns no Machine.
	// children are the existing infrastructure and bootstrap objects. They are only read until the Machine is
	// provisioned. After that, Cluster API handles a missing object.
	children providers.Pair[*unstructured.Unstructured]
	// previousKindChildren are bootstrap or infrastructure objects left over because the kind in the spec
	// changed before the Machine was created.
	previousKindChildren []*unstructured.Unstructured
	// editedTemplates has the version of each template that has changed since the Machine's object was cloned from it.
	editedTemplates providers.Pair[string]
	// hasCorrection is true if the Machine has no host, and the preflight check accepts its edited templates.
	hasCorrection bool
	// restoredHost is nil unless an infrastructure object with a provider ID was restored without its Machine.
	restoredHost *restoredHost
	// nameConflict is an unrelated object that has a name this ScheduledMachine needs, or nil if there is
	// none.
	nameConflict client.Object
	// version is the Kubernetes version to set on a Machine that does not have one yet.
	version string
	// versionBlocker is the reason why versionSkewPolicy Wait holds back a Machine that is due, or nil.
	versionBlocker *status.Problem
	// leftover is the kind and name of an object of the previous Machine that another controller has yet to
	// delete. It is empty if there is none.
	leftover string
	// hostBusy explains why the fixed host is not free. It is only set by an attempt to create an object.
	hostBusy string
	// obstacle keeps the provider from provisioning and deleting the Machine, and obstacleErr is the error of that
	// check. They are only set if the Machine never had a host or is terminating.
	obstacle    *providers.Obstacle
	obstacleErr error
	// fault is why there was no usable Node before this reconcile acted. It is only set for the status.
	fault fault
	// foundNoNode is true if searchesForNode applies, and the host is known not to have joined.
	foundNoNode bool
	// drainsNode is true if the deletion of the Machine is due, and the manager has to drain its Node first.
	drainsNode bool
	// drainAttempt is the result of this reconcile's attempt to drain that Node, or nil.
	drainAttempt *drain.Report
	// uncordoning is the result of this reconcile's attempt to uncordon the Node of an orphaned Machine, or nil.
	uncordoning *drain.Report
	// readErr is the error that left this snapshot incomplete, if any.
	readErr error
	// live is true if all objects were read from the API server instead of the cache.
	live bool
	// awaitingCache is true if the cache is known to lack a recent write, such as the creation of the Machine.
	awaitingCache bool
	// attempted holds the actions that this reconcile has tried, and failed those that it could not complete.
	attempted, failed actions
	// paused is true if reconciliation is paused. The objects of the Machine are not read in that case.
	paused bool
}

// evaluation is the result of evaluating a ScheduledMachine's schedule at a point in time.
type evaluation struct {
	now time.Time
	// realNow is the real time, for comparison with Cluster API's timestamps. It differs from now only if a
	// test or demo injects a clock.
	realNow    time.Time
	specErrors field.ErrorList
	// active is true if the schedule is active. lastTransition is the time at which active last changed, or
	// zero if it never has.
	active         bool
	lastTransition time.Time
	// nextActivation and nextCleanup are the next times at which the schedule becomes active and inactive.
	// They are zero if there is no such transition.
	nextActivation, nextCleanup time.Time
	// request is the user and the reason of the Booking or override that causes the desired state, if any.
	request schedule.Request
	// inputs are the objects from which the schedule was evaluated.
	inputs inputs.Objects
	// windowOpens is the start of the upcoming window while a Machine is starting early, and zero otherwise.
	windowOpens time.Time
}

// observe evaluates the schedule of a ScheduledMachine and reads its related objects. It also updates the
// Paused condition, and returns before reading the Machine if reconciliation is paused. On error it returns
// the partial state, so that Reconcile can still requeue at the next schedule transition.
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

// evaluateSchedule computes the desired state and the schedule transitions at the given time. It makes no
// API calls.
func evaluateSchedule(in inputs.Objects, now time.Time) observed {
	plan, specErrors := in.Plan()
	state := plan.At(now)
	o := observed{
		sm: in.ScheduledMachine, cluster: in.Cluster, machine: in.Machine,
		evaluation: evaluation{
			now: now, realNow: time.Now(), specErrors: specErrors, active: plan.Active(now), lastTransition: state.Since, windowOpens: state.Opens, inputs: in,
		},
		desiredState: desiredState{state.Wants, state.Reason, state.Message}, sources: providers.Sources(in.ScheduledMachine.Spec),
	}
	o.nextActivation, o.nextCleanup = plan.Edges(now)
	o.request = plan.RequestAt(now, state)
	return o
}

// readObjects reads the Machine and any related objects that the next decision depends on. If live is
// true, it reads from the API server, because recently created objects may not be in the cache yet.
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
	case !isDeleting(machine) && r.expectations.isPending(machine.UID):
		machine.DeletionTimestamp = ptr.To(metav1.Now())
	}
	attempted, failed := o.attempted, o.failed
	o = observed{sm: o.sm, cluster: o.cluster, evaluation: o.evaluation, desiredState: o.desiredState, sources: o.sources, machine: machine}
	// spec.clusterName can change if its immutability is not enforced at admission. In that case, validate the
	// spec against the existing Machine, so that the status reports the mismatch. The Machine can also hold the
	// lead time of startEarly.
	if machine != nil && (machine.Spec.ClusterName != o.sm.Spec.ClusterName || metav1.HasAnnotation(machine.ObjectMeta, inputs.EarlyStartAnnotation)) {
		o.inputs.Machine = machine
		o = evaluateSchedule(o.inputs, o.now)
	}
	o.nameConflict, o.live, o.attempted, o.failed = nameConflict, live, attempted, failed
	if o.awaitingCache = !live && machine == nil && nameConflict == nil && r.expectations.isPending(o.sm.UID); o.awaitingCache {
		return o, nil
	}
	if machine != nil && (neverHadHost(machine) || isDeleting(machine)) {
		o.obstacle, o.obstacleErr = r.objects().FindObstacle(ctx, machine)
	}
	if o.needsChildren() {
		o = r.readChildren(ctx, o)
	}
	if o.awaitsHostFromTemplate() {
		o = r.findCorrection(ctx, o)
	}
	if o.want == schedule.On && machine == nil && o.readErr == nil {
		o.leftover, o.readErr = r.findLeftover(ctx, o)
	}
	if machine == nil && o.readErr == nil {
		o.restoredHost, o.readErr = r.findRestoredHost(ctx, o)
	}
	needsVersion := o.want == schedule.On && (machine == nil || lacksRequiredVersion(machine))
	if needsVersion && o.readErr == nil {
		o.version, o.readErr = r.preflight.MachineVersion(ctx, r.subject(o))
	}
	if o.want == schedule.On && machine == nil && o.readErr == nil && r.subject(o).WaitsForControlPlane() {
		o.versionBlocker, o.readErr = r.preflight.VersionProblem(ctx, r.subject(o))
	}
	o.foundNoNode = r.drainer != nil && o.searchesForNode() && r.drainer.FindsNoNode(ctx, machine)
	o.drainsNode = r.mustDrain(ctx, o)
	return o, nil
}

// needsChildren reports whether the decision or the status depends on the bootstrap and infrastructure objects.
func (o observed) needsChildren() bool {
	if o.machine != nil {
		return o.want == schedule.On && !isProvisioned(o.machine)
	}
	return o.want != schedule.Keep || o.reason == v1alpha1.DisabledReason // A disabled schedule still reports a restored host.
}

func isProvisioned(machine *clusterv1.Machine) bool {
	return ptr.Deref(machine.Status.Initialization.InfrastructureProvisioned, false)
}

// readChildren reads the infrastructure and bootstrap objects, including objects of kinds that the spec
// used previously. If a Machine exists, only kinds that it refers to are read.
func (r *Reconciler) readChildren(ctx context.Context, o observed) observed {
	for _, gk := range o.childKinds() {
		obj, err := r.objects().Get(ctx, gk, o.sm, o.live)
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

// findLeftover returns the kind and name of an object of the previous Machine that has yet to be deleted,
// or an empty string. The next Machine must wait, because a provider could otherwise reuse that object.
// findLeftover returns an error if an unrelated Secret has the name of the bootstrap data Secret.
func (r *Reconciler) findLeftover(ctx context.Context, o observed) (string, error) {
	// The nodetaints controller deletes the previous Machine's Node and then clears status.nodeRef.
	if ref := o.sm.Status.NodeRef; ref != nil && ref.UID != "" {
		return "Node " + ref.Name, nil
	}
	if orphaned, err := r.checkSecretName(ctx, o, o.bootstrapSecretName()); err != nil || orphaned {
		return "Secret " + o.bootstrapSecretName(), err
	}
	claim, hasClaim := providers.ClaimKind(o.sources.Infrastructure.Kind)
	if !hasClaim || o.children.Infrastructure != nil {
		return "", nil
	}
	switch obj, err := r.objects().Get(ctx, claim, o.sm, true); {
	case apierrors.IsForbidden(err): // The role of the first release lacks this permission.
		ctrl.LoggerFrom(ctx).Error(err, "Not waiting for the claim of the previous Machine: grant the manager get on its kind", "kind", claim.Kind)
	case err != nil && !meta.IsNoMatchError(err): // Older provider versions do not serve the claim kind.
		return "", fmt.Errorf("checking for leftover objects of the previous Machine: %w", err)
	case obj != nil:
		return claim.Kind + " " + o.sm.Name, nil
	}
	return "", nil
}

// Validate repeats the admission checks, for clusters whose CRD or admission policy is outdated or
// missing. Each error names the field and explains how to fix it.
func Validate(sm *v1alpha1.ScheduledMachine) field.ErrorList { return inputs.Validate(sm) }

// Leaving reports whether a ScheduledMachine's Machine should be shut down at the given time, with or
// without a grace period. The machine must belong to sm, and cluster is nil if the Cluster does not exist.
// Leaving has no side effects.
func Leaving(sm *v1alpha1.ScheduledMachine, cluster *clusterv1.Cluster, machine *clusterv1.Machine, now time.Time) bool {
	return inputs.Objects{ScheduledMachine: sm, Cluster: cluster, Machine: machine}.Leaving(now)
}

// reader returns the API server reader if live is true, and the cached client otherwise.
func (r *Reconciler) reader(live bool) client.Reader {
	if live {
		return r.APIReader
	}
	return r.Client
}

// objects returns the client for bootstrap and infrastructure objects.
func (r *Reconciler) objects() providers.Client {
	return providers.Client{Client: r.Client, APIReader: r.APIReader, Cache: r.Cache, Watcher: &r.childWatcher, Shared: &r.sharedReads, RemovesFinalizers: r.removesFinalizers}
}
