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
	"strconv"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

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

// startingMachine returns a ScheduledMachine without a Node, with the given reason of Ready.
func startingMachine(name, reason string) *v1alpha1.ScheduledMachine {
	return &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Name: name}, Status: v1alpha1.ScheduledMachineStatus{Conditions: []metav1.Condition{
		{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: reason},
		{Type: v1alpha1.MachineReadyCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.MachineNotReadyReason},
		{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionUnknown, Reason: v1alpha1.NoNodeYetReason},
	}}}
}

func TestCombinerDelaysTheStepsOfAStartingMachine(t *testing.T) {
	delay := func(reason string, change func(machine, node *metav1.Condition)) time.Duration {
		updated := startingMachine("a", reason)
		change(&updated.Status.Conditions[1], &updated.Status.Conditions[2])
		return (&Combiner{}).Delay(startingMachine("a", reason), updated, time.Now())
	}
	g := NewWithT(t)
	g.Expect(delay(v1alpha1.OutOfWindowReason, func(_, node *metav1.Condition) { node.Message = "No Node yet" })).To(Equal(progressDelay))
	g.Expect(delay(v1alpha1.MachineStartingReason, func(machine, _ *metav1.Condition) {
		machine.Status = metav1.ConditionTrue
		machine.Reason = v1alpha1.MachineReadyReason
	})).To(Equal(progressDelay))
	g.Expect(delay(v1alpha1.MachineStartingReason, func(_, node *metav1.Condition) { node.Status = metav1.ConditionTrue })).To(BeZero())
	g.Expect(delay(v1alpha1.MachineStartingReason, func(machine, _ *metav1.Condition) { machine.Reason = v1alpha1.CreateFailedReason })).To(BeZero())
}

func TestCombinerDelaysProgressLongerWhileManyMachinesStart(t *testing.T) {
	g, c, now := NewWithT(t), &Combiner{}, time.Now()
	var delays []time.Duration
	for i := range 200 {
		before := startingMachine(strconv.Itoa(i), v1alpha1.MachineStartingReason)
		updated := before.DeepCopy()
		updated.Status.Conditions[1].Message = "Booting"
		delays = append(delays, c.Delay(before, updated, now))
	}
	g.Expect([]time.Duration{delays[0], delays[20], delays[199]}).To(Equal([]time.Duration{3 * time.Second, 13 * time.Second, time.Minute}))
	g.Expect(c.Remaining(client.ObjectKey{Name: "20"}, now.Add(time.Second))).To(Equal(12 * time.Second))
	g.Expect(c.Remaining(client.ObjectKey{Name: "other"}, now)).To(BeZero())
}
