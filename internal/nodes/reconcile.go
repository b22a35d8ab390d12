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

// Package nodes keeps declared taints on the Nodes of workload clusters, for every
// controller that has some to declare.
//
// A Node is watched in its cluster through Cluster API's ClusterCache; nothing polls but
// what waits for one to be idle. A plan is made from the Node as cached, and only where it is not
// empty one request is sent. The API server refuses it where the Node has changed since: then the
// Node itself is read. The record of what is ours stands on the Node and is written in that same
// request, so that a crash at any instant loses nothing.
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
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/access"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

const (
	// crowdedRetry is for those that wait for their turn and were overlooked: one that
	// was let in instead of them had nothing to do there.
	limiterRetry = 5 * time.Second
	// requestTimeout bounds what one reconcile asks of a workload cluster, and
	// cacheTimeout the wait for the cache of its Nodes to be filled.
	requestTimeout   = 5 * time.Second
	cacheSyncTimeout = 250 * time.Millisecond
	// writeAttempts bounds how often one reconcile writes a Node that others keep changing;
	// the Node's own event brings the next reconcile.
	maxWriteAttempts = 5
)

var (
	// errOutdated says that something has happened that forbids or changes a write.
	errOutdated = errors.New("something has happened since the caches were read")
	// errManagement marks errors that say nothing of the workload cluster.
	errManagementCluster = errors.New("asking the management cluster first")
)

// Keeper keeps taints on Nodes for one controller.
type Keeper struct {
	// APIReader reads the management cluster's API server, where a stale answer would do harm.
	APIReader client.Reader
	// StatusCache is shared by the controllers that write the status of the same objects. It is optional.
	StatusCache *status.WriteCache
	// Clusters connects to workload clusters.
	Clusters access.Clusters
	// Recorder takes the Events.
	Recorder record.EventRecorder
	// Requests maps the Nodes of a Cluster to what the controller reconciles.
	Requests func(cluster client.ObjectKey) handler.MapFunc

	controller controller.Controller
	limiter    *clusterLimiter
}

// Source puts those that waited for their turn at a cluster back into the queue of the controller,
// which reconciles so many at once.
func (k *Keeper) Source(workers int) source.Source {
	k.limiter = newClusterLimiter(workers)
	return k.limiter.source()
}

// Conditions are the types of the conditions that a Keeper sets.
var Conditions = []string{v1alpha1.NodeTaintedCondition, v1alpha1.TaintOwnershipConflictCondition, v1alpha1.NodeHeldCondition}

// Declaration is what is declared for the Node of a Machine.
type Declaration struct {
	// Object is told what came of it, by conditions and Events.
	Object status.Object
	// Cluster and Machine lead to the Node.
	Cluster *clusterv1.Cluster
	Machine *clusterv1.Machine
	// Taints are to be on the Node, and Invalid says why they cannot be: then those that
	// it has of us stand.
	Taints  []v1alpha1.NodeTaint
	Invalid field.ErrorList
	// Clashes are taints that are declared twice, with two values.
	Clashes []taints.Conflict
	// Outdated asks the API server whether something has happened, unseen by the caches,
	// that forbids or changes a write. What happened is an event, which brings the next
	// reconcile.
	Outdated func(context.Context) (bool, error)
	// New tells that the declaration brought this reconcile, and no change of the Node, which may be known
	// before what forbids a write. Then Outdated is asked only once the Node turns out to have changed.
	New bool
	// HoldUntilTainted is true if the Node is expected to register with the pending taint.
	HoldUntilTainted bool
	// InGracePeriod is true while the Machine waits to be deleted. Only a Node that was never tainted is written then.
	InGracePeriod bool
	// Closing is true if the Node must accept no new Pods during the grace period. The pending taint then stays
	// until [Keeper.Close] has added the closing taint.
	Closing bool

	// NodeRef and Applied are the Node and its record as last seen.
	NodeRef *v1alpha1.NodeReference
	Applied []v1alpha1.NodeTaint
	// Work is what Close found on the Node; nil: that is not known.
	Work *v1alpha1.NodeWork
	// Seen: it was found out now what is on the Node, or that there is none. Else what was said of it stands,
	// but where its cluster cannot be reached.
	Seen bool

	// held is true if this reconcile saw the pending taint on the Node and did not remove it.
	held bool
}

func (d *Declaration) clusterKey() client.ObjectKey { return client.ObjectKeyFromObject(d.Cluster) }

// nodeKey is the Node that Cluster API found for the Machine.
func (d *Declaration) nodeKey() client.ObjectKey {
	return client.ObjectKey{Name: d.Machine.Status.NodeRef.Name}
}

// Keep plans and applies, and says in the conditions what came of it. req is what the
// controller reconciles.
func (k *Keeper) Keep(ctx context.Context, req reconcile.Request, d *Declaration) (ctrl.Result, error) {
	result, err := k.withCluster(ctx, req, d, k.reconcileNode)
	untilWarning := d.reportHold(time.Now())
	if err != nil {
		return result, err
	}
	return util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: untilWarning}), nil
}

// visit goes to the workload cluster where that answers and it is the reconcile's turn.
func (k *Keeper) withCluster(ctx context.Context, req reconcile.Request, d *Declaration, action func(context.Context, *Declaration) (ctrl.Result, error)) (ctrl.Result, error) {
	// Watches end with the connection: asking for them again is how they come back.
	switch err := k.watchNodes(ctx, d.clusterKey()); {
	case errors.Is(err, clustercache.ErrClusterNotConnected) && conditions.Has(d.Object, v1alpha1.NodeTaintedCondition) && k.Clusters.Untried(ctx, d.Cluster):
		return ctrl.Result{RequeueAfter: access.Retry}, nil
	case errors.Is(err, clustercache.ErrClusterNotConnected):
		d.markUnreachable(k.Clusters.WhyUnreachable(ctx, d.clusterKey()))
		return ctrl.Result{}, nil // The connection is an event.
	case k.isUnreachable(ctx, d):
		d.markUnreachable(k.Clusters.WhyUnreachable(ctx, d.clusterKey()))
		return ctrl.Result{RequeueAfter: access.Retry}, nil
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

// silent tells whether the workload cluster leaves requests unanswered: then none is
// sent, since each would hold a worker until it times out.
func (k *Keeper) isUnreachable(ctx context.Context, d *Declaration) bool {
	return k.Clusters.Silent(ctx, d.clusterKey(), time.Now()) ||
		k.limiter.timedOutSince(d.clusterKey(), k.Clusters.GetHealthCheckingState(ctx, d.clusterKey()).LastProbeSuccessTime)
}

// read returns the Node as it is cached. Where it is not, the conditions say why.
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

// keepNode applies the plan for the Node as it is cached.
func (k *Keeper) reconcileNode(ctx context.Context, d *Declaration) (ctrl.Result, error) {
	if len(d.Invalid) > 0 {
		defer d.markInvalid()
	}
	node, result, err := k.getCachedNode(ctx, d)
	if node == nil {
		return result, err
	}
	d.checkRegistration(node)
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
// previously applied taints and the pending taint, but still removes a closing taint that is no longer needed.
func (d *Declaration) plan(node *corev1.Node) taints.Plan {
	desired, invalid := d.Taints, len(d.Invalid) > 0
	if invalid {
		desired = recordedTaints(node)
	}
	_, closed := taints.Closed(node)
	return taints.ForWithOptions(node, desired, taints.Options{KeepPending: invalid || d.Closing && !closed, KeepClosing: d.InGracePeriod})
}

// settled tells whether a Node is to be left as it is. One that is not Ready may need Pods for that which do
// not tolerate the taints.
func (d *Declaration) shouldSkipWrite(node *corev1.Node, plan taints.Plan) bool {
	return !util.IsNodeReady(node) || !node.DeletionTimestamp.IsZero() || plan.Empty() || d.isFrozen(node)
}

// write applies the plan for a Node, and for the one that is there now where the API server says that it
// has changed: the cache may be older than our own last write.
func (k *Keeper) applyWithRetry(ctx context.Context, d *Declaration, live client.Client, node *corev1.Node, plan taints.Plan) error {
	// Once is enough, and leaves less time between reading a Node and writing it for others to come first.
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
		after, err := taints.Apply(ctx, live, node, plan)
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

// applied tells of a write that was made.
func (k *Keeper) recordWrite(ctx context.Context, d *Declaration, node *corev1.Node, plan taints.Plan) {
	ctrl.LoggerFrom(ctx).Info("Applied taints", "Node", node.Name, "change", plan.Summary())
	nodeWrites.WithLabelValues(writeReason(plan)).Inc()
	observeDelay(conditions.GetReason(d.Object, v1alpha1.NodeTaintedCondition), node, time.Now())
	if len(plan.Added)+len(plan.Updated)+len(plan.Removed) > 0 {
		k.Recorder.Eventf(d.Object, corev1.EventTypeNormal, v1alpha1.NodeTaintsAppliedEvent, "Node %s: %s", node.Name, plan.Summary())
	}
	if plan.RecordError != nil {
		ctrl.LoggerFrom(ctx).Error(plan.RecordError, "The ownership record on the Node was unreadable and is replaced; taints applied before it broke stay and count as somebody else's", "Node", node.Name)
	}
	d.reportNode(node, plan)
}
