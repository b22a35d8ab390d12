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

package replica

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	. "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func TestExplain(t *testing.T) {
	missing := func(pods ...corev1.Pod) gate.Decision {
		return gate.Decision{
			AddReason: gate.ReasonAgentMissing, WaitingFor: []gate.Agent{gate.NewAgent(NewDaemonSet(), pods)},
			State: gate.NodeState{MissingSince: Ago(time.Minute)},
		}
	}
	heldOpen := func(phase gate.Phase) gate.Decision {
		d := missing()
		d.AddReason, d.Phase, d.State.HeldOpenBy = "", phase, phase
		return d
	}
	started := gate.NodeState{Startup: gate.Startup{At: Now}}
	const (
		since    = "No agent has been Ready since 2026-12-24T11:59:00Z: "
		noPod    = since + "no Pod of the aether-agent DaemonSet is on the Node"
		notAdded = noPod + ". The startup taint was not added because "
	)
	for _, row := range []struct {
		decision gate.Decision
		want     string
	}{
		{gate.Decision{}, ""},
		{missing(), noPod},
		{missing(AgentPod(ReadyForAnHour(), DeletedAt(Now)), AgentPod()), since + "Pod agent is being deleted, Pod agent is not Ready"},
		{heldOpen(gate.PhaseNeverReady), notAdded + "the Node is older than the agent DaemonSet and has never had a Ready agent. " + heldOpenRemedy},
		{heldOpen(gate.PhaseLimitReached), notAdded + "2 of 10 Nodes already have the taint, and the maxClosed limit is 20%. " + heldOpenRemedy},
		{gate.Decision{AddReason: gate.ReasonReboot, State: started},
			"The Node has rebooted and is tainted until its Aether agent is Ready. The reboot was detected at 2026-12-24T12:00:00Z"},
		{gate.Decision{AddReason: gate.ReasonNewNode, State: started},
			"The Node is new and is tainted until its Aether agent is Ready. It was first seen at 2026-12-24T12:00:00Z"},
	} {
		in := gate.Input{Policy: gate.AetherPolicy(intstr.FromString("20%")), Counts: gate.Counts{Nodes: 10, GatedNodes: 2}}
		NewWithT(t).Expect(explain(in, row.decision)).To(Equal(row.want))
	}
}
