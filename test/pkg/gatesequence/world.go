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

// Package gatesequence generates sequences of events in a cluster with two NodeGates, Aether and the pending taint,
// and checks the guarantees about gates and taints after each step. It imports none of the code that it checks.
// A [System] connects it to that code, in memory or on real API servers.
package gatesequence

import (
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// System is a manager and one workload cluster. Its methods fail the test on errors.
type System interface {
	Now() time.Time
	// Advance lets the manager see all changes, and then advances the clock.
	Advance(time.Duration)
	CreateDaemonSet(*appsv1.DaemonSet)
	// ApplyGate creates or updates a NodeGate, and waits until the manager runs it.
	ApplyGate(*v1alpha1.NodeGate)
	// RestoreGate recreates a NodeGate with a new UID and without status, while the manager is down.
	RestoreGate(*v1alpha1.NodeGate)
	DeleteGate(*v1alpha1.NodeGate)
	Status(*v1alpha1.NodeGate) v1alpha1.NodeGateStatus
	// CreateNode creates a Node. If the Node has the pending taint, a ScheduledMachine declares
	// DeclaredTaint for it.
	CreateNode(*corev1.Node)
	EditNode(name string, change func(*corev1.Node))
	DeleteNode(name string)
	Node(name string) *corev1.Node
	// SetPod creates or updates the Pod of a DaemonSet on a Node.
	SetPod(ds *appsv1.DaemonSet, node string, ready corev1.ConditionStatus)
	RestartManager(whileDown func())
	// FailNextWrite makes a gate's next write to a Node fail.
	FailNextWrite()
	// Writes returns how often the gates have written a Node.
	Writes() int
	// Verify returns the result of check once the manager has caught up. If timed is true, it may advance the
	// clock, for example until the next status update.
	Verify(timed bool, check func() error) error
}

// DeclaredTaint is the taint that a Node must have before the manager removes its pending taint.
var DeclaredTaint = v1alpha1.NodeTaint{Key: "workload", Effect: "PreferNoSchedule"}

const (
	aetherKey    = "aether.io/agent-not-ready"
	gpuLabel     = "gpu"
	gpuCondition = "example.com/GPUReady"
)

// agent is a DaemonSet with its startup taint. gate is nil for Aether.
type agent struct {
	key       string
	daemonSet *appsv1.DaemonSet
	gate      *v1alpha1.NodeGate
}

// host is the true state of a machine, which its Node may not show yet.
type host struct {
	name  string
	boots int
	// ready is the Node's Ready condition. It is Unknown while the host is off or cut off.
	ready                        corev1.ConditionStatus
	controlPlane, labelled, held bool
	// foreignTaints were added by a user.
	foreignTaints []corev1.Taint
	// lateLabelUntil is the time until which a newly added label still counts as part of the host's startup.
	lateLabelUntil time.Time
	agents         map[*agent]*process
}

// process is the state of one agent on one host.
type process struct {
	ready, everReady bool
	// mustWait is true if the Node must have the startup taint until the agent is ready: the host is starting, or it
	// was gated after the agent failed.
	mustWait bool
	// everGated is true if the host has had the taint.
	everGated bool
	// elapsed is how long the host has been reachable since it started, or since the agent's state changed.
	elapsed time.Duration
	// counted is the part of elapsed that counts toward the deadline. If the gate has no timeout, it stays zero while
	// the agent is ready on a peer (see hasReadyPeer).
	counted time.Duration
	// overdue is true once counted has come within slack of the deadline.
	overdue bool
	// stuck is how long ago the gate should have released the Node. It is negative before the deadline.
	stuck time.Duration
	// forgotten is the part of elapsed that the manager may have lost in a restart, because the Node did not have to be
	// gated at that time.
	forgotten time.Duration
}

type world struct {
	System
	choose func(n int) int
	// agents holds the two gates and then Aether.
	agents    []*agent
	hosts     []*host
	joined    int
	lastTick  time.Time
	story     []string
	violation error
}

// Run runs one sequence. choose must return a number from 0 to n-1. repeat can call step any number of times, and must
// stop at the first error. The error names the violated guarantee, and lists the steps that led to it.
func Run(s System, choose func(n int) int, repeat func(step func() error)) error {
	w := &world{System: s, choose: choose, lastTick: s.Now()}
	w.install()
	repeat(func() error {
		steps[choose(len(steps))](w)
		w.checkAll()
		return w.violation
	})
	if w.violation == nil {
		w.finish()
	}
	return w.violation
}

func (w *world) install() {
	cni, gpu := newGatedAgent("cni"), newGatedAgent("gpu")
	cni.gate.Spec.DaemonSets[0].MinReadySeconds = pick[int32](w, 5, 0, 2)
	cni.gate.Spec.GracePeriod.Duration = pick(w, 30*time.Second, 10*time.Second, 2*time.Minute)
	w.log("gate cni has minReadySeconds %d and a grace period of %s", cni.gate.Spec.DaemonSets[0].MinReadySeconds, cni.gate.Spec.GracePeriod.Duration)
	gpu.daemonSet.Spec.Template.Spec.NodeSelector = map[string]string{gpuLabel: "true"}
	if w.maybe("gate gpu selects all workers") {
		gpu.gate.Spec.NodeSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"worker": "true"}}
	}
	if w.maybe("gate gpu has a timeout") {
		gpu.gate.Spec.Timeout = &metav1.Duration{Duration: pick(w, 20*time.Minute, 3*time.Minute, 90*time.Minute)}
		w.log("  of %s", gpu.gate.Spec.Timeout.Duration)
	}
	if w.maybe("gate gpu also waits for a Node condition") {
		gpu.gate.Spec.NodeConditions = []v1alpha1.NodeGateCondition{{Type: gpuCondition, Status: metav1.ConditionTrue}}
	}
	w.agents = []*agent{cni, gpu, {key: aetherKey, daemonSet: newDaemonSet("aether-system", "aether-agent")}}
	for _, a := range w.agents {
		w.CreateDaemonSet(a.daemonSet)
	}
	for _, a := range w.gates() {
		w.ApplyGate(a.gate)
	}
	if w.maybe("the cluster has a control plane Node") {
		h := &host{controlPlane: true, foreignTaints: []corev1.Taint{{Key: "node-role.kubernetes.io/control-plane", Effect: corev1.TaintEffectNoSchedule}}}
		w.register(h, h.foreignTaints...)
		w.setReady(h, corev1.ConditionTrue)
		w.startAgents(h, w.agents...)
	}
}

func newDaemonSet(namespace, name string) *appsv1.DaemonSet {
	labels := map[string]string{"app": name}
	return &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Spec: appsv1.DaemonSetSpec{
		Selector: &metav1.LabelSelector{MatchLabels: labels},
		Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: corev1.PodSpec{
			Containers: []corev1.Container{{Name: name, Image: name}}, Tolerations: []corev1.Toleration{{Operator: corev1.TolerationOpExists}},
		}},
	}}
}

func newGatedAgent(name string) *agent {
	a := &agent{key: "example.com/" + name + "-not-ready", daemonSet: newDaemonSet(metav1.NamespaceSystem, name)}
	a.gate = &v1alpha1.NodeGate{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name}, Spec: v1alpha1.NodeGateSpec{
		Taint: v1alpha1.NodeGateTaint{Key: a.key}, DaemonSets: []v1alpha1.NodeGateDaemonSet{{Namespace: metav1.NamespaceSystem, Name: name}},
		GracePeriod: &metav1.Duration{Duration: 30 * time.Second}, MaxGated: new(intstr.FromString("20%")),
	}}
	return a
}

func (w *world) gates() []*agent { return w.agents[:2] }
func (w *world) gpu() *agent     { return w.agents[1] }
func (w *world) aether() *agent  { return w.agents[2] }

func (h *host) reachable() bool { return h.ready != corev1.ConditionUnknown }

func (a *agent) runsOn(h *host) bool {
	return h.labelled || a.daemonSet.Spec.Template.Spec.NodeSelector == nil
}

func (a *agent) appliesTo(h *host) bool {
	return a.runsOn(h) || a.gate.Spec.NodeSelector != nil && !h.controlPlane
}

func (a *agent) deadline() time.Duration {
	if a.gate.Spec.Timeout != nil {
		return a.gate.Spec.Timeout.Duration
	}
	return 10 * time.Minute
}

// hasReadyPeer reports whether the agent is ready on a Node that can run the same Pods as the host.
func (w *world) hasReadyPeer(a *agent, h *host) bool {
	return slices.ContainsFunc(w.hosts, func(peer *host) bool {
		return peer.agents[a].ready && peer.ready == corev1.ConditionTrue && (len(peer.foreignTaints) == 0 || slices.Equal(peer.foreignTaints, h.foreignTaints))
	})
}

// tick adds the time since its last call to the timers of each gated agent. Call it before each change to a host.
func (w *world) tick() {
	now := w.Now()
	for _, h := range w.hosts {
		for _, a := range w.gates() {
			p := h.agents[a]
			var passed time.Duration
			if h.reachable() {
				passed = now.Sub(w.lastTick)
			}
			p.elapsed += passed
			p.counted += passed
			if a.gate.Spec.Timeout == nil && w.hasReadyPeer(a, h) {
				p.counted = 0
			}
			p.overdue = p.overdue || p.counted >= a.deadline()-slack
			p.stuck = min(p.counted, p.elapsed-p.forgotten) - a.deadline()
		}
	}
	w.lastTick = now
}

func (w *world) log(format string, args ...any) {
	w.story = append(w.story, fmt.Sprintf(format, args...))
}

// maybe makes a random choice, and logs the description if it returns true.
func (w *world) maybe(description string) bool {
	chosen := w.choose(2) == 1
	if chosen {
		w.log("%s", description)
	}
	return chosen
}

// verify runs a check, and records its error as the violation. It does nothing after the first violation.
func (w *world) verify(timed bool, check func() error) {
	if w.violation != nil {
		return
	}
	if err := w.Verify(timed, func() error { w.tick(); return check() }); err != nil {
		w.violation = fmt.Errorf("%w\nafter these steps:\n- %s", err, strings.Join(w.story, "\n- "))
	}
}
