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

package main

import (
	"context"
	"fmt"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

// agentReady is the Node condition that the demo's gate waits for. Unlike a DaemonSet, it needs no kubelet.
const agentReady = "AgentReady"

// gateNode creates a NodeGate and the MachineDeployment "workers", and waits until the new Node is gated. The quick
// start uses that MachineDeployment afterwards.
func (s *scenario) gateNode(ctx context.Context) error {
	g := environment.ConditionGate(name, agentReady)
	if err := s.env.Client.Create(ctx, g); err != nil {
		return fmt.Errorf("creating the NodeGate: %w", err)
	}
	s.printf("NodeGate %s created: new Nodes wait for the Node condition %s", name, agentReady)
	if err := s.waitForReady(ctx, "the NodeGate", g); err != nil {
		return err
	}
	workers := environment.MachineDeployment("workload-1", "workers", name, 1)
	environment.ReadyOnceUngated(workers)
	if err := s.env.Client.Create(ctx, workers); err != nil {
		return fmt.Errorf("creating the MachineDeployment: %w", err)
	}
	s.printf("MachineDeployment workers created without a schedule; its readiness gate NodeGated keeps a gated Machine unavailable")
	machine, err := s.waitForMachine(ctx, "the Node to be gated", func(m clusterv1.Machine) bool {
		return conditions.IsTrue(&m, v1alpha1.NodeGatedCondition) && conditions.IsFalse(&m, clusterv1.AvailableCondition)
	})
	if err != nil {
		return err
	}
	s.gatedNode = machine.Status.NodeRef.Name
	return s.showKubectl(ctx, s.management, "5spot", "explain", "node/"+s.gatedNode)
}

// releaseNode sets the Node condition and waits until the Machine is available. It then deletes the NodeGate, because
// nothing would set the condition on later Nodes.
func (s *scenario) releaseNode(ctx context.Context) error {
	if err := environment.ReportNodeCondition(ctx, s.workload.Client, s.gatedNode, agentReady); err != nil {
		return fmt.Errorf("setting the Node condition: %w", err)
	}
	s.printf("set %s=True on the Node, as an agent would", agentReady)
	g := environment.ConditionGate(name, agentReady)
	if err := s.waitForTaint(ctx, s.gatedNode, gate.Key(g.Spec.Taint.Key), false); err != nil {
		return err
	}
	if _, err := s.waitForMachine(ctx, "the Machine to be available", func(m clusterv1.Machine) bool {
		return m.Status.NodeRef.Name == s.gatedNode && conditions.IsTrue(&m, clusterv1.AvailableCondition)
	}); err != nil {
		return err
	}
	s.printf("the Machine is available; deleting the NodeGate")
	return s.checkKubectl(ctx, "delete", "nodegate", name, "--timeout="+stepTimeout.String())
}
