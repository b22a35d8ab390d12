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

// Package nodes reconciles declared taints on the Nodes of workload clusters. The nodetaints, topologytaints
// and poolnodes controllers share it.
//
// Nodes are watched through Cluster API's ClusterCache; only the wait for an idle Node polls. Changes are
// planned from the cached Node and sent in a single request. If the API server reports a conflict, the Node
// is read again without the cache. The applied-taints annotation is part of the same request, so a crash
// cannot lose track of a taint.
package nodes

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const (
	// limiterRetry is the requeue delay for a reconcile that hit the per-cluster concurrency limit. Normally,
	// each reconcile that finishes requeues one waiting reconcile. This delay is a fallback in case that chain
	// breaks, for example because the requeued object was deleted.
	limiterRetry = 5 * time.Second
	// requestTimeout limits the total time of one operation on a workload cluster. cacheSyncTimeout limits the wait
	// for the cluster's Node cache to sync.
	requestTimeout   = 5 * time.Second
	cacheSyncTimeout = 250 * time.Millisecond
	// maxWriteAttempts limits how often one reconcile tries to write a Node that keeps changing. After that, the
	// reconcile is requeued.
	maxWriteAttempts = 5
	// staleRetry is the requeue delay after a Node write failed because of concurrent changes.
	staleRetry = 50 * time.Millisecond
)

var (
	// errOutdated means that a Node write was skipped because it was planned from stale cached objects.
	errOutdated = errors.New("the cached objects are out of date")
	// errManagementCluster wraps errors from the management cluster, so that they are not reported as workload cluster
	// failures.
	errManagementCluster = errors.New("reading from the management cluster before changing the Node")
)

// Keeper reconciles the taints of workload cluster Nodes on behalf of one controller.
type Keeper struct {
	// APIReader reads from the management cluster without the cache. It is used before writes that stale data would
	// make unsafe.
	APIReader client.Reader
	// StatusCache is shared by the controllers that write the status of the same objects. It is optional.
	StatusCache *status.WriteCache
	// Clusters connects to workload clusters.
	Clusters workload.Clusters
	// Recorder emits Events.
	Recorder record.EventRecorder
	// PendingGates returns the names of the NodeGates that may still have to taint a new Node. It is optional.
	PendingGates func(context.Context, *clusterv1.Cluster, *corev1.Node) ([]string, error)
	// Requests returns a function that maps the Nodes of a Cluster to the controller's reconcile requests.
	Requests func(cluster client.ObjectKey) handler.MapFunc
	// NodeChanged selects the Node events that trigger a reconcile. It defaults to those that affect taints.
	NodeChanged predicate.Predicate

	controller     controller.Controller
	limiter        *clusterLimiter
	searchTimeouts searchTimeouts
}

// Source creates the per-cluster concurrency limiter and returns the source that requeues waiting reconciles.
// workers is the controller's maximum number of concurrent reconciles.
func (k *Keeper) Source(workers int) source.Source {
	k.limiter = newClusterLimiter(workers)
	return k.limiter.source()
}

// Conditions lists the condition types that a Keeper sets.
var Conditions = []string{v1alpha1.NodeTaintedCondition, v1alpha1.TaintOwnershipConflictCondition, v1alpha1.NodeHeldCondition}

// Declaration holds the desired taints for the Node of one Machine, and receives the results of reconciling them.
type Declaration struct {
	// Object is the ScheduledMachine or Machine that receives the conditions and Events.
	Object status.Object
	// Cluster and Machine identify the Node.
	Cluster *clusterv1.Cluster
	Machine *clusterv1.Machine
	// Taints are the desired taints, and Invalid holds their validation errors. If there are errors, the Node keeps
	// the taints that were applied earlier.
	Taints  []v1alpha1.NodeTaint
	Invalid field.ErrorList
	// Clashes lists the taints that the ScheduledMachine and its Cluster declare with different values.
	Clashes []taints.Conflict
	// Outdated reports whether the cached objects that declare the taints are stale. If so, the Node is not
	// changed, and the cache update triggers another reconcile.
	Outdated func(context.Context) (bool, error)
	// New is true if a spec change triggered this reconcile. The cached spec is then known to be fresh, so the
	// first attempt to write the Node skips the check for a stale cache (see Outdated).
	New bool
	// HoldUntilTainted is true if the Node is expected to register with the holdUntilTainted startup taint.
	HoldUntilTainted bool
	// InGracePeriod is true while the Machine waits to be deleted. During that time, the declared taints are
	// applied only to a Node that has never received them.
	InGracePeriod bool
	// Closing is true if the Node must accept no new Pods during the grace period. To avoid a gap in which Pods
	// could be scheduled, the holdUntilTainted startup taint then stays until [Keeper.Close] has added its own
	// NoSchedule taint.
	Closing bool

	// NodeRef is the last observed Node, and Applied lists the taints in its applied-taints annotation.
	NodeRef *v1alpha1.NodeReference
	Applied []v1alpha1.NodeTaint
	// Work is set by Close to the Pods that keep the Node from being idle. It is nil if they are unknown.
	Work *v1alpha1.NodeWork
	// Seen is true if this reconcile reported the current state of the Node, or found that there is no Node. If it is
	// false, the status may describe an earlier state.
	Seen bool
	// Cordoned is true if this reconcile saw that the Node is cordoned.
	Cordoned bool
	// StartupTaint is the key of another controller's startup taint that this reconcile saw on the Node, or "".
	StartupTaint string

	// held is true if this reconcile saw the holdUntilTainted startup taint on the Node and did not remove it.
	held bool
	// pendingGates names the NodeGates for which that taint must stay.
	pendingGates []string
	// aether is set before a held Node is written, if its cluster has Aether.
	aether *aetherAgent
}

func (d *Declaration) clusterKey() client.ObjectKey { return client.ObjectKeyFromObject(d.Cluster) }

// nodeKey returns the key of the Node in the Machine's status.nodeRef. The name is empty until Cluster API sets
// that field.
func (d *Declaration) nodeKey() client.ObjectKey {
	return client.ObjectKey{Name: d.Machine.Status.NodeRef.Name}
}

// Keep applies the declared taints to the Machine's Node and reports the result in the conditions of d.Object. req
// is the request that the controller is reconciling.
func (k *Keeper) Keep(ctx context.Context, req reconcile.Request, d *Declaration) (ctrl.Result, error) {
	result, err := k.withCluster(ctx, req, d, k.reconcileNode)
	untilWarning := d.reportHold(time.Now())
	if err != nil {
		return result, err
	}
	if len(d.pendingGates) > 0 {
		result = util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: gateRetry})
	}
	return util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: untilWarning}), nil
}

// withCluster runs action with a timeout, if the workload cluster is reachable and the per-cluster limiter has a
// free slot.
func (k *Keeper) withCluster(ctx context.Context, req reconcile.Request, d *Declaration, action func(context.Context, *Declaration) (ctrl.Result, error)) (ctrl.Result, error) {
	// A watch ends when its cluster disconnects, so every reconcile makes sure that the Node watch exists.
	switch err := k.watchNodes(ctx, d.clusterKey()); {
	case errors.Is(err, clustercache.ErrClusterNotConnected) && conditions.Has(d.Object, v1alpha1.NodeTaintedCondition) && k.Clusters.Untried(ctx, d.Cluster):
		return ctrl.Result{RequeueAfter: workload.RetryInterval}, nil
	case errors.Is(err, clustercache.ErrClusterNotConnected):
		d.markUnreachable(k.Clusters.WhyUnreachable(ctx, d.clusterKey()))
		return ctrl.Result{}, nil // The ClusterCache triggers a reconcile when it connects.
	case k.isUnreachable(ctx, d):
		d.markUnreachable(k.Clusters.WhyUnreachable(ctx, d.clusterKey()))
		return ctrl.Result{RequeueAfter: workload.RetryInterval}, nil
	case err != nil:
		return ctrl.Result{}, fmt.Errorf("watching the Nodes of Cluster %s: %w", d.Cluster.Name, err)
	}
	if !k.limiter.tryAcquire(d.clusterKey(), req) {
		return ctrl.Result{RequeueAfter: limiterRetry}, nil
	}
	defer k.limiter.release(d.clusterKey())
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	return action(ctx, d)
}

// isUnreachable reports whether the workload cluster is failing its health probes, or a request has timed out
// since the last successful probe. No requests are sent to such a cluster, because each would block a worker until
// it times out.
func (k *Keeper) isUnreachable(ctx context.Context, d *Declaration) bool {
	return k.Clusters.Silent(ctx, d.clusterKey(), time.Now()) ||
		k.limiter.timedOutSince(d.clusterKey(), k.Clusters.GetHealthCheckingState(ctx, d.clusterKey()).LastProbeSuccessTime)
}

// getCachedNode returns the Machine's Node from the cache. If it returns nil, the error or the conditions give the
// reason.
func (k *Keeper) getCachedNode(ctx context.Context, d *Declaration) (*corev1.Node, ctrl.Result, error) {
	cached, err := k.Clusters.GetClient(ctx, d.clusterKey())
	if err != nil {
		return nil, ctrl.Result{}, fmt.Errorf("connecting to Cluster %s: %w", d.Cluster.Name, err)
	}
	cacheCtx, cancel := context.WithTimeout(ctx, cacheSyncTimeout)
	defer cancel()
	node, err := d.findNode(cacheCtx, cached)
	switch {
	case cacheCtx.Err() != nil:
		result, err := k.diagnoseUnsyncedCache(ctx, d)
		return nil, result, err
	case apierrors.IsNotFound(err):
		d.NoNode(fmt.Sprintf("Node %s does not exist", d.nodeKey().Name))
		return nil, ctrl.Result{}, nil
	case err != nil:
		return nil, ctrl.Result{}, fmt.Errorf("reading the Node of Machine %s: %w", d.Machine.Name, err)
	case node == nil && d.HoldUntilTainted:
		d.NoNode(fmt.Sprintf("%s. If the Node exists but has no providerID, check that the cloud controller manager tolerates the taint %s",
			noNodeMessage, v1alpha1.PendingTaint))
	case node == nil:
		d.NoNode(noNodeMessage)
	}
	return node, ctrl.Result{}, nil
}

// reconcileNode plans the taint changes from the cached Node and applies them.
func (k *Keeper) reconcileNode(ctx context.Context, d *Declaration) (ctrl.Result, error) {
	if len(d.Invalid) > 0 {
		defer d.markInvalid()
	}
	node, result, err := k.getCachedNode(ctx, d)
	if node == nil {
		return result, err
	}
	d.checkRegistration(node)
	if err := k.checkGates(ctx, d, node); err != nil {
		return ctrl.Result{}, err
	}
	plan := d.plan(node)
	if d.shouldSkipWrite(node, plan) {
		d.reportUnwritten(node, plan)
		return ctrl.Result{}, nil
	}
	err = k.Clusters.Do(ctx, d.clusterKey(), func(live client.Client) error { return k.applyWithRetry(ctx, d, live, node, plan) })
	if err == nil || errors.Is(err, errOutdated) {
		return ctrl.Result{}, nil
	}
	d.observeNode(node, plan)
	if errors.Is(err, taints.ErrNodeGone) {
		d.NoNode(fmt.Sprintf("Node %s was deleted", node.Name))
		return ctrl.Result{}, nil
	}
	return k.handleRequestError(ctx, d, err)
}

// plan computes the changes to the Node's taints. While the declared taints are invalid, the plan keeps the
// previously applied taints and the holdUntilTainted startup taint, but still removes the shutdownWhenIdle
// taint after a cancelled shutdown.
func (d *Declaration) plan(node *corev1.Node) taints.Plan {
	desired, invalid := d.Taints, len(d.Invalid) > 0
	if invalid {
		desired = recordedTaints(node)
	}
	_, closed := taints.Closed(node, v1alpha1.ClosingTaint)
	return taints.ForWithOptions(node, desired, taints.Options{KeepPending: invalid || len(d.pendingGates) > 0 || d.Closing && !closed, KeepClosing: d.InGracePeriod})
}

// shouldSkipWrite reports whether the Node must not, or need not, be written. A Node is not tainted before it is
// Ready, because the Pods that make it Ready may not tolerate the declared taints.
func (d *Declaration) shouldSkipWrite(node *corev1.Node, plan taints.Plan) bool {
	return !util.IsNodeReady(node) || !node.DeletionTimestamp.IsZero() || plan.Empty() || d.isFrozen(node)
}

// applyWithRetry applies a plan to the Node. After a conflict, it reads the Node from the API server and plans
// again, because the cache may not even show the controller's own last write.
func (k *Keeper) applyWithRetry(ctx context.Context, d *Declaration, live client.Client, node *corev1.Node, plan taints.Plan) error {
	if err := d.readAether(ctx, live, node); err != nil {
		return err
	}
	// Check for a stale cached spec only once, not on every attempt. The check queries the management cluster,
	// which delays the Node write and makes another conflict more likely.
	checkAtAttempt := 1
	if d.New {
		checkAtAttempt = 2
	}
	for attempt := 1; !d.shouldSkipWrite(node, plan); attempt++ {
		if attempt == checkAtAttempt {
			switch outdated, err := d.Outdated(ctx); {
			case err != nil:
				return fmt.Errorf("%w: %w", errManagementCluster, err)
			case outdated:
				return errOutdated
			}
		}
		after, err := taints.Apply(ctx, live, node, d.withAetherTaint(node, plan))
		if err == nil {
			k.recordWrite(ctx, d, after, plan)
			return nil
		}
		if !errors.Is(err, taints.ErrStale) || attempt == maxWriteAttempts {
			return err
		}
		key := client.ObjectKeyFromObject(node)
		node = &corev1.Node{}
		switch err := live.Get(ctx, key, node); {
		case apierrors.IsNotFound(err):
			return fmt.Errorf("%w: %w", taints.ErrNodeGone, err)
		case err != nil:
			return fmt.Errorf("reading Node %s: %w", key.Name, err)
		case !d.isMachineNode(node):
			return errOutdated
		}
		plan = d.plan(node)
	}
	d.reportUnwritten(node, plan)
	return nil
}

// recordWrite reports a successful Node write in the log, the metrics, an Event and the conditions.
func (k *Keeper) recordWrite(ctx context.Context, d *Declaration, node *corev1.Node, plan taints.Plan) {
	ctrl.LoggerFrom(ctx).Info("Applied taints", "Node", node.Name, "change", plan.Summary())
	nodeWrites.WithLabelValues(writeReason(plan)).Inc()
	observeDelay(conditions.GetReason(d.Object, v1alpha1.NodeTaintedCondition), node, time.Now())
	if len(plan.Added)+len(plan.Updated)+len(plan.Removed) > 0 {
		k.Recorder.Eventf(d.Object, corev1.EventTypeNormal, v1alpha1.NodeTaintsAppliedEvent, "Node %s: %s", node.Name, plan.Summary())
	}
	if plan.RecordError != nil {
		ctrl.LoggerFrom(ctx).Error(plan.RecordError, "Replaced the Node's invalid taint ownership annotation; previously applied taints stay on the Node but are no longer managed", "Node", node.Name)
	}
	d.reportNode(node, plan)
}
