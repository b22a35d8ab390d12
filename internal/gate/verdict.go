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
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Standing is where a Node stands with a gate. Of several gates, the one with the highest value decides.
type Standing int

const (
	// NoGate means that the cluster has no gate.
	NoGate Standing = iota
	// Passed means that the Node has no taint and needs none.
	Passed
	// Pending means that the Node is not known to have the taint, or to have passed.
	Pending
	// Connecting means that the manager is about to read the Node, as after a restart.
	Connecting
	// Lingering means that the Node has the taint for another reason than an unready agent, such as a pause.
	Lingering
	// Gated means that the Node has the taint and waits for an agent.
	Gated
)

// Verdict is a Standing with its explanation. The message stays the same while a Node waits.
type Verdict struct {
	Standing Standing
	Message  string
}

// Or returns the verdict with the higher Standing, or v if they are equal.
func (v Verdict) Or(other Verdict) Verdict {
	if other.Standing > v.Standing {
		return other
	}
	return v
}

// IsInitializing reports whether a Node still waits for labels or taints that decide which gates apply to it.
func IsInitializing(node *corev1.Node) bool {
	return taints.IsHeld(node) || slices.ContainsFunc(node.Spec.Taints, isUninitialized)
}

// Judge returns a NodeGate's verdict on a Node. A Node that loses the taint without evidence, for example at its
// deadline, has not passed. A rollout would otherwise replace one working Machine at each deadline.
// However, an initialized, untainted Node passes if the gate does not apply to it, is turned off by a missing
// toleration, or got its requirement while the Node was in use.
//
// The verdict is reported in a condition of the Node's Machine. paused is true if the gate is paused and so removes
// no taint.
func Judge(in Input, paused bool) Verdict {
	d := Decide(in)
	tainted := in.Key.Tainted(in.Node)
	satisfied := slices.Contains([]Phase{PhaseAgentReady, PhaseNotEligible, PhaseNotTolerated}, d.Phase)
	awaitsAgent := !paused && !satisfied

	switch {
	case tainted && !awaitsAgent:
		return Verdict{Lingering, fmt.Sprintf("NodeGate %s has not removed the taint %s. Check the status of the NodeGate", in.Name, in.Key)}
	case tainted:
		return Verdict{Gated, fmt.Sprintf("NodeGate %s keeps new Pods off the Node with the taint %s", in.Name, in.Key)}
	case IsInitializing(in.Node):
		// The Node may still get labels or taints that change whether the gate applies to it.
		return Verdict{Pending, "The Node is being initialized"}
	case satisfied || in.wasInUseBeforeRequirement(d.State, in.eligibleAgents()):
		return Verdict{Standing: Passed}
	default: // The taint has yet to be added, is withheld, or was removed without evidence.
		return Verdict{Pending, fmt.Sprintf("The Node does not meet the requirements of NodeGate %s. Check the status of the NodeGate", in.Name)}
	}
}
