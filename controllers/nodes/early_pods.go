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
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/replicas"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
)

const (
	// earlyPodsDelay is the time from a late taint until the Node's Pods are checked. It lets the bindings arrive that the
	// scheduler chose before it saw the taint.
	earlyPodsDelay = 5 * time.Second
	// recheckInterval is the time between two checks of a Node on which early Pods remain.
	recheckInterval = 30 * time.Second
	// slowRecheckInterval replaces it while evictions are running, so that the Warning soon omits the evicted Pods.
	slowRecheckInterval = 10 * time.Second
)

// earlyPodCheck is the last result for a Node that has late taints, and the time of its next check.
type earlyPodCheck struct {
	report.EarlyPods
	due time.Time
	// foundNone ends the checks, by removing the late-taints annotation.
	foundNone bool
}

// checkEarlyPods evicts the Pods that have reached a Node before its taints, and reports those that remain.
// wasWritten is true if this reconcile has changed the Node.
func (k *Keeper) checkEarlyPods(ctx context.Context, req reconcile.Request, in decide.Input, node *corev1.Node, wasWritten bool, now time.Time) earlyPodCheck {
	if node.Annotations[v1alpha1.LateTaintsAnnotation] == "" {
		return earlyPodCheck{EarlyPods: report.EarlyPods{IsKnown: true}}
	}

	check, isScheduled := k.earlyPods.Get(node.UID)
	if !isScheduled || wasWritten {
		check.due, check.foundNone = now.Add(earlyPodsDelay), false
	}

	if now.Before(check.due) {
		check.RecheckAfter = check.due.Sub(now)
	} else {
		check = k.repair(ctx, req, in, node, check, now)
	}
	k.earlyPods.Set(node.UID, check, 10*recheckInterval)
	return check
}

// repair makes one attempt to evict the early Pods of a Node.
func (k *Keeper) repair(ctx context.Context, req reconcile.Request, in decide.Input, node *corev1.Node, last earlyPodCheck, now time.Time) earlyPodCheck {
	cluster := client.ObjectKeyFromObject(in.Cluster)
	var early []corev1.Pod
	listed := k.DoLive(ctx, req, in.Cluster, func(ctx context.Context, live client.Client) (err error) {
		early, err = k.listEarlyPods(ctx, live, cluster, node, last.due)
		return err
	})

	late := describeLateTaints(node)
	switch {
	case listed.Failed():
		return warnAbout(fmt.Sprintf("Pods may have reached Node %s before the taint %s, and cannot be checked. %s", node.Name, late, listed.Message), now, recheckInterval)
	case listed.Outcome != workload.Done:
		last.RecheckAfter = earlyPodsDelay
		return last
	case len(early) == 0: // The next check is not due at once, because the cache can still show the annotation.
		return earlyPodCheck{EarlyPods: report.EarlyPods{IsKnown: true}, due: now.Add(recheckInterval), foundNone: true}
	}

	// The evictions do not use the Cluster's share of workers, which the taints of other Nodes need.
	object := in.Object.DeepCopyObject()
	result, err := k.evictor.Evict(ctx, k.Clusters, eviction.Request{Cluster: cluster, Node: node, Pods: early, Now: now, OnEviction: func(pod string) {
		k.Recorder.Eventf(object, corev1.EventTypeNormal, v1alpha1.EarlyPodEvictedEvent, "Evicted Pod %s, which reached Node %s before the taint %s", pod, node.Name, late)
	}})
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to evict the Pods that came before the taints; will retry", "Node", klog.KObj(node))
	}

	warning := describeRemaining(node, late, result)
	if warning == "" || len(result.Unanswered) > 0 {
		return warnAbout(warning, now, slowRecheckInterval)
	}
	return warnAbout(warning, now, recheckInterval)
}

func warnAbout(warning string, now time.Time, recheckAfter time.Duration) earlyPodCheck {
	return earlyPodCheck{EarlyPods: report.EarlyPods{IsKnown: true, Warning: warning, RecheckAfter: recheckAfter}, due: now.Add(recheckAfter)}
}

// listEarlyPods uses a list that is newer than since, so that the Nodes whose checks are overdue share one.
func (k *Keeper) listEarlyPods(ctx context.Context, live client.Reader, cluster client.ObjectKey, node *corev1.Node, since time.Time) ([]corev1.Pod, error) {
	list, err := k.pods.Since(ctx, live, nodepods.Query{Cluster: cluster, Node: node.Name}, since)
	if err != nil {
		return nil, err
	}

	early, earlyIfSpare := decide.EarlyPods(node, list.Items)
	for i := range earlyIfSpare {
		isSpare, err := replicas.IsSpare(ctx, k.Clusters, cluster, &earlyIfSpare[i])
		if err != nil {
			return nil, err
		}
		if isSpare {
			early = append(early, earlyIfSpare[i])
		}
	}
	return early, nil
}

func describeLateTaints(node *corev1.Node) string {
	var late []v1alpha1.NodeTaint
	for _, t := range decide.LateTaints(node) {
		late = append(late, t.NodeTaint)
	}
	return taints.Join(late, ", ")
}

// describeRemaining returns the Warning about the early Pods that are still on a Node, or "".
func describeRemaining(node *corev1.Node, late string, result eviction.Result) string {
	blocked := result.Blocked()
	if len(result.Kept)+len(blocked) == 0 {
		return ""
	}

	message := fmt.Sprintf("Pods reached Node %s before the taint %s, which they do not tolerate", node.Name, late)
	if len(result.Kept) > 0 {
		message += fmt.Sprintf(". These Pods stay, because an eviction could lose their work: %s. Add the toleration to them, or delete them. "+
			"If a Pod's volume is on this Node, add the toleration to its template instead, or its replacement stays Pending", status.JoinTruncated(result.Kept))
	}
	if len(blocked) > 0 {
		slices.Sort(blocked)
		message += ". The manager keeps trying to evict these Pods, which a disruption budget or a webhook protects: " + status.JoinTruncated(blocked)
	}
	return message
}
