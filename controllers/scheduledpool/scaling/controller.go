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

package scaling

import (
	"context"
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/risks"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// Read a Cluster's schedule variable and topology replicas, and check whether it is paused or being deleted.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// Read the schedules that determine the size of a pool.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledpools;sharedschedules;scheduleoverrides,verbs=get;list;watch
// Scale pools on schedule, and record the last scaling decision in annotations.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments;machinepools,verbs=get;list;watch;patch
// Set the conditions that report what controls a pool's size, and what threatens its next window.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments/status;machinepools/status,verbs=patch
// Report the failed preflight checks that keep a scheduled pool from growing, and find the new Machines of a rollout.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinesets,verbs=list;watch
// Mark the idle Machines of a pool for deletion, and end drains that exceed nodeDrainTimeout.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=list;watch;patch
// Emit Events when a pool is scaled or its schedule cannot be applied.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler scales pools according to their schedules.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Recorder emits Events on pools.
	Recorder record.EventRecorder
	// Clock provides the time at which schedules are evaluated.
	Clock clock.PassiveClock
	// WatchFilterValue limits the controller to pools whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all pools are reconciled.
	WatchFilterValue string
	// IgnoreVariable makes the controller treat the schedule variable as unset.
	IgnoreVariable bool
	// SettlingTime is how long the schedules of a pool must be unchanged before an edit shrinks it. With zero, it
	// shrinks at once.
	SettlingTime time.Duration
	// PolicyInterval is the time between the checks of the policy for takeOver, which the manager may not watch. With
	// zero, each reconcile checks it, and none is requested for that.
	PolicyInterval time.Duration
	// APIReader confirms the inputs of a removal without the cache.
	APIReader client.Reader
	// Nodes lets a scale-down remove cordoned Nodes first.
	Nodes interface {
		Cached(cluster client.ObjectKey, name string) (node *corev1.Node, known bool)
	}

	confirmations *memo.Requests
	plans         *memo.Reads[client.ObjectKey, plan]
	lookups       *risks.Lookups
	explainer     *stuck.Explainer
	lastProbe     *lastProbe
	sizeChecks    *risks.SizeChecks
}

// Init creates what the reconciles of all pools share, and returns r. [Reconciler.SetupWithManager] calls it.
func (r *Reconciler) Init() *Reconciler {
	r.confirmations = &memo.Requests{}
	r.plans = &memo.Reads[client.ObjectKey, plan]{}
	r.lookups = &risks.Lookups{ClusterAPI: r.clusterAPI()}
	r.explainer = stuck.NewExplainer(r.Client, r.APIReader)
	r.lastProbe = &lastProbe{}
	r.sizeChecks = &risks.SizeChecks{Client: r.Client}
	return r
}

// reader returns the reader for the functions of package pool.
func (r *Reconciler) reader() client.Reader { return pool.Indexed(r.Client) }

func (r *Reconciler) clusterAPI() handover.ClusterAPI {
	return handover.ClusterAPI{Client: r.Client, APIReader: r.APIReader}
}

// Reconcile scales one MachineDeployment or reports why it cannot, and requeues at the next schedule
// transition.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	return r.reconcilePool(ctx, req, pool.Of(&clusterv1.MachineDeployment{}))
}

func (r *Reconciler) reconcileMachinePool(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	return r.reconcilePool(ctx, req, pool.Of(&clusterv1.MachinePool{}))
}

// reconcilePool writes either the pool, or its Machines and conditions. A write to the pool triggers another
// reconcile for the rest. If many pools have the same transition, all of them are therefore scaled first.
// If a scale-down must mark Machines, [decide.Next] keeps the pool unchanged until they have their marks.
func (r *Reconciler) reconcilePool(ctx context.Context, req ctrl.Request, p pool.Pool) (ctrl.Result, error) {
	started := r.Clock.Now()
	o, err := r.observe(ctx, req, p)
	if o == nil { // The pool is gone, cannot be read, or must not be changed.
		r.sizeChecks.Forget(risks.PoolKey{Kind: p.Kind(), ObjectKey: req.NamespacedName})
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KObj(o.Cluster)))
	d := decide.Next(o, time.Now()) // Not r.Clock, because the timestamps of Machines are in real time.

	// Any failure is recorded first, because scaling destroys its evidence. An error is only logged.
	mayProceed := r.recordFailedWindow(ctx, o, d)
	if !mayProceed { // The cached pool was stale, or the condition of an earlier failure has just been removed.
		return ctrl.Result{RequeueAfter: staleRetry, Priority: ptr.To(0)}, nil
	}

	var result ctrl.Result
	writesPool := d.Claim || !o.Pool.Has(d.State) // Claim forces a write that takes or releases field ownership.
	if writesPool {
		err = r.writePool(ctx, o, d)
	} else {
		result, err = r.updateMachines(ctx, o, d)
	}
	if isStale(err) {
		return ctrl.Result{RequeueAfter: staleRetry, Priority: ptr.To(0)}, nil
	}

	if err != nil || !writesPool { // A failed write is reported in the conditions at once.
		o.Rejection = r.sizeChecks.Rejection(ctx, o) // A dry run checks the saved size to which a taken-over pool will return.
		again, reportErr := r.report(ctx, o, d, err)
		result = util.LowestNonZeroResult(result, again)
		err = errors.Join(err, reportErr)
	}

	untilNextChange := requeue.AfterReconcile(started, r.Clock.Now(), d.Until(), d.NoticeExpiry, d.CountDeadline)
	result = util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: untilNextChange})
	// Poll whether the admission policy for take-overs applies.
	if o.DependsOnPolicy() { // Polling is cheap, because the pools share its result.
		result = util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: r.PolicyInterval})
	}

	result.Priority = ptr.To(0) // A transition must not inherit the low priority of the initial list or a resync.
	return result, err
}

// observe reads the requested pool into p, and everything that its size depends on. It returns nil if the pool
// must not be changed.
func (r *Reconciler) observe(ctx context.Context, req ctrl.Request, p pool.Pool) (*decide.Observed, error) {
	if err := r.Client.Get(ctx, req.NamespacedName, p.Object); err != nil {
		return nil, err
	}
	if !index.Ours(p, r.WatchFilterValue) {
		return nil, nil
	}

	cluster, err := util.GetClusterByName(ctx, r.Client, p.GetNamespace(), p.ClusterName())
	if err != nil {
		return nil, err
	}

	// Cluster API deletes a pool that was removed from the Cluster's topology.
	leftTopology := p.TopologyName() != "" && ownership.TopologyOf(cluster, p) == nil
	isDeleting := !cluster.DeletionTimestamp.IsZero() || !p.GetDeletionTimestamp().IsZero()
	isGoing := leftTopology || isDeleting
	if isGoing || pause.Forbids(pause.Upkeep, cluster, p) { // `kubectl 5spot pause` does not freeze the pool, so that its shutdown can be cancelled.
		return nil, nil
	}

	now := r.Clock.Now()
	sources, err := r.readSources(ctx, r.reader(), cluster, p, now)
	if err != nil {
		return nil, err
	}

	machines, err := p.Machines(ctx, r.reader())
	if err != nil {
		return nil, err
	}

	in := p.Input(sources, now)
	in.SettlingTime = r.SettlingTime
	removal := handover.Removal{Cluster: cluster, Machines: machines, OfMachinePool: p.IsMachinePool(), InRollout: p.IsRollingOut(machines) && !drainsAllNodes(in)}
	in.ManagerDrains = len(sources) > 0 && scaledown.CountRemaining(machines) > 0 && r.clusterAPI().WhoDrains(ctx, removal) != handover.ByClusterAPI
	o := decide.Observe(cluster, p, machines, in)
	o.SkipsInterruptedDrains = r.skipsInterruptedDrains(ctx, o)
	o.TakeOverPolicyMissing = r.isTakeOverPolicyMissing(ctx, o) // takeOver needs an admission policy, which a dry run detects.
	o.CachedNode = func(name string) (*corev1.Node, bool) { return r.Nodes.Cached(p.ClusterKey(), name) }
	if o.Scheduled.GracePeriod != nil {
		if o.DrainOwners, err = schedules.DrainOwners(ctx, r.reader(), p); err != nil {
			return nil, err
		}
	}
	return o, nil
}

// drainsAllNodes reports whether the pool is due to go to zero. Cluster API then has no Machines to choose from, even in a rollout.
func drainsAllNodes(in sizing.Input) bool {
	in.ManagerDrains = true
	d := sizing.Decide(in)
	return d.IsDraining() && d.ReplicasAfterDrain() == 0
}

// readSources evaluates the schedules of a pool: its ScheduledPools, and the ClusterClass variable named schedule.
// If a kind that they need is unavailable, a scheduled pool gets a source with a problem, so it does not shrink.
func (r *Reconciler) readSources(ctx context.Context, c client.Reader, cluster *clusterv1.Cluster, p pool.Pool, now time.Time) ([]sizing.Source, error) {
	evaluator := &schedules.Evaluator{Reader: c, Now: now}
	sources, err := evaluator.Sources(ctx, p)
	unreadable, err := availability.Split(err)
	if err != nil {
		return nil, err
	}

	if !r.IgnoreVariable {
		sources = evaluator.WithVariable(sources, cluster, p)
	}

	isScheduled := len(sources) > 0 || p.WasScheduled()
	if unreadable != "" && isScheduled {
		sources = append(sources, sizing.Source{Problem: unreadable}) // A ScheduledPool may specify a larger size.
	}
	return sources, nil
}
