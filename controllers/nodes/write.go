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

package nodes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// maxWriteAttempts limits how often one reconcile tries to write a Node that keeps changing. After that, the
// reconcile is requeued.
const maxWriteAttempts = 5

// errOutdated means that a Node write was skipped because it was planned from stale cached objects.
var errOutdated = errors.New("the cached objects are out of date")

// OutdatedFunc reports whether the cached objects that declare the taints are stale. If so, the Node is not changed,
// and the update of the cache triggers another reconcile.
type OutdatedFunc func(context.Context) (bool, error)

// reconcile brings what the input declares to the Machine's Node. req is the request that the controller is reconciling.
// The caller must store the report, even after an error.
func (k *Keeper) reconcile(ctx context.Context, req reconcile.Request, in decide.Input, isOutdated OutdatedFunc) (report.Report, error) {
	in.OmitStartupKeys()

	var o report.Outcome
	var s decide.Snapshot
	isCurrent := false
	o.Result = k.Do(ctx, req, in.Cluster, func(ctx context.Context) (err error) {
		if s, err = k.observe(ctx, in); err != nil {
			o.First = decide.Decision{State: decide.Unchecked, Node: s.Node}
			o.Last = o.First
			return err
		}

		o.First = decide.For(in, s)
		o.Last, isCurrent = o.First, !s.SearchFailed
		if o.First.State == decide.Due {
			o.Last, err = k.applyTaints(ctx, in, s, o.First, isOutdated)
			s.Node, isCurrent = cmp.Or(o.Last.Node, s.Node), o.Last.Node != nil
		}
		return err
	})

	if s.Node != nil && o.Result.Outcome == workload.Done && in.Scope.HasDeclaredTaints() {
		check := k.checkEarlyPods(ctx, req, in, s.Node, o.First.State == decide.Due, time.Now())
		o.EarlyPods, s.HasNoEarlyPods = check.EarlyPods, check.foundNone
	}

	switch {
	case isCurrent: // A declared taint that is refused must not keep the Node from being closed or cordoned.
		o.Shutdown = k.continueShutdown(ctx, req, in, s)
	case o.Result.Outcome == workload.Done: // The cache is stale or unreadable, and its update triggers another reconcile.
		o.Shutdown.Outcome = workload.Waiting
	default:
		o.Shutdown.Outcome, o.Shutdown.Message = o.Result.Outcome, o.Result.Message
	}
	return report.Of(in, o, time.Now()), errors.Join(o.Result.Err, o.Shutdown.Err)
}

// write is the only function that changes the Node of a Machine. It applies the plan of a decision that is due, and otherwise
// sends the patch. Either is one request, which fails if the Node has changed since it was read.
func (k *Keeper) write(ctx context.Context, live client.Client, in decide.Input, d decide.Decision) (written *corev1.Node, err error) {
	plan := d.Plan
	if d.State == decide.Due {
		written, err = taints.Apply(ctx, live, d.Node, plan)
	} else {
		plan = d.Patch.Taints
		written, err = taints.Write(ctx, live, d.Patch.Before, d.Patch.FieldManager, d.Patch.After.DeepCopyInto)
	}

	if err == nil && !plan.Empty() {
		workload.ReportTaints(ctx, k.Recorder, in.Object, written, plan)
	}
	return written, err
}

// applyTaints applies a decision that is due, and returns the decision that describes the Node afterwards.
func (k *Keeper) applyTaints(ctx context.Context, in decide.Input, s decide.Snapshot, due decide.Decision, isOutdated OutdatedFunc) (decide.Decision, error) {
	var last decide.Decision
	err := k.Clusters.Do(ctx, client.ObjectKeyFromObject(in.Cluster), func(live client.Client) (err error) {
		last, err = k.applyWithRetry(ctx, live, in, s, isOutdated)
		return err
	})

	switch {
	case err == nil:
		return last, nil
	case errors.Is(err, errOutdated): // The update of the cache triggers another reconcile.
		return decide.Decision{State: decide.Unchecked, Contest: due.Contest}, nil
	case errors.Is(err, taints.ErrNodeGone):
		return decide.Decision{State: decide.Missing, WhyMissing: fmt.Sprintf("Node %s was deleted", s.Node.Name), Contest: due.Contest}, nil
	default:
		return due, err
	}
}

// applyWithRetry writes the Node. After a conflict, it reads the Node from the API server and decides again, because
// the cache may not even show the controller's own last write.
func (k *Keeper) applyWithRetry(ctx context.Context, live client.Client, in decide.Input, s decide.Snapshot, isOutdated OutdatedFunc) (d decide.Decision, err error) {
	if taints.IsHeld(s.Node) { // The write that ends the hold may have to add Aether's startup taint.
		s.Aether, err = k.readAether(ctx, live, in, s.Node)
		if err != nil {
			return d, err
		}
	}

	// Check for a stale cached spec only once, not on every attempt. The check queries the management cluster,
	// which delays the Node write and makes another conflict more likely.
	outdated, err := isOutdated(ctx)
	if err != nil {
		return d, fmt.Errorf("%w: %w", workload.ErrManagementCluster, err)
	}
	if outdated {
		return d, errOutdated
	}

	for attempt := 1; ; attempt++ {
		d = decide.For(in, s)
		if d.State != decide.Due {
			return d, nil
		}

		written, err := k.write(ctx, live, in, d)
		if err == nil {
			observeInitialTaintDelay(in, s.Node, time.Now())
			return k.countRestores(d, written), nil
		}
		if !errors.Is(err, taints.ErrStale) || attempt == maxWriteAttempts {
			return d, err
		}

		s.Node, err = readAgain(ctx, live, in.Machine, s.Node)
		if err != nil {
			return d, err
		}
	}
}

// readAgain reads a Node from the API server. It returns errOutdated if the rest of the snapshot no longer applies.
func readAgain(ctx context.Context, live client.Reader, machine *clusterv1.Machine, before *corev1.Node) (*corev1.Node, error) {
	node := &corev1.Node{}
	err := live.Get(ctx, client.ObjectKeyFromObject(before), node)
	switch {
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("%w: %w", taints.ErrNodeGone, err)
	case err != nil:
		return nil, fmt.Errorf("reading Node %s: %w", before.Name, err)
	case taints.IsHeld(node) && !taints.IsHeld(before): // It has registered again, and its gates have not been checked.
		return nil, errOutdated
	case capi.LinkOf(machine, node) != capi.Certain:
		return nil, errOutdated
	}
	return node, nil
}

// readAether lets the Nodes that are released together share the answer that their Cluster lacks Aether.
func (k *Keeper) readAether(ctx context.Context, live client.Reader, in decide.Input, node *corev1.Node) (*gate.AetherAgent, error) {
	cluster := client.ObjectKeyFromObject(in.Cluster)
	if lacksAether, _ := k.lacksAether.Get(cluster); lacksAether {
		return nil, nil
	}

	agent, err := workload.ReadAetherAgent(ctx, live, node)
	k.lacksAether.Set(cluster, agent == nil && err == nil, time.Second)
	return agent, err
}

// countRestores remembers the taints that a write has restored, and returns the decision that describes the written Node.
func (k *Keeper) countRestores(d decide.Decision, written *corev1.Node) decide.Decision {
	earlier, _ := k.restores.Get(written.UID)
	settled, restores := decide.AfterWrite(d, written, earlier, time.Now())
	if len(restores) > 0 {
		k.restores.Set(written.UID, restores, gate.ConflictMemory)
	}
	return settled
}
