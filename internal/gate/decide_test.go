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

package gate

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	. "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

// calm describes a cluster that is below its limit of gated Nodes.
var calm = Counts{Nodes: 10}

// startupTaint is the taint that the guard adds.
var startupTaint = corev1.Taint{Key: TaintKey, Value: TaintValue, Effect: TaintEffect}

// defaultPolicy is the Policy of a guard with a limit.
var defaultPolicy = AetherPolicy(intstr.FromString("20%"))

// aetherInput describes an Input of the guard, which has at most one DaemonSet.
type aetherInput struct {
	node      *corev1.Node
	daemonSet *appsv1.DaemonSet
	pods      []corev1.Pod
	state     NodeState
	counts    Counts
}

func decide(a aetherInput) Decision {
	in := Input{Policy: defaultPolicy, Node: a.node, State: a.state, Counts: a.counts, Now: Now}
	if a.daemonSet != nil {
		in.Agents = []Agent{NewAgent(a.daemonSet, a.pods)}
	}
	return Decide(in)
}

// The test starts with a Node that must be tainted for a missing agent. The rows are cumulative: each one changes another
// input, so that a rule with higher precedence matches.
func TestDecideUsesTheFirstMatchingRule(t *testing.T) {
	long := Ago(time.Hour)
	base := func() aetherInput {
		ds := NewDaemonSet()
		ds.CreationTimestamp = metav1.NewTime(Ago(time.Minute))
		return aetherInput{node: NewNode(), daemonSet: ds, counts: calm, state: NodeState{
			evaluated: true, EverReady: true, MissingSince: Ago(DefaultGracePeriod), Startup: Startup{At: long, Reason: ReasonNewNode, staleReadyKnown: true},
		}}
	}
	rows := []struct {
		name   string
		change func(*aetherInput)
		phase  Phase
		add    Reason
		held   bool
	}{
		{"the agent has been missing for the grace period", func(*aetherInput) {}, PhaseMissing, ReasonAgentMissing, false},
		{"maxClosed is reached", func(f *aetherInput) { f.counts.GatedNodes = 2 }, PhaseLimitReached, "", true},
		{"the grace period has not passed", func(f *aetherInput) { f.state.MissingSince = Ago(DefaultGracePeriod - 1) }, PhaseMissing, "", false},
		{"the Node is unreachable", func(f *aetherInput) {
			f.node = NewNode(WithTaints(corev1.Taint{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoSchedule}))
		}, PhaseNodeNotReady, "", false},
		{"the Ready status predates a boot that was already gated", func(f *aetherInput) {
			f.pods = []corev1.Pod{AgentPod(WithReadiness(corev1.ConditionTrue, long))}
			f.state.Startup = Startup{At: Ago(time.Second), Reason: ReasonReboot, staleReadyKnown: true, staleReadyAt: long, tainted: true}
		}, PhaseStarting, "", false},
		{"the Node has not been tainted since the boot", func(f *aetherInput) { f.state.Startup.tainted = false }, PhaseStarting, ReasonReboot, false},
		{"the Node is older than the DaemonSet and never had a Ready agent", func(f *aetherInput) { f.state.EverReady = false }, PhaseNeverReady, "", false},
		{"the agent has turned Ready since the boot", func(f *aetherInput) {
			f.pods = []corev1.Pod{AgentPod(WithReadiness(corev1.ConditionTrue, Now))}
		}, PhaseAgentReady, "", false},
		{"the DaemonSet does not target the Node", func(f *aetherInput) { f.daemonSet = NewDaemonSet(SelectingPool("b")) }, PhaseNotEligible, "", false},
	}
	f := base()
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			row.change(&f)
			d := decide(f)
			g.Expect([]any{d.Phase, d.AddReason, d.State.HeldOpenBy != ""}).To(Equal([]any{row.phase, row.add, row.held}))

			closed := f
			closed.node = f.node.DeepCopy()
			closed.node.Spec.Taints = append(closed.node.Spec.Taints, corev1.Taint{Key: TaintKey, Effect: corev1.TaintEffectNoExecute})
			d = decide(closed)
			g.Expect([]any{d.Phase, d.AddReason, d.RequeueAfter, d.State.HeldOpenBy}).To(Equal([]any{row.phase, Reason(""), time.Duration(0), Phase("")}), "the Node already has the taint")
		})
	}
}

// Each row changes one input for a Node that would otherwise be tainted.
func TestDecideHoldsNodeOpenForEachCause(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*aetherInput)
		phase  Phase
		held   bool
	}{
		"no agent was ever Ready on the Node": {func(f *aetherInput) { f.state.EverReady = false }, PhaseNeverReady, true},
		"maxClosed is reached":                {func(f *aetherInput) { f.counts.GatedNodes = 2 }, PhaseLimitReached, true},
		"the Node is not Ready": {func(f *aetherInput) {
			f.node = NewNode(WithTaints(corev1.Taint{Key: corev1.TaintNodeNotReady, Effect: corev1.TaintEffectNoExecute}))
		}, PhaseNodeNotReady, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			ds := NewDaemonSet()
			ds.CreationTimestamp = metav1.NewTime(Now)
			f := aetherInput{node: NewNode(), daemonSet: ds, counts: calm, state: NodeState{evaluated: true, EverReady: true, MissingSince: Ago(DefaultGracePeriod)}}
			g.Expect(decide(f).AddReason).To(Equal(ReasonAgentMissing))
			row.change(&f)
			d := decide(f)
			g.Expect([]any{d.Phase, d.AddReason}).To(Equal([]any{row.phase, Reason("")}))
			if !row.held {
				g.Expect(d.State.HeldOpenBy).To(BeEmpty())
				return
			}
			g.Expect(d.State.HeldOpenBy).To(Equal(row.phase))

			f.state = d.State
			f.state.EventEmitted = true
			g.Expect(decide(f).State).To(Equal(f.state), "the Event is emitted once")
			f.state.MissingSince = Ago(DefaultGracePeriod - 1)
			g.Expect(decide(f).State.HeldOpenBy).To(BeEmpty(), "the grace period has not passed")
		})
	}
}

func TestDecideForTheGuard(t *testing.T) {
	const second = time.Second
	watched := NodeState{evaluated: true}
	missingFor := func(d time.Duration) NodeState { return NodeState{evaluated: true, MissingSince: Ago(d)} }
	rebootedFor := func(d time.Duration) NodeState {
		return NodeState{evaluated: true, Startup: Startup{At: Ago(d), Reason: ReasonReboot}}
	}
	none := time.Time{}

	for _, row := range []struct {
		name         string
		s            aetherInput
		add          Reason
		requeueAfter time.Duration
		// missingSince is the expected start of the agent's absence after the decision.
		missingSince time.Time
	}{
		{"a Ready agent: nothing", aetherInput{pods: []corev1.Pod{AgentPod(ReadyForAnHour())}}, "", 0, none},
		{"a Ready agent and the taint: nothing",
			aetherInput{node: NewNode(WithTaints(startupTaint)), pods: []corev1.Pod{AgentPod(ReadyForAnHour())}, state: missingFor(time.Minute)}, "", 0, none},
		{"not Ready for 29 s: waits for the rest of the grace period",
			aetherInput{pods: []corev1.Pod{AgentPod(UnreadySince(Ago(29 * second)))}, state: missingFor(29 * second)}, "", second, Ago(29 * second)},
		{"failed after it was Ready: waits for a full grace period",
			aetherInput{pods: []corev1.Pod{AgentPod(UnreadySince(Ago(0)))}, state: watched}, "", DefaultGracePeriod, Now},
		{"not Ready for 30 s: taint",
			aetherInput{pods: []corev1.Pod{AgentPod(UnreadySince(Ago(30 * second)))}, state: missingFor(30 * second)}, ReasonAgentMissing, 0, Ago(30 * second)},
		{"no agent, and the taint: nothing, but the clock runs",
			aetherInput{node: NewNode(WithTaints(startupTaint)), state: missingFor(time.Minute)}, "", 0, Ago(time.Minute)},
		{"a Node that the DaemonSet does not select: nothing",
			aetherInput{daemonSet: NewDaemonSet(SelectingPool("b")), state: missingFor(time.Minute)}, "", 0, none},
		{"newly targeted: waits for a full grace period", aetherInput{state: watched}, "", DefaultGracePeriod, Now},
		{"a Pod without a status: missing",
			aetherInput{pods: []corev1.Pod{AgentPod()}, state: missingFor(30 * second)}, ReasonAgentMissing, 0, Ago(30 * second)},
		{"Ready, but being deleted: missing",
			aetherInput{pods: []corev1.Pod{AgentPod(ReadyForAnHour(), DeletedAt(Ago(second)))}, state: watched}, "", DefaultGracePeriod, Now},
		{"a terminating Pod and a Ready Pod: not missing",
			aetherInput{pods: []corev1.Pod{AgentPod(ReadyForAnHour(), DeletedAt(Ago(time.Minute))), AgentPod(ReadyForAnHour())}, state: missingFor(time.Minute)}, "", 0, none},
		{"a Ready Pod of another DaemonSet does not count",
			aetherInput{pods: []corev1.Pod{AgentPod(ReadyForAnHour(), OwnedBy("other"))}, state: missingFor(30 * second)}, ReasonAgentMissing, 0, Ago(30 * second)},
		{"rebooted with an outdated Ready status: taint",
			aetherInput{pods: []corev1.Pod{AgentPod(ReadyForAnHour())}, state: rebootedFor(0)}, ReasonReboot, 0, none},
		{"rebooted while the agent is missing: taint without waiting",
			aetherInput{state: rebootedFor(second)}, ReasonReboot, 0, Now},
		{"rebooted 30 s ago: the Ready status counts",
			aetherInput{pods: []corev1.Pod{AgentPod(ReadyForAnHour())}, state: rebootedFor(DefaultGracePeriod)}, "", 0, none},
		{"rebooted, but not targeted by the DaemonSet: nothing",
			aetherInput{daemonSet: NewDaemonSet(SelectingPool("b")), state: rebootedFor(0)}, "", 0, none},

		// In these rows, the guard has no state for the Node yet, as after a restart.
		{"not Ready for 20 s", aetherInput{pods: []corev1.Pod{AgentPod(UnreadySince(Ago(20 * second)))}}, "", 10 * second, Ago(20 * second)},
		{"not Ready for an hour", aetherInput{pods: []corev1.Pod{AgentPod(UnreadySince(Ago(time.Hour)))}}, ReasonAgentMissing, 0, Ago(time.Hour)},
		{"being deleted for 20 s, Ready to the end",
			aetherInput{pods: []corev1.Pod{AgentPod(ReadyForAnHour(), DeletedAt(Ago(20*second)))}}, "", 10 * second, Ago(20 * second)},
		{"being deleted for 20 s, stopped for 15",
			aetherInput{pods: []corev1.Pod{AgentPod(UnreadySince(Ago(15*second)), DeletedAt(Ago(20*second)))}}, "", 10 * second, Ago(20 * second)},
		{"being deleted for 20 s, not Ready for 25",
			aetherInput{pods: []corev1.Pod{AgentPod(UnreadySince(Ago(25*second)), DeletedAt(Ago(20*second)))}}, "", 5 * second, Ago(25 * second)},
		{"replaced 20 s ago, the new one not started",
			aetherInput{pods: []corev1.Pod{AgentPod(CreatedAt(Ago(20 * second)))}}, "", 10 * second, Ago(20 * second)},
		{"no Pod on an old Node: waits for a full grace period", aetherInput{}, "", DefaultGracePeriod, Now},
		{"no Pod on a Node of 20 s", aetherInput{node: NewNode(JoinedAt(Ago(20 * second)))}, ReasonNewNode, 0, Ago(20 * second)},
		{"recreated 5 s ago, with an older unready Pod",
			aetherInput{node: NewNode(JoinedAt(Ago(5 * second))), pods: []corev1.Pod{AgentPod(UnreadySince(Ago(time.Minute)))}}, ReasonNewNode, 0, Ago(5 * second)},
		{"recreated 5 s ago, with an outdated Ready status",
			aetherInput{node: NewNode(JoinedAt(Ago(5 * second))), pods: []corev1.Pod{AgentPod(ReadyForAnHour())}}, ReasonNewNode, 0, none},
		{"created 20 s ago, with a Ready agent",
			aetherInput{node: NewNode(JoinedAt(Ago(20 * second))), pods: []corev1.Pod{AgentPod(CreatedAt(Ago(10*second)), WithReadiness(corev1.ConditionTrue, Ago(second)))}}, "", 0, none},
		{"a kubelet whose clock is ahead", aetherInput{pods: []corev1.Pod{AgentPod(UnreadySince(Now.Add(time.Hour)))}}, "", DefaultGracePeriod, Now},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			s := row.s
			s.counts = calm
			if s.node == nil {
				s.node = NewNode()
			}
			if s.daemonSet == nil {
				s.daemonSet = NewDaemonSet()
			}
			if s.state.Startup.At.IsZero() {
				s.state.Startup = Startup{At: s.node.CreationTimestamp.Time, Reason: ReasonNewNode}
			}
			d := decide(s)
			g.Expect(d.AddReason).To(Equal(row.add))
			g.Expect(d.RequeueAfter).To(Equal(row.requeueAfter))
			g.Expect(d.State.MissingSince).To(Equal(row.missingSince))
			g.Expect(d.State.evaluated).To(BeTrue())
		})
	}
}

// An ineligible Node has no agent that could remove the taint.
func TestDecideRemovesOwnTaintFromIneligibleNode(t *testing.T) {
	ours := startupTaint
	ours.TimeAdded = ptr.To(metav1.NewTime(Ago(time.Hour)))
	evicting := ours
	evicting.Effect = corev1.TaintEffectNoExecute
	other := NewDaemonSet(SelectingPool("b"))
	for _, row := range []struct {
		name            string
		daemonSet       *appsv1.DaemonSet
		taint           corev1.Taint
		ineligibleSince time.Time
		open            bool
		requeueAfter    time.Duration
	}{
		{"excluded for 30 s", other, ours, Ago(DefaultGracePeriod), true, 0},
		{"excluded for 29 s", other, ours, Ago(DefaultGracePeriod - time.Second), false, time.Second},
		{"newly excluded", other, ours, time.Time{}, false, DefaultGracePeriod},
		{"there is no DaemonSet any more", nil, ours, Ago(DefaultGracePeriod), true, 0},
		{"the DaemonSet targets the Node", NewDaemonSet(), ours, Ago(DefaultGracePeriod), false, 0},
		{"another controller added the taint", other, startupTaint, Ago(DefaultGracePeriod), false, 0},
		{"another controller added the taint with NoExecute", other, evicting, Ago(DefaultGracePeriod), false, 0},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			f := aetherInput{node: NewNode(WithTaints(row.taint)), daemonSet: row.daemonSet, state: NodeState{evaluated: true, IneligibleSince: row.ineligibleSince}}
			d := decide(f)
			g.Expect([]any{d.Remove, d.RequeueAfter, d.AddReason}).To(Equal([]any{row.open, row.requeueAfter, Reason("")}))

			f.state, f.daemonSet = d.State, NewDaemonSet()
			g.Expect(decide(f).State.IneligibleSince).To(BeZero(), "the DaemonSet targets the Node again")
		})
	}
}

func TestDecideDoesNothingWithoutADaemonSet(t *testing.T) {
	g := NewWithT(t)
	s := aetherInput{node: NewNode(), state: NodeState{evaluated: true, MissingSince: Ago(time.Hour), Startup: Startup{At: Now, Reason: ReasonReboot}}}
	for range 2 {
		d := decide(s)
		g.Expect([]any{d.Phase, d.AddReason, d.RequeueAfter, d.State.Eligible, d.State.MissingSince}).To(Equal([]any{PhaseNotEligible, Reason(""), time.Duration(0), false, time.Time{}}))
		s.daemonSet = NewDaemonSet()
		s.daemonSet.DeletionTimestamp = ptr.To(metav1.NewTime(Now))
	}
}
