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

package nextclosing

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// budgetIndex holds the disruption budgets of each namespace.
type budgetIndex map[string][]budget

type budget struct {
	policyv1.PodDisruptionBudget
	selector labels.Selector
}

func (f *Forecaster) readBudgets(ctx context.Context) (budgetIndex, error) {
	return f.budgets.Get(struct{}{}, func() (budgetIndex, error) {
		list := &policyv1.PodDisruptionBudgetList{}
		err := f.list(ctx, list)

		index := budgetIndex{}
		for _, b := range list.Items {
			if selector, err := metav1.LabelSelectorAsSelector(b.Spec.Selector); err == nil { // The API server ignores the others.
				index[b.Namespace] = append(index[b.Namespace], budget{b, selector})
			}
		}
		return index, err
	})
}

func (index budgetIndex) selecting(pod *corev1.Pod) []budget {
	return lists.Filter(index[pod.Namespace], func(b budget) bool { return b.selector.Matches(labels.Set(pod.Labels)) })
}

// ofAny returns each budget that selects one of the Pods once.
func (index budgetIndex) ofAny(pods ...*corev1.Pod) []policyv1.PodDisruptionBudget {
	found := map[client.ObjectKey]policyv1.PodDisruptionBudget{}
	for _, pod := range pods {
		for _, b := range index.selecting(pod) {
			found[client.ObjectKeyFromObject(&b.PodDisruptionBudget)] = b.PodDisruptionBudget
		}
	}
	return slices.Collect(maps.Values(found))
}

// judgeBudgets returns false unless a disruption budget is certain to block the eviction of a Pod, or of its replicas.
func (f *Forecaster) judgeBudgets(ctx context.Context, plan Plan, pod *corev1.Pod) (_ verdict, blocks bool, _ error) {
	index, err := f.readBudgets(ctx)
	own := index.selecting(pod)
	if len(own) == 0 || pod.Status.Phase == corev1.PodPending {
		return verdict{}, false, err
	}
	if len(own) > 1 {
		names := lists.Map(own, func(b budget) string { return b.Name })
		cause := "Kubernetes evicts no Pod that has several budgets: " + strings.Join(names, ", ")
		return verdict{Blocks, pod, cause, func([]*corev1.Pod) remedy { return editBudgets(pod.Namespace, names) }}, true, nil
	}

	n, err := f.nightAt(ctx, plan.Drain)
	if err != nil {
		return verdict{}, false, err
	}

	b, stranded := own[0], n.countStranded(own[0])
	relax := func([]*corev1.Pod) remedy { return relaxBudget(&b.PodDisruptionBudget, max(stranded, 1)) }
	switch allowed := b.Status.DisruptionsAllowed; {
	case eviction.IsRefusedNow(pod, index.ofAny(pod)):
		return verdict{Blocks, pod, "budget " + b.Name + " allows no eviction", relax}, true, nil
	case stranded > allowed && isStrandedInBudget(n, pod):
		return verdict{Blocks, pod, fmt.Sprintf("no Node stays for %d Pods, and budget %s lets only %d go", stranded, b.Name, allowed), relax}, true, nil
	default:
		return verdict{}, false, nil
	}
}

func (n *night) countStranded(b budget) int32 {
	count, _ := n.stranded.Get(client.ObjectKeyFromObject(&b.PodDisruptionBudget), func() (int32, error) {
		return int32(len(lists.Filter(n.running(b.Namespace, b.selector), func(pod *corev1.Pod) bool { return isStrandedInBudget(n, pod) }))), nil
	})
	return count
}

// isStrandedInBudget reports whether the eviction of a Pod uses up its budget for good. A replacement that tolerates the
// cordon can start on the same Node.
func isStrandedInBudget(n *night, pod *corev1.Pod) bool {
	cordon := []corev1.Taint{{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}}
	return eviction.IsReady(pod) && n.strands(pod) && !gate.ToleratesAll(pod.Spec.Tolerations, cordon)
}
