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

package gatesequence

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

const (
	// slack allows for the delay with which the manager sees a change.
	slack = 20 * time.Second
	// removalDelay is how long a taint may outlast its cause.
	removalDelay = 40 * time.Second
)

func (w *world) checkAll() {
	w.checkEvidence()
	w.verify(false, w.eachHost(taintsHaveOneOwner))
	w.verify(true, w.eachHost(holdEndsWithAllTaints))
	if *property.BasicChecks {
		w.verify(true, w.eachGate(readyNodesAreReleased))
	} else {
		w.verify(true, w.eachGate(taintsGoWithTheirCause))
		w.verify(true, w.eachGate(noNodeWaitsForever))
		w.verify(true, w.eachGate(waitsAndReleasesAreReported))
		w.verify(true, w.noFalseAlarm)
	}
	w.Advance(time.Second)
	w.verify(false, w.eachGate(noteGatedNode))
}

// checkEvidence checks that a gate releases a Node only for a documented reason. The flag -basic-checks skips it,
// because it recomputes the deadline of each Node.
func (w *world) checkEvidence() {
	if !*property.BasicChecks {
		w.verify(false, w.eachGate(gatesNeedEvidence))
	}
}

func (w *world) eachHost(check func(*world, *host, *corev1.Node) error) func() error {
	return func() error {
		for _, h := range w.hosts {
			if err := check(w, h, w.Node(h.name)); err != nil {
				return fmt.Errorf("%s: %w", h.name, err)
			}
		}
		return nil
	}
}

// eachGate runs a check for each host and each gate that is not a dry run.
func (w *world) eachGate(check func(w *world, a *agent, h *host, tainted bool) error) func() error {
	return w.eachHost(func(w *world, h *host, node *corev1.Node) error {
		for _, a := range w.gates() {
			if a.gate.Spec.DryRun {
				continue
			}
			if err := check(w, a, h, hasTaint(node, a.key)); err != nil {
				return fmt.Errorf("gate %s: %w", a.gate.Name, err)
			}
		}
		return nil
	})
}

// noteGatedNode records that a Node has the taint, so that later checks require a reason for its removal.
func noteGatedNode(_ *world, a *agent, h *host, tainted bool) error {
	if p := h.agents[a]; tainted && !p.ready && a.appliesTo(h) {
		p.mustWait, p.everGated = true, true
	}
	return nil
}

// isExposed reports whether Pods can be scheduled on a Node that should be waiting for the agent.
func isExposed(a *agent, h *host, tainted bool) bool {
	return !tainted && h.agents[a].mustWait && a.appliesTo(h) && h.ready == corev1.ConditionTrue
}

func mayBeReleased(a *agent, h *host) bool {
	p := h.agents[a]
	return !p.ready && a.appliesTo(h) && p.overdue
}

func gatesNeedEvidence(_ *world, a *agent, h *host, tainted bool) error {
	if isExposed(a, h, tainted) && !mayBeReleased(a, h) {
		return fmt.Errorf("the Node lacks the taint after %s, although its agent is not ready", h.agents[a].elapsed)
	}
	return nil
}

func taintsHaveOneOwner(_ *world, h *host, node *corev1.Node) error {
	for _, taint := range h.foreignTaints {
		if !slices.Contains(node.Spec.Taints, taint) {
			return fmt.Errorf("the user's taint %s was changed", taint.Key)
		}
	}
	return nil
}

func holdEndsWithAllTaints(w *world, h *host, node *corev1.Node) error {
	switch held := hasTaint(node, v1alpha1.PendingTaint); {
	case held && h.ready == corev1.ConditionTrue:
		return fmt.Errorf("the Node is Ready, but keeps %s", v1alpha1.PendingTaint)
	case held || !h.held:
	case !hasTaint(node, DeclaredTaint.Key):
		return fmt.Errorf("the hold ended without the declared taint %s", DeclaredTaint.Key)
	case !hasTaint(node, aetherKey) && !h.agents[w.aether()].everReady:
		return fmt.Errorf("the hold ended without %s, although Aether is not ready", aetherKey)
	}
	return nil
}

func readyNodesAreReleased(_ *world, a *agent, h *host, tainted bool) error {
	if tainted && h.agents[a].ready {
		return fmt.Errorf("the agent is ready, but the Node keeps the taint %s", a.key)
	}
	return nil
}

func taintsGoWithTheirCause(w *world, a *agent, h *host, tainted bool) error {
	if p := h.agents[a]; tainted && !a.appliesTo(h) && p.elapsed-p.forgotten > removalDelay {
		return fmt.Errorf("the Node has had nothing to wait for since %s, but keeps the taint", p.elapsed)
	}
	return readyNodesAreReleased(w, a, h, tainted)
}

func noNodeWaitsForever(_ *world, a *agent, h *host, tainted bool) error {
	if p := h.agents[a]; tainted && h.reachable() && a.appliesTo(h) && p.stuck > removalDelay {
		return fmt.Errorf("the Node is still gated after %s", p.elapsed)
	}
	return nil
}

func isRelease(p v1alpha1.NodeGateProblem) bool {
	return p.Reason == v1alpha1.GateNoReadyPodsReason || p.Reason == v1alpha1.GateTimedOutReason
}

func waitsAndReleasesAreReported(w *world, a *agent, h *host, tainted bool) error {
	if !tainted && !isExposed(a, h, tainted) {
		return nil
	}
	problems := w.Status(a.gate).Problems
	if !slices.ContainsFunc(problems, func(p v1alpha1.NodeGateProblem) bool { return p.Node == h.name && (tainted || isRelease(p)) }) {
		return fmt.Errorf("the Node is gated or was released without evidence, but the status has only %v", problems)
	}
	return nil
}

func (w *world) noFalseAlarm() error {
	for _, a := range w.gates() {
		overdue := slices.ContainsFunc(w.hosts, func(h *host) bool { return h.reachable() && mayBeReleased(a, h) })
		if !overdue && slices.ContainsFunc(w.Status(a.gate).Problems, isRelease) {
			return fmt.Errorf("gate %s reports a missed deadline, although no running Node has missed one", a.gate.Name)
		}
	}
	return nil
}

// finish checks that the manager stops writing, and that deleted gates leave nothing behind.
func (w *world) finish() {
	if w.gates()[0].gate.Spec.DryRun {
		toggleDryRun(w)
	}
	w.log("nothing changes for hours")
	for range 3 {
		w.Advance(time.Hour)
	}
	w.checkAll()
	writes := w.Writes()
	w.Advance(time.Hour)
	w.verify(false, func() error {
		if n := w.Writes() - writes; n > 0 {
			return fmt.Errorf("the manager wrote Nodes %d times at rest", n)
		}
		return nil
	})
	w.log("the gates are deleted")
	for _, a := range w.gates() {
		w.DeleteGate(a.gate)
	}
	w.verify(false, w.eachHost(nothingIsLeftBehind))
}

func nothingIsLeftBehind(w *world, h *host, node *corev1.Node) error {
	for _, a := range w.gates() {
		if hasTaint(node, a.key) {
			return fmt.Errorf("the taint %s was left behind", a.key)
		}
	}
	for name := range node.Annotations {
		if strings.HasPrefix(name, v1alpha1.NodeGateRecordAnnotationPrefix) {
			return fmt.Errorf("the annotation %s was left behind", name)
		}
	}
	return taintsHaveOneOwner(w, h, node)
}
