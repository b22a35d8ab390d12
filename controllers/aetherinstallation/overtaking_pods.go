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
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// firstEviction is when the manager first evicted a Pod from a Node in one boot.
type firstEviction struct {
	boot string
	at   time.Time
}

// evictOvertakingPods evicts those of a Node's bypassed Pods that started after the installation, so that their
// replacements have Aether. It returns the names of the Pods that remain, and whether a later attempt can evict one of them.
// agentReady is when the Node's agent became Ready, or zero.
//
// A false report must not cause a series of evictions. A Pod therefore stays if it is younger than the agent's readiness, or
// than an earlier eviction on its Node in this boot, because it may be a replacement.
func (r *Reconciler) evictOvertakingPods(ctx context.Context, s *scope, node *corev1.Node, bypassed []corev1.Pod, agentReady, now time.Time) (remaining []string, needsRetry bool, err error) {
	first, hasEvicted := s.state.bypassed.evictions[node.Name]

	var overtaking []corev1.Pod
	for i := range bypassed {
		pod := &bypassed[i]
		followsEviction := hasEvicted && !pod.CreationTimestamp.Time.Before(first.at)
		isCandidate := s.state.nodes.startedUnderEviction(pod) && !followsEviction

		switch {
		case isCandidate && agentReady.IsZero():
			needsRetry = needsRetry || eviction.LosesNothing(pod, node, now)
		case isCandidate && !pod.CreationTimestamp.After(agentReady):
			overtaking = append(overtaking, *pod)
			continue
		}
		remaining = append(remaining, client.ObjectKeyFromObject(pod).String())
	}

	installation := s.installation.DeepCopy()
	result, err := r.evictor.Evict(ctx, r.Clusters, eviction.Request{Cluster: s.key, Node: node, Pods: overtaking, Now: now, OnEviction: func(pod string) {
		r.Recorder.Eventf(installation, corev1.EventTypeNormal, v1alpha1.EarlyPodEvictedEvent, "Evicted Pod %s, which started on Node %s without Aether", pod, node.Name)
	}})

	mayHaveEvicted := len(result.Evicted)+len(result.Unanswered) > 0
	if mayHaveEvicted && !hasEvicted {
		s.state.bypassed.evictions[node.Name] = firstEviction{boot: s.state.nodes.boots[node.Name], at: now.Truncate(time.Second)}
	}

	blocked := result.Blocked()
	return slices.Concat(remaining, result.Kept, blocked), needsRetry || len(blocked) > 0, err
}

// startedUnderEviction reports whether a Pod first ran after the installation, and got its current sandbox under a release
// that evicts such Pods. An upgrade therefore evicts no Pod that the earlier release has only reported.
func (n nodeSummary) startedUnderEviction(pod *corev1.Pod) bool {
	if pod.Status.StartTime == nil || n.evictsSince.IsZero() {
		return false
	}

	sandboxStart := pod.Status.StartTime.Time
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReadyToStartContainers { // It changes again after a reboot.
			sandboxStart = c.LastTransitionTime.Time
		}
	}
	return pod.Status.StartTime.After(n.installedAt) && !sandboxStart.Before(n.evictsSince)
}

// agentReadySince returns when the agent among the Pods of a Node became Ready, or zero if it is not Ready.
func agentReadySince(pods []corev1.Pod) time.Time {
	for i := range pods {
		pod := &pods[i]
		isAgent := pod.Namespace == agent.Namespace && pod.Labels[agent.NameLabel] == agent.Name
		if isAgent && gate.IsAgentReady(pod) {
			return gate.Readiness(pod).LastTransitionTime.Time
		}
	}
	return time.Time{}
}
