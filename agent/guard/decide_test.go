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
var calm = fleet{nodes: 10}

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

// A standby counts from the start, not from when it looked last, and leaves a missing agent to the
// leader for good.
func TestWhatAStandbyLeavesToTheLeader(t *testing.T) {
	g := NewWithT(t)
	s := facts{node: newNode(), daemonSet: newDaemonSet(), fleet: calm, maxClosed: DefaultMaxClosed, now: now, seen: seen{start: start{at: ago(patience / 4), by: rebooted}}}
	g.Expect(decide(s).leftToLeader(now)).To(Equal(patience * 3 / 4))
	s.seen = seen{looked: true, missing: ago(time.Hour)}
	g.Expect(decide(s).leftToLeader(now)).To(BeNumerically(">", 0))
}

// TestTheFirstRowThatFitsCounts begins with a Node that is closed because its agent is missing, and
// changes one thing after the other: each brings the row before.
func TestTheFirstRowThatFitsCounts(t *testing.T) {
	long := ago(time.Hour)
	base := func() facts {
		ds := newDaemonSet()
		ds.CreationTimestamp = metav1.NewTime(ago(time.Minute))
		return facts{node: newNode(), daemonSet: ds, fleet: calm, maxClosed: DefaultMaxClosed, now: now, seen: seen{
			looked: true, served: true, missing: ago(grace), start: start{at: long, by: joined, looked: true},
		}}
	}
	rows := []struct {
		name   string
		change func(*facts)
		state  state
		add    reason
		held   bool
	}{
		{"the agent has been missing for a grace", func(*facts) {}, missing, agentMissing, false},
		{"the brake is on", func(f *facts) { f.fleet.closed = 2 }, maxClosed, "", true},
		{"it has been missing for less", func(f *facts) { f.seen.missing = ago(grace - 1) }, missing, "", false},
		{"Kubernetes keeps Pods off", func(f *facts) {
			f.node = newNode(tainted(corev1.Taint{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoSchedule}))
		}, nodeNotReady, "", false},
		{"the agent is Ready as it was before the boot, for which the Node has been closed", func(f *facts) {
			f.pods = []corev1.Pod{agentPod(turned(corev1.ConditionTrue, long))}
			f.seen.start = start{at: ago(time.Second), by: rebooted, looked: true, paper: long, closed: true}
		}, starting, "", false},
		{"the Node has not been closed since the boot", func(f *facts) { f.seen.start.closed = false }, starting, rebooted, false},
		{"the Node is older than the DaemonSet, and no agent has ever served there", func(f *facts) { f.seen.served = false }, neverServed, "", false},
		{"no agent serves anywhere", func(f *facts) { f.nothingServes = true }, nothingServes, "", false},
		{"the agent has turned Ready since the boot", func(f *facts) {
			f.pods = []corev1.Pod{agentPod(turned(corev1.ConditionTrue, now))}
		}, serving, "", false},
		{"no agent is meant for it", func(f *facts) { f.daemonSet = newDaemonSet(selecting("b")) }, notMeant, "", false},
	}
	f := base()
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			row.change(&f)
			d := decide(f)
			g.Expect([]any{d.state, d.add, d.seen.held != ""}).To(Equal([]any{row.state, row.add, row.held}))
			g.Expect(d.why != "").To(Equal(row.add != "" || row.held), d.why)

			closed := f
			closed.node = f.node.DeepCopy()
			closed.node.Spec.Taints = append(closed.node.Spec.Taints, corev1.Taint{Key: gate.TaintKey, Effect: corev1.TaintEffectNoExecute})
			d = decide(closed)
			g.Expect([]any{d.state, d.add, d.wait, d.seen.held}).To(Equal([]any{row.state, reason(""), time.Duration(0), state("")}), "closed already")
		})
	}
}

// TestEachRowAloneKeepsANodeOpen changes one thing about a Node that would be closed.
func TestEachRowAloneKeepsANodeOpen(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*facts)
		state  state
		held   string
	}{
		"served":         {func(f *facts) { f.seen.served = false }, neverServed, "none has ever served there"},
		"nothing serves": {func(f *facts) { f.nothingServes = true }, nothingServes, "no agent serves on any Node"},
		"the brake":      {func(f *facts) { f.fleet.closed = 2 }, maxClosed, "2 of 10 Nodes are closed, and maxClosed is 20%"},
		"a lost node": {func(f *facts) {
			f.node = newNode(tainted(corev1.Taint{Key: corev1.TaintNodeNotReady, Effect: corev1.TaintEffectNoExecute}))
		}, nodeNotReady, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			ds := newDaemonSet()
			ds.CreationTimestamp = metav1.NewTime(now)
			f := facts{node: newNode(), daemonSet: ds, fleet: calm, maxClosed: DefaultMaxClosed, now: now, seen: seen{looked: true, served: true, missing: ago(grace)}}
			g.Expect(decide(f).add).To(Equal(agentMissing))
			row.change(&f)
			d := decide(f)
			g.Expect([]any{d.state, d.add}).To(Equal([]any{row.state, reason("")}))
			if row.held == "" {
				g.Expect(d.why).To(BeEmpty())
				return
			}
			g.Expect(d.why).To(And(HavePrefix("No agent has been Ready since 2026-12-24T11:59:30Z: no Pod"),
				ContainSubstring(row.held), ContainSubstring("kubectl -n aether-system describe pods")))

			f.seen = d.seen
			f.seen.told = true
			g.Expect(decide(f).seen).To(Equal(f.seen), "people are told once")
			f.seen.missing = ago(grace - 1)
			g.Expect(decide(f).seen.held).To(BeEmpty(), "it may come back in time")
		})
	}
}

func TestDecide(t *testing.T) {
	const second = time.Second
	watched := seen{looked: true}
	missingFor := func(d time.Duration) seen { return seen{looked: true, missing: ago(d)} }
	rebootedFor := func(d time.Duration) seen { return seen{looked: true, start: start{at: ago(d), by: rebooted}} }
	none := time.Time{}

	for _, row := range []struct {
		name string
		s    facts
		add  reason
		wait time.Duration
		// missing is since when the agent is known to be missing afterwards.
		missing time.Time
	}{
		{"a Ready agent: nothing", facts{pods: []corev1.Pod{agentPod(ready())}}, "", 0, none},
		{"a Ready agent and the taint: nothing",
			facts{node: newNode(tainted(startupTaint)), pods: []corev1.Pod{agentPod(ready())}, seen: missingFor(time.Minute)}, "", 0, none},
		{"not Ready for 29 s: the rest of the grace",
			facts{pods: []corev1.Pod{agentPod(notReady(ago(29 * second)))}, seen: missingFor(29 * second)}, "", second, ago(29 * second)},
		{"missed again after it was Ready: a whole grace",
			facts{pods: []corev1.Pod{agentPod(notReady(ago(0)))}, seen: watched}, "", grace, now},
		{"not Ready for 30 s: taint",
			facts{pods: []corev1.Pod{agentPod(notReady(ago(30 * second)))}, seen: missingFor(30 * second)}, agentMissing, 0, ago(30 * second)},
		{"no agent, and the taint: nothing, but the clock runs",
			facts{node: newNode(tainted(startupTaint)), seen: missingFor(time.Minute)}, "", 0, ago(time.Minute)},
		{"a Node that the DaemonSet does not select: nothing",
			facts{daemonSet: newDaemonSet(selecting("b")), seen: missingFor(time.Minute)}, "", 0, none},
		{"selected since just now: a whole grace", facts{seen: watched}, "", grace, now},
		{"a Pod that no kubelet has looked at: missing",
			facts{pods: []corev1.Pod{agentPod()}, seen: missingFor(30 * second)}, agentMissing, 0, ago(30 * second)},
		{"Ready, but being deleted: missing",
			facts{pods: []corev1.Pod{agentPod(ready(), deleted(ago(second)))}, seen: watched}, "", grace, now},
		{"that, and a Ready one: not missing",
			facts{pods: []corev1.Pod{agentPod(ready(), deleted(ago(time.Minute))), agentPod(ready())}, seen: missingFor(time.Minute)}, "", 0, none},
		{"a Ready Pod of somebody else: missing",
			facts{pods: []corev1.Pod{agentPod(ready(), ownedBy("other"))}, seen: missingFor(30 * second)}, agentMissing, 0, ago(30 * second)},
		{"rebooted, and the agent shown Ready from before: taint",
			facts{pods: []corev1.Pod{agentPod(ready())}, seen: rebootedFor(0)}, rebooted, 0, none},
		{"rebooted while the agent is missing: taint without waiting",
			facts{seen: rebootedFor(second)}, rebooted, 0, now},
		{"rebooted a grace ago: the ordinary rule",
			facts{pods: []corev1.Pod{agentPod(ready())}, seen: rebootedFor(grace)}, "", 0, none},
		{"rebooted, but the DaemonSet is not meant for it: nothing",
			facts{daemonSet: newDaemonSet(selecting("b")), seen: rebootedFor(0)}, "", 0, none},

		// What a replica makes of a Node that it has not looked at before.
		{"not Ready for 20 s", facts{pods: []corev1.Pod{agentPod(notReady(ago(20 * second)))}}, "", 10 * second, ago(20 * second)},
		{"not Ready for an hour", facts{pods: []corev1.Pod{agentPod(notReady(ago(time.Hour)))}}, agentMissing, 0, ago(time.Hour)},
		{"being deleted for 20 s, Ready to the end",
			facts{pods: []corev1.Pod{agentPod(ready(), deleted(ago(20*second)))}}, "", 10 * second, ago(20 * second)},
		{"being deleted for 20 s, stopped for 15",
			facts{pods: []corev1.Pod{agentPod(notReady(ago(15*second)), deleted(ago(20*second)))}}, "", 10 * second, ago(20 * second)},
		{"being deleted for 20 s, not Ready for 25",
			facts{pods: []corev1.Pod{agentPod(notReady(ago(25*second)), deleted(ago(20*second)))}}, "", 5 * second, ago(25 * second)},
		{"replaced 20 s ago, the new one not started",
			facts{pods: []corev1.Pod{agentPod(createdAt(ago(20 * second)))}}, "", 10 * second, ago(20 * second)},
		{"no Pod on an old Node: one may have served until now", facts{}, "", grace, now},
		{"no Pod on a Node of 20 s", facts{node: newNode(made(ago(20 * second)))}, joined, 0, ago(20 * second)},
		{"made again 5 s ago, with a Pod from before",
			facts{node: newNode(made(ago(5 * second))), pods: []corev1.Pod{agentPod(notReady(ago(time.Minute)))}}, joined, 0, ago(5 * second)},
		{"made again 5 s ago, with a Pod that is shown Ready from before",
			facts{node: newNode(made(ago(5 * second))), pods: []corev1.Pod{agentPod(ready())}}, joined, 0, none},
		{"made 20 s ago, and its agent serves",
			facts{node: newNode(made(ago(20 * second))), pods: []corev1.Pod{agentPod(createdAt(ago(10*second)), turned(corev1.ConditionTrue, ago(second)))}}, "", 0, none},
		{"a kubelet whose clock is ahead", facts{pods: []corev1.Pod{agentPod(notReady(now.Add(time.Hour)))}}, "", grace, now},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			s := row.s
			s.now, s.fleet, s.maxClosed = now, calm, DefaultMaxClosed
			if s.node == nil {
				s.node = newNode()
			}
			if s.daemonSet == nil {
				s.daemonSet = newDaemonSet()
			}
			if s.seen.start.at.IsZero() {
				s.seen.start = start{at: s.node.CreationTimestamp.Time, by: joined}
			}
			d := decide(s)
			g.Expect(d.add).To(Equal(row.add))
			g.Expect(d.wait).To(Equal(row.wait))
			g.Expect(d.why == "").To(Equal(row.add == ""), "why: %s", d.why)
			g.Expect(d.seen.missing).To(Equal(row.missing))
			g.Expect(d.seen.looked).To(BeTrue())
		})
	}
}

// TestWhatTheGuardHasClosedOpensWhereNoAgentIsMeantToBe: nobody else would open it.
func TestWhatTheGuardHasClosedOpensWhereNoAgentIsMeantToBe(t *testing.T) {
	ours := startupTaint
	ours.TimeAdded = ptr.To(metav1.NewTime(ago(time.Hour)))
	evicting := ours
	evicting.Effect = corev1.TaintEffectNoExecute
	other := newDaemonSet(selecting("b"))
	for _, row := range []struct {
		name      string
		daemonSet *appsv1.DaemonSet
		taint     corev1.Taint
		exempt    time.Time
		open      bool
		wait      time.Duration
	}{
		{"left out for a grace", other, ours, ago(grace), true, 0},
		{"left out for less", other, ours, ago(grace - time.Second), false, time.Second},
		{"seen to be left out just now", other, ours, time.Time{}, false, grace},
		{"there is no DaemonSet any more", nil, ours, ago(grace), true, 0},
		{"an agent is to come", newDaemonSet(), ours, ago(grace), false, 0},
		{"somebody else has closed it", other, startupTaint, ago(grace), false, 0},
		{"somebody else has closed it, who evicts", other, evicting, ago(grace), false, 0},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			f := facts{node: newNode(tainted(row.taint)), daemonSet: row.daemonSet, now: now, seen: seen{looked: true, exempt: row.exempt}}
			d := decide(f)
			g.Expect([]any{d.open, d.wait, d.add}).To(Equal([]any{row.open, row.wait, reason("")}))
			g.Expect(d.leftToLeader(now) > 0).To(Equal(row.open), "a standby does not write")

			f.seen, f.daemonSet = d.seen, newDaemonSet()
			g.Expect(decide(f).seen.exempt).To(BeZero(), "an agent is to come again")
		})
	}
}

func TestDecideDoesNothingWithoutADaemonSet(t *testing.T) {
	g := NewWithT(t)
	s := facts{node: newNode(), now: now, seen: seen{looked: true, missing: ago(time.Hour), start: start{at: now, by: rebooted}}}
	for range 2 {
		d := decide(s)
		g.Expect([]any{d.state, d.add, d.wait, d.seen.meant, d.seen.missing}).To(Equal([]any{notMeant, reason(""), time.Duration(0), false, time.Time{}}))
		s.daemonSet = newDaemonSet()
		s.daemonSet.DeletionTimestamp = ptr.To(metav1.NewTime(now))
	}
}

func TestDecideSaysWhyAndSinceWhen(t *testing.T) {
	for _, row := range []struct {
		pods []corev1.Pod
		want string
	}{
		{nil, "no Pod of the DaemonSet is on the Node"},
		{[]corev1.Pod{agentPod(notReady(ago(time.Minute)))}, "Pod agent is not Ready"},
		{[]corev1.Pod{agentPod(ready(), deleted(now)), agentPod()}, "Pod agent is being deleted, Pod agent is not Ready"},
	} {
		d := decide(facts{node: newNode(), daemonSet: newDaemonSet(), pods: row.pods, fleet: calm, maxClosed: DefaultMaxClosed, now: now, seen: seen{looked: true, missing: ago(time.Minute)}})
		NewWithT(t).Expect(d.why).To(Equal("No agent has been Ready since 2026-12-24T11:59:00Z: " + row.want))
	}
	d := decide(facts{node: newNode(), daemonSet: newDaemonSet(), now: now, seen: seen{start: start{at: ago(time.Second), by: rebooted}}})
	NewWithT(t).Expect(d.why).To(Equal("The Node has rebooted, seen at 2026-12-24T11:59:59Z"))
	d = decide(facts{node: newNode(), daemonSet: newDaemonSet(), now: now, seen: seen{start: start{at: now, by: joined}}})
	NewWithT(t).Expect(d.why).To(Equal("The Node is new, seen at 2026-12-24T12:00:00Z"))
}
