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

package status

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestCombinerDelaysOnlyProgressAndOnlyOnce(t *testing.T) {
	withReason := func(reason string) *v1alpha1.ScheduledMachine {
		return &v1alpha1.ScheduledMachine{Status: v1alpha1.ScheduledMachineStatus{Conditions: []metav1.Condition{{Type: v1alpha1.ReadyCondition, Reason: reason}}}}
	}
	g, c, now := NewWithT(t), &Combiner{}, time.Now()
	before, starting := withReason(v1alpha1.OutOfWindowReason), withReason(v1alpha1.MachineStartingReason)
	g.Expect(c.Delay(starting, starting, now)).To(BeZero(), "nothing changed")
	g.Expect(c.Delay(before, starting, now)).To(Equal(startDelay))
	g.Expect(c.Delay(before, starting, now.Add(startDelay/2))).To(Equal(startDelay/2), "more progress does not extend the delay")
	g.Expect(c.Delay(before, starting, now.Add(startDelay))).To(BeZero())
	for _, reason := range []string{v1alpha1.MachineReadyReason, v1alpha1.CreateFailedReason} {
		g.Expect(c.Delay(before, starting, now)).To(Equal(startDelay))
		g.Expect(c.Delay(before, withReason(reason), now)).To(BeZero(), reason)
	}
}

func TestCombinerWritesAChangeOfReadyOrAProblemAtOnce(t *testing.T) {
	before := &v1alpha1.ScheduledPool{Status: v1alpha1.ScheduledPoolStatus{Conditions: []metav1.Condition{
		{Type: v1alpha1.ReadyCondition, Reason: v1alpha1.PoolScalingUpReason}, {Type: v1alpha1.NodeTaintedCondition, Reason: v1alpha1.NoNodeYetReason},
	}}}
	delay := func(change func(ready, other *metav1.Condition)) time.Duration {
		updated := before.DeepCopy()
		change(&updated.Status.Conditions[0], &updated.Status.Conditions[1])
		return (&Combiner{}).Delay(before, updated, time.Now())
	}
	g := NewWithT(t)
	g.Expect(delay(func(ready, other *metav1.Condition) {
		ready.Message, other.Reason = "1 of 2", v1alpha1.NodeNotReadyReason
	})).To(Equal(progressDelay))
	g.Expect(delay(func(ready, _ *metav1.Condition) { ready.Reason = v1alpha1.PoolScalingDownReason })).To(BeZero())
	g.Expect(delay(func(ready, _ *metav1.Condition) { ready.ObservedGeneration++ })).To(BeZero())
	g.Expect(delay(func(_, other *metav1.Condition) { other.Status = metav1.ConditionTrue })).To(BeZero())
	g.Expect(delay(func(_, other *metav1.Condition) { other.Reason = v1alpha1.PatchFailedReason })).To(BeZero())
}
