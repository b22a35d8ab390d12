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

package closing

import (
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// returned is the Pod of a ReplicaSet that has come through the cordon.
func returned(changes ...func(*corev1.Pod)) *corev1.Pod {
	p := pod("operator")
	p.CreationTimestamp = metav1.Now()
	p.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "operator", Controller: new(true)}}
	p.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule}}
	for _, change := range changes {
		change(p)
	}
	return p
}

func job(phase corev1.PodPhase) *corev1.Pod {
	p := pod("job")
	p.Labels[clusterv1.PodDrainLabel] = "wait-completed"
	p.Status.Phase = phase
	return p
}

// stopped is an evicted Pod whose containers have exited. The kubelet sets its grace period to zero after the unmount.
func stopped(gracePeriod int64) *corev1.Pod {
	p := terminating(pod("writer"))
	p.Status.Phase, p.DeletionGracePeriodSeconds = corev1.PodSucceeded, &gracePeriod
	return p
}

func ruleThatDrainsLast(app string) *clusterv1.MachineDrainRule {
	rule := ruleThatSkips(app)
	rule.Spec.Drain = clusterv1.MachineDrainRuleDrainConfig{Behavior: clusterv1.MachineDrainRuleDrainBehaviorDrain, Order: new(int32(100))}
	return rule
}

func TestDrainEndsWhenNoWorkIsLeftToProtect(t *testing.T) {
	isOld := func(p *corev1.Pod) { p.CreationTimestamp.Time = time.Now().Add(-time.Hour) }
	isOfAJob := func(p *corev1.Pod) { p.OwnerReferences[0].Kind = "Job" }
	toleratesNothing := func(p *corev1.Pod) { p.Spec.Tolerations = nil }
	refusal := errors.New("Cannot evict pod as it would violate the pod's disruption budget.")

	for name, row := range map[string]struct {
		pods        []client.Object
		evictionErr error
		evicts      []string
		isOver      bool
	}{
		"a Pod has returned through the cordon":   {pods: []client.Object{returned()}, evicts: []string{"operator"}, isOver: true},
		"a budget protects the returned Pod":      {pods: []client.Object{returned()}, evictionErr: refusal, evicts: []string{"operator"}},
		"another Pod remains beside it":           {pods: []client.Object{returned(), pod("web")}, evicts: []string{"web"}},
		"the Pod ran before the drain":            {pods: []client.Object{returned(isOld)}, evicts: []string{"operator"}},
		"a Job's Pod has come through the cordon": {pods: []client.Object{returned(isOfAJob)}, evicts: []string{"operator"}},
		"a new Pod came just before the cordon":   {pods: []client.Object{returned(toleratesNothing)}, evicts: []string{"operator"}},
		"an awaited Pod has succeeded":            {pods: []client.Object{job(corev1.PodSucceeded)}, isOver: true},
		"an awaited Pod has failed":               {pods: []client.Object{job(corev1.PodFailed)}, isOver: true},
		"an evicted Pod is being unmounted":       {pods: []client.Object{stopped(30), pod("osd"), ruleThatDrainsLast("osd")}},
		"only a finalizer keeps an evicted Pod":   {pods: []client.Object{stopped(0)}, isOver: true},
		"an awaited Pod is running":               {pods: []client.Object{job(corev1.PodRunning)}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture()
			f.evictionErr = row.evictionErr

			report := f.drainer(row.pods...).Drain(t.Context(), f.request())
			g.Expect(report).To(And(HaveField("IsOver", row.isOver), HaveField("Loss", BeZero())))
			g.Expect(slices.Sorted(maps.Keys(f.evicted))).To(Equal(row.evicts))
		})
	}
}
