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

package aetherinstallation

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// continueStalledUpdate deletes the next outdated agents if unreachable Nodes have used up the DaemonSet's
// maxUnavailable. Otherwise, one host that is off would stop every update in a cluster of up to ten Nodes.
//
// A higher maxUnavailable would outlast these Nodes, and then let a broken update reach the others.
func (r *Reconciler) continueStalledUpdate(ctx context.Context, s *scope, ds *appsv1.DaemonSet) {
	if s.deleting || !s.currentRelease || s.snapshot == nil {
		return
	}

	if err := r.stopAgents(ctx, s, nextOutdatedAgents(ds, s.snapshot)); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to continue an update that unreachable Nodes have stopped")
		s.requeueAfter(nodeRecheckInterval)
	}
}

// nextOutdatedAgents returns up to maxUnavailable outdated agents. It returns none if Kubernetes can continue the update
// by itself, or if a Node lacks an available agent for which the update may be at fault.
func nextOutdatedAgents(ds *appsv1.DaemonSet, snapshot *nodeSnapshot) []corev1.Pod {
	update := ds.Spec.UpdateStrategy.RollingUpdate
	if update == nil || !isUpdating(ds) {
		return nil
	}

	latest := latestRevision(snapshot.pods)
	isOutdated := func(pod *corev1.Pod) bool { return ds.Status.UpdatedNumberScheduled == 0 || revisionOf(pod) != latest }
	hasAgent := nodesWithPod(snapshot.pods, gate.IsAgentReady)
	hasTriedUpdate := nodesWithPod(snapshot.pods, func(pod *corev1.Pod) bool { return !isOutdated(pod) && installerStarted(pod) })

	down := 0
	for i := range snapshot.nodes {
		node := &snapshot.nodes[i]
		if hasAgent.Has(node.Name) || !gate.ShouldRunAgent(ds, node) {
			continue
		}
		if !gate.IsUnreachable(node) || hasTriedUpdate.Has(node.Name) {
			return nil
		}
		down++
	}

	desired := int(ds.Status.DesiredNumberScheduled)
	limit, _ := intstr.GetScaledValueFromIntOrPercent(update.MaxUnavailable, desired, true) // The API server has validated it.
	awaitsMinReadySeconds := desired-int(ds.Status.NumberAvailable) > down
	if down < limit || awaitsMinReadySeconds {
		return nil
	}

	outdated := slices.DeleteFunc(slices.Clone(snapshot.pods), func(pod corev1.Pod) bool { return !gate.IsAgentReady(&pod) || !isOutdated(&pod) })
	return outdated[:min(len(outdated), limit)]
}

// isUpdating reports whether some Nodes lack a Pod of the DaemonSet's current template. ds may be nil.
func isUpdating(ds *appsv1.DaemonSet) bool {
	return ds != nil && ds.Status.ObservedGeneration == ds.Generation && ds.Status.UpdatedNumberScheduled < ds.Status.DesiredNumberScheduled
}

// latestRevision returns the revision of the agent Pod that was created last, or "".
func latestRevision(agents []corev1.Pod) string {
	if len(agents) == 0 {
		return ""
	}

	newest := slices.MaxFunc(agents, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	return revisionOf(&newest)
}

func revisionOf(pod *corev1.Pod) string { return pod.Labels[appsv1.ControllerRevisionHashLabelKey] }

// stopAgents deletes agent Pods, so that Pods of the DaemonSet's current template replace them.
func (r *Reconciler) stopAgents(ctx context.Context, s *scope, agents []corev1.Pod) error {
	for i := range agents {
		pod := &agents[i]
		err := r.Clusters.Do(ctx, s.key, func(live client.Client) error {
			return client.IgnoreNotFound(live.Delete(ctx, pod, client.Preconditions{UID: &pod.UID}))
		})
		if err != nil {
			return fmt.Errorf("deleting the agent Pod %s: %w", pod.Name, err)
		}
		ctrl.LoggerFrom(ctx).Info("Deleted an outdated agent", "Pod", klog.KObj(pod), "Node", klog.KRef("", pod.Spec.NodeName))
	}
	return nil
}
