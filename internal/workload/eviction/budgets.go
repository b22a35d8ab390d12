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

package eviction

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
)

// IsRefusedNow reports whether the budgets refuse the eviction of a Pod at this moment. They may include those of other
// namespaces.
func IsRefusedNow(pod *corev1.Pod, budgets []policyv1.PodDisruptionBudget) bool {
	return refuse(budgetsOf(pod, budgets), pod)
}

// isBlocked is like [IsRefusedNow], but ignores a budget that another drain or a starting replica uses up for a moment.
func isBlocked(pod *corev1.Pod, budgets []policyv1.PodDisruptionBudget) bool {
	own := budgetsOf(pod, budgets)
	if len(own) == 1 && allowsEvictionOnceHealthy(own[0]) {
		return false
	}
	return refuse(own, pod)
}

// refuse mirrors the API server, which lets a pending Pod go, and refuses to evict a Pod with several budgets.
func refuse(own []*policyv1.PodDisruptionBudget, pod *corev1.Pod) bool {
	if len(own) == 0 || pod.Status.Phase == corev1.PodPending {
		return false
	}
	return len(own) > 1 || !allowsEviction(own[0], pod)
}

func budgetsOf(pod *corev1.Pod, budgets []policyv1.PodDisruptionBudget) (own []*policyv1.PodDisruptionBudget) {
	for i := range budgets {
		if selects(&budgets[i], pod) {
			own = append(own, &budgets[i])
		}
	}
	return own
}

func selects(budget *policyv1.PodDisruptionBudget, pod *corev1.Pod) bool {
	if budget.Namespace != pod.Namespace {
		return false
	}
	selector, err := metav1.LabelSelectorAsSelector(budget.Spec.Selector)
	return err == nil && selector.Matches(labels.Set(pod.Labels))
}

func allowsEviction(budget *policyv1.PodDisruptionBudget, pod *corev1.Pod) bool {
	isMet := budget.Status.DesiredHealthy > 0 && budget.Status.CurrentHealthy >= budget.Status.DesiredHealthy
	letsUnreadyPodsGo := isMet || ptr.Deref(budget.Spec.UnhealthyPodEvictionPolicy, "") == policyv1.AlwaysAllow
	return budget.Status.DisruptionsAllowed > 0 || !IsReady(pod) && letsUnreadyPodsGo
}

// allowsEvictionOnceHealthy reports whether a budget allows an eviction while all its Pods are healthy. A budget that
// Kubernetes fails to compute keeps its last numbers, and allows none.
func allowsEvictionOnceHealthy(budget *policyv1.PodDisruptionBudget) bool {
	allowed := meta.FindStatusCondition(budget.Status.Conditions, policyv1.DisruptionAllowedCondition)
	isUncomputed := allowed != nil && allowed.Reason == policyv1.SyncFailedReason
	return !isUncomputed && budget.Status.ExpectedPods > budget.Status.DesiredHealthy
}

// AreAlikeForBudgets reports whether any disruption budget gives the same answer for two Pods.
func AreAlikeForBudgets(a, b *corev1.Pod) bool {
	haveSameBudgets := a.Namespace == b.Namespace && maps.Equal(a.Labels, b.Labels)
	return haveSameBudgets && a.Status.Phase == b.Status.Phase && IsReady(a) == IsReady(b)
}

// IsReady reports whether a disruption budget counts a Pod as healthy.
func IsReady(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}
