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
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

const (
	// earlyPodsDelay is the time from a late taint until the Node's Pods are checked. It lets the bindings arrive that the
	// scheduler chose before it saw the taint. The Nodes of one Cluster share a list of Pods for sharedPodsMaxAge, which
	// is shorter, so that each Node's list is at least two seconds younger than its taint.
	earlyPodsDelay   = 5 * time.Second
	sharedPodsMaxAge = 3 * time.Second
	// maxSharedPods limits the shared list. In a cluster with more Pods, a list for each Node is cheaper.
	maxSharedPods = 2000
	// evictionRetryDelay is the time between two attempts to evict a Pod.
	evictionRetryDelay = 30 * time.Second
)

// earlyPodChecks holds the progress of the Nodes that have late taints. The zero value is ready to use.
type earlyPodChecks struct {
	nodes memo.Expiring[types.UID, earlyPodCheck]
	// shared holds the early Pods of each Node that had late taints at the time of the list.
	shared memo.Reads[client.ObjectKey, map[types.UID][]corev1.Pod]
}

type earlyPodCheck struct {
	due time.Time
	// warning is the last Warning about the Pods that remain.
	warning string
}

// evictEarlyPods evicts the Pods that have reached a new Node before its taints, and then removes the Node's late-taints
// annotation. It returns the delay until its next attempt, or zero. A failure does not affect the status of the taints.
func (k *Keeper) evictEarlyPods(ctx context.Context, req reconcile.Request, in decide.Input, node *corev1.Node, now time.Time) time.Duration {
	if !hasLateTaints(node) {
		return 0
	}

	check, isKnown := k.earlyPods.nodes.Get(node.UID)
	if !isKnown {
		check.due = now.Add(earlyPodsDelay)
	}
	defer func() { k.earlyPods.nodes.Set(node.UID, check, 10*evictionRetryDelay) }()
	if now.Before(check.due) {
		return check.due.Sub(now)
	}

	isFinished := false
	result := k.Do(ctx, req, in.Cluster, func(ctx context.Context) (err error) {
		isFinished, err = k.checkPods(ctx, in, node, &check, now)
		return err
	})
	if result.Err != nil {
		ctrl.LoggerFrom(ctx).Error(result.Err, "Failed to evict the Pods that came before the taints; will retry", "Node", klog.KObj(node))
	}
	if result.Outcome == workload.Waiting && result.Err == nil {
		return result.RetryAfter
	}

	check.due = now.Add(evictionRetryDelay) // After a success too, because the cache can still show the annotation.
	if isFinished {
		return 0
	}
	return evictionRetryDelay
}

func hasLateTaints(node *corev1.Node) bool {
	return node.Annotations[v1alpha1.LateTaintsAnnotation] != ""
}

// checkPods makes one attempt to evict the early Pods of a Node. It reports whether no further attempt is needed.
func (k *Keeper) checkPods(ctx context.Context, in decide.Input, node *corev1.Node, check *earlyPodCheck, now time.Time) (isFinished bool, err error) {
	cluster := client.ObjectKeyFromObject(in.Cluster)
	early, err := k.listEarlyPods(ctx, cluster, node, now)
	if err != nil {
		return false, fmt.Errorf("listing the Pods of Node %s: %w", node.Name, err)
	}

	late := taints.Join(decide.LateTaints(node), ", ")
	result, err := eviction.Early(ctx, k.Clusters, cluster, early)
	for _, pod := range result.Evicted {
		k.Recorder.Eventf(in.Object, corev1.EventTypeNormal, v1alpha1.EarlyPodEvictedEvent, "Evicted Pod %s, which reached Node %s before the taint %s", pod, node.Name, late)
	}
	if err != nil {
		return false, err
	}

	warning := describeRemaining(node, late, result)
	if warning != "" && warning != check.warning {
		k.Recorder.Event(in.Object, corev1.EventTypeWarning, v1alpha1.EarlyPodsRemainEvent, warning)
		check.warning = warning
	}
	if len(result.Refused) > 0 {
		return false, nil
	}

	err = k.Clusters.Do(ctx, cluster, func(live client.Client) error { return removeLateTaintsAnnotation(ctx, live, node) })
	return err == nil, err
}

// describeRemaining returns the Warning about the early Pods that are still on a Node, or "".
func describeRemaining(node *corev1.Node, late string, result eviction.Result) string {
	if len(result.Kept)+len(result.Refused) == 0 {
		return ""
	}

	message := fmt.Sprintf("Pods reached Node %s before the taint %s, which they do not tolerate", node.Name, late)
	if len(result.Kept) > 0 {
		message += fmt.Sprintf(". These Pods stay, because an eviction could lose their work: %s. Delete them if they must not run there", status.JoinTruncated(result.Kept))
	}
	if len(result.Refused) > 0 {
		message += ". The manager keeps trying to evict these Pods, which a disruption budget or a webhook protects: " + status.JoinTruncated(result.Refused)
	}
	return message
}

// removeLateTaintsAnnotation needs no current Node, so it cannot conflict with the kubelet's writes.
func removeLateTaintsAnnotation(ctx context.Context, live client.Client, node *corev1.Node) error {
	patch := fmt.Appendf(nil, `{"metadata":{"uid":%q,"annotations":{%q:null}}}`, node.UID, v1alpha1.LateTaintsAnnotation)
	err := live.Patch(ctx, node.DeepCopy(), client.RawPatch(types.MergePatchType, patch), client.FieldOwner(taints.NewNodeFieldManager))
	return client.IgnoreNotFound(err)
}

// listEarlyPods returns the early Pods of a Node. Nodes that have started together share one request.
func (k *Keeper) listEarlyPods(ctx context.Context, cluster client.ObjectKey, node *corev1.Node, now time.Time) ([]corev1.Pod, error) {
	byNode, err := k.earlyPods.shared.Get(ctx, cluster, memo.Freshness{MaxAge: sharedPodsMaxAge, Now: now}, func() (map[types.UID][]corev1.Pod, error) {
		return k.listForAllNodes(ctx, cluster)
	})
	early, isShared := byNode[node.UID]
	if err != nil || isShared {
		return early, err
	}

	list, err := k.listPods(ctx, cluster, client.MatchingFields{"spec.nodeName": node.Name})
	return decide.EarlyPods(node, list.Items), err
}

// listForAllNodes returns the early Pods of each Node that has late taints. It returns nil if there is only one such Node,
// or if the cluster has too many Pods.
func (k *Keeper) listForAllNodes(ctx context.Context, cluster client.ObjectKey) (map[types.UID][]corev1.Pod, error) {
	all, _ := k.List(cluster)
	waiting := slices.DeleteFunc(all, func(node corev1.Node) bool { return !hasLateTaints(&node) })
	if len(waiting) <= 1 {
		return nil, nil
	}

	list, err := k.listPods(ctx, cluster, client.Limit(maxSharedPods))
	if err != nil || list.Continue != "" {
		return nil, err
	}

	byNode := map[types.UID][]corev1.Pod{}
	for i := range waiting {
		byNode[waiting[i].UID] = decide.EarlyPods(&waiting[i], list.Items)
	}
	return byNode, nil
}

func (k *Keeper) listPods(ctx context.Context, cluster client.ObjectKey, option client.ListOption) (*corev1.PodList, error) {
	list := &corev1.PodList{}
	return list, k.Clusters.Do(ctx, cluster, func(live client.Client) error { return live.List(ctx, list, option) })
}
