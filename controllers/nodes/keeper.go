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

// Package nodes brings the declared taints to the Node of a Machine. The nodetaints and topologytaints controllers
// share it. [Reconcile] has four steps: it observes the Node, plans the changes with [decide.For], writes them, and
// computes the status with [report.Of]. It also evicts the Pods that have reached a Node before its taints.
//
// Changes are planned from the cached Node and sent in a single request. After a conflict, the Node
// is read again without the cache. The applied-taints annotation is part of the same request, so a crash
// cannot lose track of a taint.
package nodes

import (
	"cmp"
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// Keeper reconciles the taints of workload cluster Nodes on behalf of one controller.
type Keeper struct {
	workload.Nodes
	// APIReader reads from the management cluster without the cache. It is used before writes that stale data would
	// make unsafe.
	APIReader client.Reader
	// StatusCache is shared by the controllers that write the status of the same objects.
	StatusCache *status.WriteCache
	// Recorder emits Events.
	Recorder record.EventRecorder
	// Deletions shows whether a Node has stopped with its Machine. The controller fills it.
	Deletions leftbehind.MachineDeletions
	// PendingGates returns the names of the NodeGates that may still have to taint a new Node.
	PendingGates func(context.Context, *clusterv1.Cluster, *corev1.Node) ([]string, error)

	// restores is kept in memory, so the counts start over when the manager restarts.
	restores memo.Expiring[types.UID, decide.Restores]
	// earlyPods is kept in memory too. After a restart, the Nodes' late-taints annotations show which checks remain.
	earlyPods memo.Expiring[types.UID, earlyPodCheck]
	evictor   eviction.Evictor
}

// CloserOf returns a Closer that uses the clients of a Keeper.
func CloserOf(k *Keeper) leftbehind.Closer {
	return leftbehind.Closer{Nodes: &k.Nodes, APIReader: k.APIReader, Recorder: k.Recorder, Deletions: &k.Deletions}
}

// OutdatedFunc reports whether the cached objects that declare the taints are stale. If so, the Node is not changed,
// and the update of the cache triggers another reconcile.
type OutdatedFunc func(context.Context) (bool, error)

// Reconcile applies the declared taints to the Machine's Node. req is the request that the controller is reconciling.
// The caller must store the report, even after an error.
func Reconcile(ctx context.Context, k *Keeper, req reconcile.Request, in decide.Input, isOutdated OutdatedFunc) (report.Report, error) {
	in.OmitStartupKeys()

	var first, last decide.Decision
	result := k.Do(ctx, req, in.Cluster, func(ctx context.Context) (err error) {
		first, last, err = k.reconcileNode(ctx, in, isOutdated)
		return err
	})

	outcome := report.Outcome{First: first, Last: last, Result: result}
	node := cmp.Or(last.Node, first.Node)
	if node != nil && result.Outcome == workload.Done {
		wasWritten := first.State == decide.Due
		outcome.EarlyPods = k.checkEarlyPods(ctx, req, in, node, wasWritten, time.Now())
	}
	return report.Of(in, outcome, time.Now()), result.Err
}

// reconcileNode returns the decisions about the Node before and after the write.
func (k *Keeper) reconcileNode(ctx context.Context, in decide.Input, isOutdated OutdatedFunc) (first, last decide.Decision, err error) {
	snapshot, err := k.observe(ctx, in)
	if err != nil {
		unchecked := decide.Decision{State: decide.Unchecked, Node: snapshot.Node}
		return unchecked, unchecked, err
	}

	first = decide.For(in, snapshot)
	if first.State != decide.Due {
		return first, first, nil
	}

	last, err = k.write(ctx, in, snapshot, first, isOutdated)
	return first, last, err
}
