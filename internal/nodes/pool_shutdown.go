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
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// AdvanceShutdown performs the current stage of shutdownWhenIdle on the Node of a pool's Machine, and returns
// the state to store on the Machine. now comes from the clock that evaluates schedules.
func AdvanceShutdown(ctx context.Context, k *Keeper, cluster *clusterv1.Cluster, machine *clusterv1.Machine, now time.Time) (pool.Shutdown, ctrl.Result, error) {
	state := pool.ShutdownOf(machine)
	if state.Stage == pool.Reopening && HasNoNode(machine) {
		return pool.Shutdown{}, ctrl.Result{}, nil
	}
	if !machine.Status.NodeRef.IsDefined() {
		return state, ctrl.Result{}, nil
	}
	// The Keeper reports failures in the NodeTainted condition, which on the real Machine is about nodeTaints.
	report := &clusterv1.Machine{ObjectMeta: machine.ObjectMeta}
	d := &Declaration{Object: report, Cluster: cluster, Machine: machine, Work: &v1alpha1.NodeWork{Pods: state.Pods, Example: state.Example}}
	req := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(machine)}
	result, err := k.withCluster(ctx, req, d, func(ctx context.Context, d *Declaration) (ctrl.Result, error) {
		// Only a new attempt clears the problem. If waiting for the limiter did, that write would trigger a retry
		// without backoff.
		state.Problem = ""
		switch state.Stage {
		case pool.Counting:
			return k.countPods(ctx, d, now)
		case pool.Closing:
			return k.checkIdle(ctx, d, v1alpha1.PoolClosingTaint, now, now)
		case pool.Reopening:
			if err := k.reopen(ctx, d); err != nil {
				return k.handleRequestError(ctx, d, err)
			}
			state.Stage = ""
		}
		return ctrl.Result{}, nil
	})
	work := ptr.Deref(d.Work, v1alpha1.NodeWork{})
	state.Pods, state.Example = work.Pods, work.Example
	state.Problem = cmp.Or(conditions.GetMessage(report, v1alpha1.NodeTaintedCondition), state.Problem)
	return state, result, err
}

// reopen removes the closing taint. It reads the Node from the API server, because the cache may not show the
// taint yet.
func (k *Keeper) reopen(ctx context.Context, d *Declaration) error {
	return client.IgnoreNotFound(k.Clusters.Do(ctx, d.clusterKey(), func(live client.Client) error {
		node := &corev1.Node{}
		if err := live.Get(ctx, d.nodeKey(), node); err != nil {
			return err
		}
		if _, closed := taints.Closed(node, v1alpha1.PoolClosingTaint); !closed {
			return nil
		}
		if _, err := taints.Write(ctx, live, node, v1alpha1.NodeFieldManager, taints.Reopen(v1alpha1.PoolClosingTaint)); err != nil {
			return err
		}
		nodeWrites.WithLabelValues("removed").Inc()
		k.Recorder.Eventf(d.Object, corev1.EventTypeNormal, v1alpha1.NodeTaintsAppliedEvent, "Node %s: removed %s:%s",
			node.Name, v1alpha1.PoolClosingTaint, corev1.TaintEffectNoSchedule)
		return nil
	}))
}
