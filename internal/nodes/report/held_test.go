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

package report_test

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func heldMessage(in decide.Input) string {
	return conditions.GetMessage(in.Object, v1alpha1.NodeHeldCondition)
}

func TestOfReportsWhyANodeIsHeldAndWarnsAfterFiveMinutes(t *testing.T) {
	for cause, setup := range map[string]func(*decide.Input, *decide.Snapshot){
		"Node a is not Ready":        func(_ *decide.Input, s *decide.Snapshot) { s.Node.Status.Conditions = nil },
		"key: Required value":        func(in *decide.Input, _ *decide.Snapshot) { in.Invalid = fixtures.Invalid },
		"give the conflicting taint": func(_ *decide.Input, s *decide.Snapshot) { fixtures.AddTaint(s.Node, "workload", "other") },
		"because a pool is missing":  func(in *decide.Input, _ *decide.Snapshot) { in.HoldBecause = "a pool is missing" },
		"propagation Always": func(_ *decide.Input, s *decide.Snapshot) {
			s.Node.Annotations = map[string]string{taints.MachineTaintsAnnotation: v1alpha1.PendingTaint + ":NoSchedule"}
		},
		decide.ShuttingDown: func(in *decide.Input, s *decide.Snapshot) {
			in.HoldBecause = "a pool is missing"
			in.Scope, in.Closing = decide.FirstTaints, decide.Keep
			taints.Close(v1alpha1.ClosingTaint, now)(s.Node)
		},
	} {
		t.Run(cause, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			s := decide.Snapshot{Node: fixtures.HeldNode()}
			setup(&in, &s)
			o := succeeded(in, s)
			g.Expect(o.Last.Node).To(Satisfy(taints.IsHeld))

			g.Expect(store(&in, o, now).RequeueAfter).To(Equal(report.HoldWarningAfter))
			warnsAt := conditions.GetLastTransitionTime(in.Object, v1alpha1.NodeHeldCondition).Add(report.HoldWarningAfter)

			g.Expect(store(&in, o, warnsAt.Add(-time.Second)).RequeueAfter).To(Equal(time.Second))
			g.Expect(stateOf(in, v1alpha1.NodeHeldCondition)).To(Equal("True/" + v1alpha1.WaitingForTaintsReason))

			g.Expect(store(&in, o, warnsAt).RequeueAfter).To(BeZero())
			g.Expect(stateOf(in, v1alpha1.NodeHeldCondition)).To(Equal("True/" + v1alpha1.NodeHeldTooLongReason))
			g.Expect(heldMessage(in)).To(ContainSubstring(cause))
			g.Expect(heldMessage(in)).NotTo(ContainSubstring("startup taint"), "that is the name of the taints of Aether and NodeGates")
		})
	}
}

func TestOfDoesNotBlameTheDeclaredTaintsForAnotherCauseOfAHold(t *testing.T) {
	g := NewWithT(t)
	in := fixtures.Input()
	in.HoldBecause = "a pool is missing"

	store(&in, succeeded(in, decide.Snapshot{Node: fixtures.HeldNode()}), now)
	g.Expect(conditions.IsTrue(in.Object, v1alpha1.NodeTaintedCondition)).To(BeTrue())
	g.Expect(heldMessage(in)).To(Equal("The taint " + v1alpha1.PendingTaint + " keeps Pods off the Node. It stays because a pool is missing"))
}

func TestOfKeepsTheCauseOfAHoldUntilThereIsAnotherOne(t *testing.T) {
	const gateCause = "It stays until NodeGate gpu has tainted the Node or is satisfied. Check the status of the NodeGate"
	unchecked := decide.Decision{State: decide.Unchecked}
	released := decide.Snapshot{Node: fixtures.HeldNode()}
	for name, row := range map[string]struct {
		next  report.Outcome
		cause string
	}{
		"the cluster is busy":                    {report.Outcome{Result: busy}, gateCause},
		"the manager has restarted":              {report.Outcome{Result: notConnected}, gateCause},
		"the cached objects are stale":           {report.Outcome{Last: unchecked, Result: done}, gateCause},
		"the write that ends the hold must wait": {withoutWrite(fixtures.Input(), released, busy), gateCause},
		"that write is rejected":                 {withoutWrite(fixtures.Input(), released, refused), refused.Message},
		"the cluster is unreachable":             {report.Outcome{Result: unreachable}, unreachable.Message},
	} {
		for _, reason := range []string{v1alpha1.WaitingForTaintsReason, v1alpha1.NodeHeldTooLongReason} {
			t.Run(name+"/"+reason, func(t *testing.T) {
				g := NewWithT(t)
				in := fixtures.Input()
				in.Machine.Status.NodeRef.Name = "a"
				gated := succeeded(in, decide.Snapshot{Node: fixtures.HeldNode(), PendingGates: []string{"gpu"}})
				store(&in, gated, now)

				at := conditions.GetLastTransitionTime(in.Object, v1alpha1.NodeHeldCondition).Time
				if reason == v1alpha1.NodeHeldTooLongReason {
					at = at.Add(report.HoldWarningAfter)
				}
				store(&in, gated, at)
				g.Expect(heldMessage(in)).To(HaveSuffix(gateCause))
				firstSentence := strings.TrimSuffix(heldMessage(in), gateCause)

				store(&in, row.next, at)
				g.Expect(stateOf(in, v1alpha1.NodeHeldCondition)).To(Equal("True/" + reason))
				g.Expect(heldMessage(in)).To(Equal(firstSentence + row.cause))
			})
		}
	}
}

func TestOfRemovesNodeHeldIfTheNodeIsReleasedOrGone(t *testing.T) {
	for name, node := range map[string]*corev1.Node{"released": fixtures.HeldNode(), "gone": nil} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			in.HoldUntilTainted = true
			store(&in, succeeded(in, decide.Snapshot{Node: fixtures.HeldNode(), PendingGates: []string{"gpu"}}), now)
			g.Expect(conditions.IsTrue(in.Object, v1alpha1.NodeHeldCondition)).To(BeTrue())

			storeNode(&in, node)
			g.Expect(stateOf(in, v1alpha1.NodeHeldCondition)).To(BeEmpty())
		})
	}
}

func TestOfWarnsAboutEarlyPodsUntilTheyAreKnownToBeGone(t *testing.T) {
	const warning = "Pods reached Node a"
	for reason, asksForHold := range map[string]bool{v1alpha1.EarlyPodsRemainReason: false, v1alpha1.PendingTaintMissingReason: true} {
		t.Run(reason, func(t *testing.T) {
			g, in := NewWithT(t), fixtures.Input()
			in.HoldUntilTainted = asksForHold
			o := succeeded(in, decide.Snapshot{Node: fixtures.ReadyNode()})
			store(&in, o, now)
			withoutPods := heldMessage(in)

			o = succeeded(in, decide.Snapshot{Node: o.Last.Node})
			found, restarted := o, o
			found.EarlyPods = report.EarlyPods{IsKnown: true, Warning: warning}
			for _, next := range []report.Outcome{found, restarted, {Result: unreachable}} {
				store(&in, next, now)
				g.Expect(stateOf(in, v1alpha1.NodeHeldCondition)).To(Equal("False/" + reason))
				g.Expect(health.JudgeFaults(in.Object.GetConditions())).To(And(HaveField("Health", health.Warning), HaveField("Message", HaveSuffix(warning))))
			}

			o.EarlyPods.IsKnown = true
			store(&in, o, now)
			g.Expect(heldMessage(in)).To(Equal(withoutPods))
		})
	}
}
