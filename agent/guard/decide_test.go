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

package guard

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// now is when all decisions here are made; ago is an instant before it.
var now = time.Date(2026, 12, 24, 12, 0, 0, 0, time.UTC)

func ago(d time.Duration) time.Time { return now.Add(-d) }

// calm are Nodes of which one more may be closed.
var calm = nodeCounts{nodes: 10}

// startupTaint is what the guard adds.
var startupTaint = corev1.Taint{Key: gate.TaintKey, Value: gate.TaintValue, Effect: gate.TaintEffect}

func newDaemonSet(change ...func(*corev1.PodSpec)) *appsv1.DaemonSet {
	ds := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{
		Name: "aether-agent", UID: "ds",
	}}
	ds.Spec.Template.Spec.Tolerations = []corev1.Toleration{{Key: gate.TaintKey, Operator: corev1.TolerationOpExists}}
	for _, f := range change {
		f(&ds.Spec.Template.Spec)
	}
	return ds
}

func selecting(pool string) func(*corev1.PodSpec) {
	return func(s *corev1.PodSpec) { s.NodeSelector = map[string]string{"pool": pool} }
}

func newNode(change ...func(*corev1.Node)) *corev1.Node {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{
		Name: "node", UID: "node-1", CreationTimestamp: metav1.NewTime(ago(time.Hour)), Labels: map[string]string{"pool": "a"},
	}}
	for _, f := range change {
		f(node)
	}
	return node
}

func made(when time.Time) func(*corev1.Node) {
	return func(n *corev1.Node) { n.CreationTimestamp = metav1.NewTime(when) }
}

func tainted(taints ...corev1.Taint) func(*corev1.Node) {
	return func(n *corev1.Node) { n.Spec.Taints = taints }
}

// agentPod is the DaemonSet's, made an hour ago.
func agentPod(change ...func(*corev1.Pod)) corev1.Pod {
	pod := corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Name: "agent", CreationTimestamp: metav1.NewTime(ago(time.Hour)),
		OwnerReferences: []metav1.OwnerReference{{UID: "ds", Controller: ptr.To(true)}},
	}}
	for _, f := range change {
		f(&pod)
	}
	return pod
}

func turned(ready corev1.ConditionStatus, when time.Time) func(*corev1.Pod) {
	return func(p *corev1.Pod) {
		p.Status.Conditions = []corev1.PodCondition{
			{Type: corev1.PodInitialized, Status: corev1.ConditionTrue},
			{Type: corev1.PodReady, Status: ready, LastTransitionTime: metav1.NewTime(when)},
		}
	}
}

func ready() func(*corev1.Pod) { return turned(corev1.ConditionTrue, ago(time.Hour)) }

func notReady(since time.Time) func(*corev1.Pod) { return turned(corev1.ConditionFalse, since) }

func createdAt(when time.Time) func(*corev1.Pod) {
	return func(p *corev1.Pod) { p.CreationTimestamp = metav1.NewTime(when) }
}

// deleted has its deletion asked for at an instant, with a grace period of its own.
func deleted(when time.Time) func(*corev1.Pod) {
	return func(p *corev1.Pod) {
		const period = 60
		p.DeletionTimestamp = ptr.To(metav1.NewTime(when.Add(period * time.Second)))
		p.DeletionGracePeriodSeconds = ptr.To[int64](period)
	}
}

func ownedBy(uid types.UID) func(*corev1.Pod) {
	return func(p *corev1.Pod) { p.OwnerReferences[0].UID = uid }
}

// The standby's delay starts at the reboot. The standby never taints a Node for a missing agent.
func TestStandbyWait(t *testing.T) {
	g := NewWithT(t)
	s := decisionInput{node: newNode(), daemonSet: newDaemonSet(), counts: calm, maxClosed: DefaultMaxClosed, now: now, state: nodeState{startup: startup{at: ago(standbyDelay / 4), reason: reasonReboot}}}
	g.Expect(decide(s).standbyWait(now)).To(Equal(standbyDelay * 3 / 4))
	s.state = nodeState{evaluated: true, missingSince: ago(time.Hour)}
	g.Expect(decide(s).standbyWait(now)).To(BeNumerically(">", 0))
}

// The test starts with a Node that must be tainted for a missing agent. Each row changes one more
// input, so that the preceding rule of decide matches.
func TestDecideUsesTheFirstMatchingRule(t *testing.T) {
	long := ago(time.Hour)
	base := func() decisionInput {
		ds := newDaemonSet()
		ds.CreationTimestamp = metav1.NewTime(ago(time.Minute))
		return decisionInput{node: newNode(), daemonSet: ds, counts: calm, maxClosed: DefaultMaxClosed, now: now, state: nodeState{
			evaluated: true, everReady: true, missingSince: ago(gracePeriod), startup: startup{at: long, reason: reasonNewNode, evaluated: true},
		}}
	}
	rows := []struct {
		name   string
		change func(*decisionInput)
		phase  phase
		add    reason
		held   bool
	}{
		{"the agent has been missing for a grace", func(*decisionInput) {}, phaseMissing, reasonAgentMissing, false},
		{"the brake is on", func(f *decisionInput) { f.counts.gatedNodes = 2 }, phaseMaxClosed, "", true},
		{"it has been missing for less", func(f *decisionInput) { f.state.missingSince = ago(gracePeriod - 1) }, phaseMissing, "", false},
		{"Kubernetes keeps Pods off", func(f *decisionInput) {
			f.node = newNode(tainted(corev1.Taint{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoSchedule}))
		}, phaseNodeNotReady, "", false},
		{"the agent is Ready as it was before the boot, for which the Node has been closed", func(f *decisionInput) {
			f.pods = []corev1.Pod{agentPod(turned(corev1.ConditionTrue, long))}
			f.state.startup = startup{at: ago(time.Second), reason: reasonReboot, evaluated: true, staleReadyAt: long, tainted: true}
		}, phaseStarting, "", false},
		{"the Node has not been closed since the boot", func(f *decisionInput) { f.state.startup.tainted = false }, phaseStarting, reasonReboot, false},
		{"the Node is older than the DaemonSet, and no agent has ever served there", func(f *decisionInput) { f.state.everReady = false }, phaseNeverServed, "", false},
		{"no agent serves anywhere", func(f *decisionInput) { f.clusterOutage = true }, phaseNothingServes, "", false},
		{"the agent has turned Ready since the boot", func(f *decisionInput) {
			f.pods = []corev1.Pod{agentPod(turned(corev1.ConditionTrue, now))}
		}, phaseAgentReady, "", false},
		{"no agent is meant for it", func(f *decisionInput) { f.daemonSet = newDaemonSet(selecting("b")) }, phaseNotEligible, "", false},
	}
	f := base()
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			row.change(&f)
			d := decide(f)
			g.Expect([]any{d.phase, d.addReason, d.state.heldOpenBy != ""}).To(Equal([]any{row.phase, row.add, row.held}))
			g.Expect(d.message != "").To(Equal(row.add != "" || row.held), d.message)

			closed := f
			closed.node = f.node.DeepCopy()
			closed.node.Spec.Taints = append(closed.node.Spec.Taints, corev1.Taint{Key: gate.TaintKey, Effect: corev1.TaintEffectNoExecute})
			d = decide(closed)
			g.Expect([]any{d.phase, d.addReason, d.requeueAfter, d.state.heldOpenBy}).To(Equal([]any{row.phase, reason(""), time.Duration(0), phase("")}), "closed already")
		})
	}
}

// Each row changes one input for a Node that would otherwise be tainted.
func TestDecideHoldsNodeOpenForEachCause(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*decisionInput)
		phase  phase
		held   string
	}{
		"served":         {func(f *decisionInput) { f.state.everReady = false }, phaseNeverServed, "the Node is older than the agent DaemonSet and has never had a Ready agent"},
		"nothing serves": {func(f *decisionInput) { f.clusterOutage = true }, phaseNothingServes, "no Node in the cluster has a Ready agent"},
		"the brake":      {func(f *decisionInput) { f.counts.gatedNodes = 2 }, phaseMaxClosed, "2 of 10 Nodes already have the taint, and the maxClosed limit is 20%"},
		"a lost node": {func(f *decisionInput) {
			f.node = newNode(tainted(corev1.Taint{Key: corev1.TaintNodeNotReady, Effect: corev1.TaintEffectNoExecute}))
		}, phaseNodeNotReady, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			ds := newDaemonSet()
			ds.CreationTimestamp = metav1.NewTime(now)
			f := decisionInput{node: newNode(), daemonSet: ds, counts: calm, maxClosed: DefaultMaxClosed, now: now, state: nodeState{evaluated: true, everReady: true, missingSince: ago(gracePeriod)}}
			g.Expect(decide(f).addReason).To(Equal(reasonAgentMissing))
			row.change(&f)
			d := decide(f)
			g.Expect([]any{d.phase, d.addReason}).To(Equal([]any{row.phase, reason("")}))
			if row.held == "" {
				g.Expect(d.message).To(BeEmpty())
				return
			}
			g.Expect(d.message).To(And(HavePrefix("No agent has been Ready since 2026-12-24T11:59:30Z: no Pod"),
				ContainSubstring(row.held), ContainSubstring("kubectl -n aether-system describe pods")))

			f.state = d.state
			f.state.eventEmitted = true
			g.Expect(decide(f).state).To(Equal(f.state), "people are told once")
			f.state.missingSince = ago(gracePeriod - 1)
			g.Expect(decide(f).state.heldOpenBy).To(BeEmpty(), "it may come back in time")
		})
	}
}

func TestDecide(t *testing.T) {
	const second = time.Second
	watched := nodeState{evaluated: true}
	missingFor := func(d time.Duration) nodeState { return nodeState{evaluated: true, missingSince: ago(d)} }
	rebootedFor := func(d time.Duration) nodeState {
		return nodeState{evaluated: true, startup: startup{at: ago(d), reason: reasonReboot}}
	}
	none := time.Time{}

	for _, row := range []struct {
		name         string
		s            decisionInput
		add          reason
		requeueAfter time.Duration
		// missing is since when the agent is known to be missing afterwards.
		missingSince time.Time
	}{
		{"a Ready agent: nothing", decisionInput{pods: []corev1.Pod{agentPod(ready())}}, "", 0, none},
		{"a Ready agent and the taint: nothing",
			decisionInput{node: newNode(tainted(startupTaint)), pods: []corev1.Pod{agentPod(ready())}, state: missingFor(time.Minute)}, "", 0, none},
		{"not Ready for 29 s: the rest of the grace",
			decisionInput{pods: []corev1.Pod{agentPod(notReady(ago(29 * second)))}, state: missingFor(29 * second)}, "", second, ago(29 * second)},
		{"missed again after it was Ready: a whole grace",
			decisionInput{pods: []corev1.Pod{agentPod(notReady(ago(0)))}, state: watched}, "", gracePeriod, now},
		{"not Ready for 30 s: taint",
			decisionInput{pods: []corev1.Pod{agentPod(notReady(ago(30 * second)))}, state: missingFor(30 * second)}, reasonAgentMissing, 0, ago(30 * second)},
		{"no agent, and the taint: nothing, but the clock runs",
			decisionInput{node: newNode(tainted(startupTaint)), state: missingFor(time.Minute)}, "", 0, ago(time.Minute)},
		{"a Node that the DaemonSet does not select: nothing",
			decisionInput{daemonSet: newDaemonSet(selecting("b")), state: missingFor(time.Minute)}, "", 0, none},
		{"selected since just now: a whole grace", decisionInput{state: watched}, "", gracePeriod, now},
		{"a Pod that no kubelet has looked at: missing",
			decisionInput{pods: []corev1.Pod{agentPod()}, state: missingFor(30 * second)}, reasonAgentMissing, 0, ago(30 * second)},
		{"Ready, but being deleted: missing",
			decisionInput{pods: []corev1.Pod{agentPod(ready(), deleted(ago(second)))}, state: watched}, "", gracePeriod, now},
		{"that, and a Ready one: not missing",
			decisionInput{pods: []corev1.Pod{agentPod(ready(), deleted(ago(time.Minute))), agentPod(ready())}, state: missingFor(time.Minute)}, "", 0, none},
		{"a Ready Pod of somebody else: missing",
			decisionInput{pods: []corev1.Pod{agentPod(ready(), ownedBy("other"))}, state: missingFor(30 * second)}, reasonAgentMissing, 0, ago(30 * second)},
		{"rebooted, and the agent shown Ready from before: taint",
			decisionInput{pods: []corev1.Pod{agentPod(ready())}, state: rebootedFor(0)}, reasonReboot, 0, none},
		{"rebooted while the agent is missing: taint without waiting",
			decisionInput{state: rebootedFor(second)}, reasonReboot, 0, now},
		{"rebooted a grace ago: the ordinary rule",
			decisionInput{pods: []corev1.Pod{agentPod(ready())}, state: rebootedFor(gracePeriod)}, "", 0, none},
		{"rebooted, but the DaemonSet is not meant for it: nothing",
			decisionInput{daemonSet: newDaemonSet(selecting("b")), state: rebootedFor(0)}, "", 0, none},

		// What a replica makes of a Node that it has not looked at before.
		{"not Ready for 20 s", decisionInput{pods: []corev1.Pod{agentPod(notReady(ago(20 * second)))}}, "", 10 * second, ago(20 * second)},
		{"not Ready for an hour", decisionInput{pods: []corev1.Pod{agentPod(notReady(ago(time.Hour)))}}, reasonAgentMissing, 0, ago(time.Hour)},
		{"being deleted for 20 s, Ready to the end",
			decisionInput{pods: []corev1.Pod{agentPod(ready(), deleted(ago(20*second)))}}, "", 10 * second, ago(20 * second)},
		{"being deleted for 20 s, stopped for 15",
			decisionInput{pods: []corev1.Pod{agentPod(notReady(ago(15*second)), deleted(ago(20*second)))}}, "", 10 * second, ago(20 * second)},
		{"being deleted for 20 s, not Ready for 25",
			decisionInput{pods: []corev1.Pod{agentPod(notReady(ago(25*second)), deleted(ago(20*second)))}}, "", 5 * second, ago(25 * second)},
		{"replaced 20 s ago, the new one not started",
			decisionInput{pods: []corev1.Pod{agentPod(createdAt(ago(20 * second)))}}, "", 10 * second, ago(20 * second)},
		{"no Pod on an old Node: one may have served until now", decisionInput{}, "", gracePeriod, now},
		{"no Pod on a Node of 20 s", decisionInput{node: newNode(made(ago(20 * second)))}, reasonNewNode, 0, ago(20 * second)},
		{"made again 5 s ago, with a Pod from before",
			decisionInput{node: newNode(made(ago(5 * second))), pods: []corev1.Pod{agentPod(notReady(ago(time.Minute)))}}, reasonNewNode, 0, ago(5 * second)},
		{"made again 5 s ago, with a Pod that is shown Ready from before",
			decisionInput{node: newNode(made(ago(5 * second))), pods: []corev1.Pod{agentPod(ready())}}, reasonNewNode, 0, none},
		{"made 20 s ago, and its agent serves",
			decisionInput{node: newNode(made(ago(20 * second))), pods: []corev1.Pod{agentPod(createdAt(ago(10*second)), turned(corev1.ConditionTrue, ago(second)))}}, "", 0, none},
		{"a kubelet whose clock is ahead", decisionInput{pods: []corev1.Pod{agentPod(notReady(now.Add(time.Hour)))}}, "", gracePeriod, now},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			s := row.s
			s.now, s.counts, s.maxClosed = now, calm, DefaultMaxClosed
			if s.node == nil {
				s.node = newNode()
			}
			if s.daemonSet == nil {
				s.daemonSet = newDaemonSet()
			}
			if s.state.startup.at.IsZero() {
				s.state.startup = startup{at: s.node.CreationTimestamp.Time, reason: reasonNewNode}
			}
			d := decide(s)
			g.Expect(d.addReason).To(Equal(row.add))
			g.Expect(d.requeueAfter).To(Equal(row.requeueAfter))
			g.Expect(d.message == "").To(Equal(row.add == ""), "why: %s", d.message)
			g.Expect(d.state.missingSince).To(Equal(row.missingSince))
			g.Expect(d.state.evaluated).To(BeTrue())
		})
	}
}

// An ineligible Node has no agent that could remove the taint.
func TestDecideRemovesOwnTaintFromIneligibleNode(t *testing.T) {
	ours := startupTaint
	ours.TimeAdded = ptr.To(metav1.NewTime(ago(time.Hour)))
	evicting := ours
	evicting.Effect = corev1.TaintEffectNoExecute
	other := newDaemonSet(selecting("b"))
	for _, row := range []struct {
		name            string
		daemonSet       *appsv1.DaemonSet
		taint           corev1.Taint
		ineligibleSince time.Time
		open            bool
		requeueAfter    time.Duration
	}{
		{"left out for a grace", other, ours, ago(gracePeriod), true, 0},
		{"left out for less", other, ours, ago(gracePeriod - time.Second), false, time.Second},
		{"seen to be left out just now", other, ours, time.Time{}, false, gracePeriod},
		{"there is no DaemonSet any more", nil, ours, ago(gracePeriod), true, 0},
		{"an agent is to come", newDaemonSet(), ours, ago(gracePeriod), false, 0},
		{"somebody else has closed it", other, startupTaint, ago(gracePeriod), false, 0},
		{"somebody else has closed it, who evicts", other, evicting, ago(gracePeriod), false, 0},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			f := decisionInput{node: newNode(tainted(row.taint)), daemonSet: row.daemonSet, now: now, state: nodeState{evaluated: true, ineligibleSince: row.ineligibleSince}}
			d := decide(f)
			g.Expect([]any{d.remove, d.requeueAfter, d.addReason}).To(Equal([]any{row.open, row.requeueAfter, reason("")}))
			g.Expect(d.standbyWait(now) > 0).To(Equal(row.open), "a standby does not write")

			f.state, f.daemonSet = d.state, newDaemonSet()
			g.Expect(decide(f).state.ineligibleSince).To(BeZero(), "an agent is to come again")
		})
	}
}

func TestDecideDoesNothingWithoutADaemonSet(t *testing.T) {
	g := NewWithT(t)
	s := decisionInput{node: newNode(), now: now, state: nodeState{evaluated: true, missingSince: ago(time.Hour), startup: startup{at: now, reason: reasonReboot}}}
	for range 2 {
		d := decide(s)
		g.Expect([]any{d.phase, d.addReason, d.requeueAfter, d.state.eligible, d.state.missingSince}).To(Equal([]any{phaseNotEligible, reason(""), time.Duration(0), false, time.Time{}}))
		s.daemonSet = newDaemonSet()
		s.daemonSet.DeletionTimestamp = ptr.To(metav1.NewTime(now))
	}
}

func TestDecideMessages(t *testing.T) {
	for _, row := range []struct {
		pods []corev1.Pod
		want string
	}{
		{nil, "no Pod of the aether-agent DaemonSet is on the Node"},
		{[]corev1.Pod{agentPod(notReady(ago(time.Minute)))}, "Pod agent is not Ready"},
		{[]corev1.Pod{agentPod(ready(), deleted(now)), agentPod()}, "Pod agent is being deleted, Pod agent is not Ready"},
	} {
		d := decide(decisionInput{node: newNode(), daemonSet: newDaemonSet(), pods: row.pods, counts: calm, maxClosed: DefaultMaxClosed, now: now, state: nodeState{evaluated: true, missingSince: ago(time.Minute)}})
		NewWithT(t).Expect(d.message).To(Equal("No agent has been Ready since 2026-12-24T11:59:00Z: " + row.want))
	}
	d := decide(decisionInput{node: newNode(), daemonSet: newDaemonSet(), now: now, state: nodeState{startup: startup{at: ago(time.Second), reason: reasonReboot}}})
	NewWithT(t).Expect(d.message).To(Equal("The Node has rebooted and is tainted until its Aether agent is Ready. The reboot was detected at 2026-12-24T11:59:59Z"))
	d = decide(decisionInput{node: newNode(), daemonSet: newDaemonSet(), now: now, state: nodeState{startup: startup{at: now, reason: reasonNewNode}}})
	NewWithT(t).Expect(d.message).To(Equal("The Node is new and is tainted until its Aether agent is Ready. It was first seen at 2026-12-24T12:00:00Z"))
}
