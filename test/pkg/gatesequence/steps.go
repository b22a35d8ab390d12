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
	"time"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

const maxHosts = 5

// steps lists the events of a sequence. Common events appear twice.
var steps = []func(*world){
	join, wait, wait, onHost(becomeReady), onHost(becomeReady), onHost(startAllAgents), onHost(startOneAgent), onHost(failAgent),
	onHost(reboot), onHost(loseContact), onHost(label), onHost(dedicate), onHost(untaintByHand), onHost(restartManager),
	sleepOvernight, scaleToZero, toggleDryRun, failWrite, join, onHost(scaleDown), onHost(editTaint),
}

// onHost returns a step that happens to a random host. If there is none, a host joins instead.
func onHost(step func(*world, *host)) func(*world) {
	return func(w *world) {
		if len(w.hosts) == 0 {
			join(w)
			return
		}
		step(w, pick(w, w.hosts...))
	}
}

func pick[T any](w *world, options ...T) T { return options[w.choose(len(options))] }

func join(w *world) {
	if len(w.hosts) == maxHosts {
		return
	}
	w.log("host-%d registers, and is not Ready yet", w.joined+1)
	h := &host{labelled: w.maybe("  with the GPU label"), held: w.maybe("  with the hold")}
	var taints []corev1.Taint
	if h.held {
		taints = append(taints, noSchedule(v1alpha1.PendingTaint))
	}
	for _, a := range w.gates() {
		if w.maybe("  with the taint " + a.key) {
			taints = append(taints, noSchedule(a.key))
		}
	}
	w.register(h, taints...)
}

func wait(w *world) {
	d := pick(w, 5*time.Second, 45*time.Second, 4*time.Minute, 7*time.Minute, time.Hour)
	w.log("%s pass", d)
	w.Advance(d)
}

func becomeReady(w *world, h *host) {
	w.log("%s reports Ready", h.name)
	w.setReady(h, corev1.ConditionTrue)
}

func startAllAgents(w *world, h *host) {
	if h.reachable() {
		w.log("all agents become ready on %s", h.name)
		w.startAgents(h, w.agents...)
	}
}

func startOneAgent(w *world, h *host) {
	if a := pick(w, w.agents...); h.reachable() && a.runsOn(h) {
		w.log("%s becomes ready on %s", a.daemonSet.Name, h.name)
		w.startAgents(h, a)
	}
}

func failAgent(w *world, h *host) {
	if a := pick(w, w.agents...); h.agents[a].ready {
		w.log("%s fails on %s", a.daemonSet.Name, h.name)
		w.stopAgents(h, a)
	}
}

func reboot(w *world, h *host) {
	w.log("%s reports a new boot ID", h.name)
	w.boot(h)
	w.checkEvidence()
	w.stopAgents(h, w.agents...)
}

func loseContact(w *world, h *host) {
	w.log("%s becomes unreachable", h.name)
	w.disconnect(h)
}

func label(w *world, h *host) {
	if h.labelled || h.controlPlane || !h.reachable() {
		return
	}
	w.log("%s gets the GPU label", h.name)
	w.tick()
	for _, a := range w.gates() {
		if !a.appliesTo(h) {
			h.agents[a].restartWait(false, w.Now().Before(h.lateLabelUntil) && h.agents[a].mustWait)
		}
	}
	h.labelled = true
	w.EditNode(h.name, w.report(h))
}

func dedicate(w *world, h *host) {
	if len(h.foreignTaints) == 0 {
		w.log("a user adds a taint to %s", h.name)
		w.tick()
		h.foreignTaints = []corev1.Taint{noSchedule("dedicated")}
		w.EditNode(h.name, func(n *corev1.Node) { n.Spec.Taints = append(n.Spec.Taints, h.foreignTaints...) })
	}
}

func untaintByHand(w *world, h *host) {
	if a := pick(w, w.gates()...); hasTaint(w.Node(h.name), a.key) {
		w.log("a user removes the taint %s from %s", a.key, h.name)
		h.agents[a].mustWait = false
		w.EditNode(h.name, removeTaints(a.key))
	}
}

func editTaint(w *world, h *host) {
	a := pick(w, w.gates()...)
	w.log("a user gives the taint %s of %s a value, if the Node has it", a.key, h.name)
	w.EditNode(h.name, func(n *corev1.Node) {
		for i := range n.Spec.Taints {
			if n.Spec.Taints[i].Key == a.key {
				n.Spec.Taints[i].Value = "edited"
			}
		}
	})
}

func scaleDown(w *world, h *host) {
	if h.controlPlane {
		return
	}
	w.log("the autoscaler removes %s", h.name)
	w.tick()
	w.hosts = slices.DeleteFunc(w.hosts, func(other *host) bool { return other == h })
	w.DeleteNode(h.name)
}

func restartManager(w *world, h *host) {
	if w.gates()[0].gate.Spec.DryRun {
		return // A gate in dry-run mode stores no state, so nothing is guaranteed across a restart.
	}
	w.log("the manager restarts")
	rebooted := w.maybe(fmt.Sprintf("  and %s reboots while it is down", h.name))
	restored := w.maybe("  and the gates are restored from a backup")
	w.RestartManager(func() {
		if restored {
			for _, a := range w.gates() {
				w.RestoreGate(a.gate)
			}
		}
		if rebooted {
			w.boot(h)
			w.stopAgents(h, w.agents...)
			for _, p := range h.agents {
				p.mustWait = p.everGated
			}
		}
	})
	w.tick()
	for _, other := range w.hosts {
		other.lateLabelUntil = time.Time{}
		for a, p := range other.agents {
			if !p.mustWait || !a.appliesTo(other) {
				p.forgotten = p.elapsed
			}
		}
	}
}

func sleepOvernight(w *world) {
	w.log("all workers are off for 12 hours")
	for _, h := range w.hosts {
		if !h.controlPlane {
			w.disconnect(h)
		}
	}
	w.Advance(12 * time.Hour)
}

func scaleToZero(w *world) {
	w.log("all workers are deleted")
	w.tick()
	w.hosts = slices.DeleteFunc(w.hosts, func(h *host) bool {
		if !h.controlPlane {
			w.DeleteNode(h.name)
		}
		return !h.controlPlane
	})
}

func toggleDryRun(w *world) {
	a := w.gates()[0]
	a.gate.Spec.DryRun = !a.gate.Spec.DryRun
	w.log("dryRun of gate %s becomes %t", a.gate.Name, a.gate.Spec.DryRun)
	for _, h := range w.hosts {
		if p := h.agents[a]; a.gate.Spec.DryRun {
			p.mustWait, p.everGated = false, false
		}
	}
	w.ApplyGate(a.gate)
}

func failWrite(w *world) {
	w.log("the next write to a Node fails")
	w.FailNextWrite()
}
