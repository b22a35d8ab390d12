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

package eviction_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

func TestEffectOnReportsWhetherAPodLosesWork(t *testing.T) {
	const safeToEvict = "cluster-autoscaler.kubernetes.io/safe-to-evict"
	scratch := withVolume(corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}})
	claim := withVolume(corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{}})
	job := ownedBy("batch/v1", "Job")
	for name, row := range map[string]struct {
		changes []change
		want    eviction.Effect
	}{
		"an old Pod with a claim":      {[]change{boundBefore(time.Hour), claim}, eviction.Harmless},
		"the Pod of a Job":             {[]change{job}, eviction.LosesWork},
		"a terminating Pod of a Job":   {[]change{job, func(p *corev1.Pod) { p.DeletionTimestamp = new(metav1.NewTime(now)) }}, eviction.Harmless},
		"a Pod without a controller":   {[]change{func(p *corev1.Pod) { p.OwnerReferences = nil }}, eviction.LosesWork},
		"a Pod that has opted out":     {[]change{annotated(safeToEvict, "false")}, eviction.LosesWork},
		"a Pod with local data":        {[]change{scratch}, eviction.LosesWork},
		"a Pod that waives local data": {[]change{scratch, annotated(safeToEvict, "true")}, eviction.Harmless},
	} {
		NewWithT(t).Expect(eviction.EffectOn(new(newPod("web", row.changes...)), nil)).To(Equal(row.want), name)
	}
}

func TestEffectOnReportsWhetherABudgetRefusesTheEviction(t *testing.T) {
	type budget = policyv1.PodDisruptionBudget
	unready := func(p *corev1.Pod) { p.Status.Conditions = nil }
	for name, row := range map[string]struct {
		change    func(*corev1.Pod, *budget)
		isBlocked bool
	}{
		"it allows no disruption":    {func(*corev1.Pod, *budget) {}, true},
		"it allows one":              {func(_ *corev1.Pod, b *budget) { b.Status.DisruptionsAllowed = 1 }, false},
		"it is in another namespace": {func(_ *corev1.Pod, b *budget) { b.Namespace = "other" }, false},
		"it selects other Pods":      {func(_ *corev1.Pod, b *budget) { b.Spec.Selector.MatchLabels = map[string]string{"app": "other"} }, false},
		"it has no selector":         {func(_ *corev1.Pod, b *budget) { b.Spec.Selector = nil }, false},
		"the Pod is pending":         {func(p *corev1.Pod, _ *budget) { p.Status.Phase = corev1.PodPending }, false},
		"it is met without the Pod":  {func(p *corev1.Pod, _ *budget) { unready(p) }, false},
		"it waits for an unready Pod": {func(p *corev1.Pod, b *budget) {
			unready(p)
			b.Status.CurrentHealthy = 0
		}, true},
		"it lets unready Pods go": {func(p *corev1.Pod, b *budget) {
			unready(p)
			b.Status.CurrentHealthy, b.Spec.UnhealthyPodEvictionPolicy = 0, new(policyv1.AlwaysAllow)
		}, false},
	} {
		pod, b := readyPodWithBudget()
		row.change(pod, &b)
		NewWithT(t).Expect(eviction.EffectOn(pod, []budget{b}) == eviction.Blocked).To(Equal(row.isBlocked), name)
	}
}

func TestEffectOnReportsAPodWithTwoBudgetsAsBlocked(t *testing.T) {
	pod, budget := readyPodWithBudget()
	budget.Status.DisruptionsAllowed = 1
	NewWithT(t).Expect(eviction.EffectOn(pod, []policyv1.PodDisruptionBudget{budget, budget})).To(Equal(eviction.Blocked))
}

func readyPodWithBudget() (*corev1.Pod, policyv1.PodDisruptionBudget) {
	pod := newPod("database")
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	return &pod, policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace},
		Spec:       policyv1.PodDisruptionBudgetSpec{Selector: &metav1.LabelSelector{}},
		Status:     policyv1.PodDisruptionBudgetStatus{CurrentHealthy: 1, DesiredHealthy: 1},
	}
}
