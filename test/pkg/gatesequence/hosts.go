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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// This file simulates the writes of kubelets, agents and the node lifecycle controller to Nodes and Pods.

func noSchedule(key string) corev1.Taint {
	return corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule}
}

func hasTaint(node *corev1.Node, key string) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == key })
}

func removeTaints(keys ...string) func(*corev1.Node) {
	return func(n *corev1.Node) {
		n.Spec.Taints = slices.DeleteFunc(n.Spec.Taints, func(t corev1.Taint) bool { return slices.Contains(keys, t.Key) })
	}
}

func (w *world) setCondition(node *corev1.Node, conditionType corev1.NodeConditionType, status corev1.ConditionStatus) {
	others := slices.DeleteFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool { return c.Type == conditionType })
	node.Status.Conditions = slices.Concat(others, []corev1.NodeCondition{{Type: conditionType, Status: status, LastHeartbeatTime: metav1.NewTime(w.Now())}})
}

// report returns a change that copies the state of a host to its Node.
func (w *world) report(h *host) func(*corev1.Node) {
	return func(n *corev1.Node) {
		n.Labels = map[string]string{"worker": fmt.Sprint(!h.controlPlane), gpuLabel: fmt.Sprint(h.labelled)}
		n.Status.NodeInfo.BootID = fmt.Sprint("boot-", h.boots)
		w.setCondition(n, corev1.NodeReady, h.ready)
		removeTaints(corev1.TaintNodeNotReady, corev1.TaintNodeUnreachable)(n)
		switch h.ready {
		case corev1.ConditionFalse:
			n.Spec.Taints = append(n.Spec.Taints, noSchedule(corev1.TaintNodeNotReady))
		case corev1.ConditionUnknown:
			n.Spec.Taints = append(n.Spec.Taints, noSchedule(corev1.TaintNodeUnreachable))
		}
	}
}

func (w *world) register(h *host, taints ...corev1.Taint) {
	w.tick()
	w.joined++
	h.name, h.ready, h.agents = fmt.Sprint("host-", w.joined), corev1.ConditionFalse, map[*agent]*process{}
	h.lateLabelUntil = w.Now().Add(w.gpu().deadline() - slack)
	for _, a := range w.agents {
		h.agents[a] = &process{mustWait: true}
	}
	w.hosts = append(w.hosts, h)
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: h.name}, Spec: corev1.NodeSpec{Taints: slices.Clone(taints)}}
	w.report(h)(node)
	w.CreateNode(node)
}

func (w *world) setReady(h *host, ready corev1.ConditionStatus) {
	w.tick()
	h.ready = ready
	w.EditNode(h.name, w.report(h))
}

// restartWait records whether the agent is ready, and resets all timers. It keeps only everReady and everGated.
func (p *process) restartWait(ready, mustWait bool) {
	*p = process{ready: ready, mustWait: mustWait, everReady: p.everReady || ready, everGated: p.everGated}
}

// startAgents makes agents ready, and lets their minReadySeconds pass.
func (w *world) startAgents(h *host, agents ...*agent) {
	agents = slices.DeleteFunc(slices.Clone(agents), func(a *agent) bool { return !a.runsOn(h) || h.agents[a].ready })
	w.Advance(time.Second)
	for _, a := range agents {
		w.SetPod(a.daemonSet, h.name, corev1.ConditionTrue)
		if a.gate == nil {
			w.EditNode(h.name, removeTaints(a.key))
		} else if len(a.gate.Spec.NodeConditions) > 0 {
			w.EditNode(h.name, func(n *corev1.Node) { w.setCondition(n, gpuCondition, corev1.ConditionTrue) })
		}
	}
	w.Advance(6 * time.Second)
	w.tick()
	for _, a := range agents {
		h.agents[a].restartWait(true, false)
	}
}

func (w *world) stopAgents(h *host, agents ...*agent) {
	w.tick()
	for _, a := range agents {
		if p := h.agents[a]; p.ready {
			p.restartWait(false, false)
		}
		if a.runsOn(h) {
			w.SetPod(a.daemonSet, h.name, corev1.ConditionFalse)
		}
	}
}

// boot reports a new boot ID. The Pods keep their status from the previous boot until stopAgents is called.
func (w *world) boot(h *host) {
	w.tick()
	h.boots++
	h.lateLabelUntil = w.Now().Add(w.gpu().deadline() - slack)
	for _, p := range h.agents {
		p.restartWait(false, true)
	}
	w.setReady(h, corev1.ConditionTrue)
}

func (w *world) disconnect(h *host) {
	w.setReady(h, corev1.ConditionUnknown)
	w.stopAgents(h, w.agents...)
}
