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

package nodegate

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// nodeProblem is a problem of one Node. If it has no message yet, in holds the facts from which to build one.
type nodeProblem struct {
	node            *corev1.Node
	reason, message string
	since           metav1.Time
	in              *gate.Input
}

// countNodes adds a gate's Nodes to the counts of r, and returns their most important problems. The caller must
// hold the lock.
func (c *gatedCluster) countNodes(g *runningGate, r *clusterReport) (problems []nodeProblem) {
	for _, node := range c.nodes {
		p := nodeProblem{node: node}
		switch state, _ := g.store.Get(node); {
		case !state.GatedSince.IsZero():
			r.gated++
			if !g.object.Spec.DryRun {
				p.since.Time = state.WaitingSince().Truncate(time.Second)
			}
			r.longestGated = max(r.longestGated, state.GatedFor(c.clock.Now()))
			if p.reason = v1alpha1.GateNodeGatedReason; !g.synced {
				p.message = "The Node had the taint when it was last read"
			}
		case state.HeldOpenBy != "":
			r.unprotected++
			if g.synced {
				p.reason = unprotectedReason(g.policy, state.HeldOpenBy)
			}
		case state.AgentReady:
			r.ready++
		case state.Eligible:
			r.waiting++
		}
		if writes := g.writes[node.UID]; writes.problem != "" {
			p.reason = writes.problem
			p.message = writes.message
		}
		if p.reason != "" {
			problems = append(problems, p)
		}
	}

	slices.SortFunc(problems, func(a, b nodeProblem) int {
		return cmp.Or(compareReasons(a.reason, b.reason), compareWaits(a.since, b.since), cmp.Compare(a.node.Name, b.node.Name))
	})
	problems = problems[:min(len(problems), maxProblems)]
	for i, p := range problems {
		if p.message == "" {
			problems[i].in = new(c.input(g, p.node))
		}
	}
	return problems
}

// unprotectedReason returns the reason of the problem for a phase in which a Node is left untainted.
func unprotectedReason(p gate.Policy, phase gate.Phase) string {
	switch {
	case phase == gate.PhaseNotTolerated:
		return v1alpha1.GateNotToleratedReason
	case phase == gate.PhaseNeverReady:
		return v1alpha1.GateNeverReadyReason
	case phase == gate.PhaseLimitReached:
		return v1alpha1.GateLimitReachedReason
	case p.Timeout > 0:
		return v1alpha1.GateTimedOutReason
	default:
		return v1alpha1.GateNoReadyPodsReason
	}
}

// explain returns the Pod that the Node waits for, and the message. The message is empty if the problem has ended
// since the Node was last reconciled. It needs no lock.
func (p nodeProblem) explain() (pod, message string) {
	if p.in == nil {
		return "", p.message
	}

	d := gate.Decide(*p.in)
	switch pod, cause := waitingFor(*p.in, d); {
	case p.reason == v1alpha1.GateNodeGatedReason:
		return pod, cmp.Or(cause, "The taint will be removed because "+whyNoTaint(*p.in, d))
	case d.State.HeldOpenBy == p.in.State.HeldOpenBy:
		return pod, unprotectedMessage(*p.in, d)
	default:
		return "", ""
	}
}
