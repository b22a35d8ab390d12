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
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// idlePollInterval is the interval between checks of whether a Node is idle. The first check also waits this
// long after the Node is tainted against new Pods, because the scheduler may have just selected the Node for
// a Pod.
const idlePollInterval = 10 * time.Second

// Close implements shutdownWhenIdle. It adds a NoSchedule taint to keep new Pods off the Machine's Node, and
// sets d.Work to the Pods that still run there. since is the start of the shutdown. Both since and now come
// from the clock that evaluates schedules.
func (k *Keeper) Close(ctx context.Context, req reconcile.Request, d *Declaration, since, now time.Time) (ctrl.Result, error) {
	if d.nodeKey().Name == "" {
		return ctrl.Result{}, nil // If Cluster API finds a Node later, the Machine update triggers a reconcile.
	}
	return k.withCluster(ctx, req, d, func(ctx context.Context, d *Declaration) (ctrl.Result, error) {
		return k.checkIdle(ctx, d, v1alpha1.ClosingTaint, since, now)
	})
}

func (k *Keeper) checkIdle(ctx context.Context, d *Declaration, key string, since, now time.Time) (ctrl.Result, error) {
	d.Work = nil // The Node does not count as idle if its Pods cannot be listed.
	node, result, err := k.getCachedNode(ctx, d)
	if node == nil {
		if err == nil && result.IsZero() {
			d.setWork(nil, since) // A deleted Node has no Pods, so it is idle.
		}
		return result, err
	}
	added, closed := taints.Closed(node, key)
	if !closed {
		return k.addClosingTaint(ctx, d, node, key, now)
	}
	if firstCheck := added.Add(idlePollInterval); now.Before(firstCheck) {
		return ctrl.Result{RequeueAfter: firstCheck.Sub(now)}, nil
	}
	return k.countPods(ctx, d, since)
}

func (k *Keeper) countPods(ctx context.Context, d *Declaration, since time.Time) (ctrl.Result, error) {
	blocking, err := k.BlockingPods(ctx, d.Cluster, d.Machine)
	if err != nil {
		return k.handleRequestError(ctx, d, fmt.Errorf("listing the Pods of Node %s: %w", d.nodeKey().Name, err))
	}
	d.setWork(blocking, since)
	return ctrl.Result{RequeueAfter: idlePollInterval}, nil
}

func (d *Declaration) setWork(pods []string, since time.Time) {
	d.Work = &v1alpha1.NodeWork{ShutdownSince: metav1.NewTime(since).Rfc3339Copy(), Pods: ptr.To(int32(len(pods)))}
	if len(pods) > 0 {
		d.Work.Example = slices.Min(pods) // Always pick the same Pod, to avoid a status write on every check.
	}
}

func (k *Keeper) addClosingTaint(ctx context.Context, d *Declaration, node *corev1.Node, key string, now time.Time) (ctrl.Result, error) {
	err := k.Clusters.Do(ctx, d.clusterKey(), func(live client.Client) error {
		_, err := taints.Write(ctx, live, node, v1alpha1.NodeFieldManager, taints.Close(key, now))
		return err
	})
	switch {
	case errors.Is(err, taints.ErrNodeGone):
		return ctrl.Result{}, nil
	case err != nil:
		return k.handleRequestError(ctx, d, err)
	}
	ctrl.LoggerFrom(ctx).Info("Tainted the Node to keep new Pods off it; the Machine will be deleted when the Node is idle", "Node", node.Name)
	nodeWrites.WithLabelValues("added").Inc()
	k.Recorder.Eventf(d.Object, corev1.EventTypeNormal, v1alpha1.NodeTaintsAppliedEvent, "Node %s: added %s:%s",
		node.Name, key, corev1.TaintEffectNoSchedule)
	return ctrl.Result{RequeueAfter: idlePollInterval}, nil
}
