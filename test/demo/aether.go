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
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
)

func (s *scenario) installAether(ctx context.Context) error {
	addon := &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: name}}
	if err := s.env.Client.Create(ctx, addon); err != nil {
		return fmt.Errorf("creating the AetherAddon: %w", err)
	}
	s.printf("AetherAddon %s created: the manager deploys the agent and the guard to workload-1", name)
	installation := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: s.workload.Cluster.Name}}
	if err := s.waitForReady(ctx, "Aether", installation); err != nil {
		return err
	}
	return s.showKubectl(ctx, s.cluster, "get", "daemonsets,deployments", "--namespace", agent.Namespace)
}

// rebootNode reboots a Node, and follows Aether's taint and a Pod that needs that Node.
func (s *scenario) rebootNode(ctx context.Context) error {
	machine, err := s.machineWithoutGuard(ctx)
	if err != nil {
		return err
	}
	host, err := s.env.Kubelets.Node(client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.InfrastructureRef.Name})
	if err != nil {
		return err
	}
	node := machine.Status.NodeRef.Name
	s.printf("rebooting Node %s", node)
	if err := host.Reboot(ctx); err != nil {
		return fmt.Errorf("rebooting Node %s: %w", node, err)
	}
	if err := s.waitForTaint(ctx, node, gate.Aether, true); err != nil {
		return err
	}
	pod, err := s.createWaitingPod(ctx, node)
	if err != nil {
		return err
	}
	if err := s.showMachineCondition(ctx, machine, metav1.ConditionTrue); err != nil {
		return err
	}
	if err := s.waitForTaint(ctx, node, gate.Aether, false); err != nil {
		return err
	}
	if err := s.showMachineCondition(ctx, machine, metav1.ConditionFalse); err != nil {
		return err
	}
	if err := s.waitFor(ctx, "the Pod to run", func() (bool, error) {
		err := s.workload.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod)
		return pod.Status.Phase == corev1.PodRunning, err
	}); err != nil {
		return err
	}
	s.printf("Pod %s is Running on Node %s", pod.Name, pod.Spec.NodeName)
	return nil
}

// machineWithoutGuard returns an ungated Machine whose reboot does not interrupt the guard.
func (s *scenario) machineWithoutGuard(ctx context.Context) (*clusterv1.Machine, error) {
	guards := &corev1.PodList{}
	if err := s.workload.Client.List(ctx, guards, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: agent.GuardName}); err != nil {
		return nil, fmt.Errorf("listing the guard's Pods: %w", err)
	}
	// The installation ends with a rollout of the guard, whose earlier Pods may still be terminating.
	guards.Items = slices.DeleteFunc(guards.Items, func(p corev1.Pod) bool { return !p.DeletionTimestamp.IsZero() })
	return s.waitForMachine(ctx, "an ungated Node without a guard", func(m clusterv1.Machine) bool {
		runsGuard := slices.ContainsFunc(guards.Items, func(p corev1.Pod) bool { return p.Spec.NodeName == m.Status.NodeRef.Name })
		return !runsGuard && conditions.IsFalse(&m, v1alpha1.NodeGatedCondition)
	})
}

// createWaitingPod creates a Pod for a gated Node, and prints why it is not scheduled.
func (s *scenario) createWaitingPod(ctx context.Context, node string) (*corev1.Pod, error) {
	pod := cluster.PodFor(node)
	if err := s.workload.Client.Create(ctx, pod); err != nil {
		return nil, fmt.Errorf("creating a Pod: %w", err)
	}
	return pod, s.waitFor(ctx, "the scheduler to hold the Pod back", func() (bool, error) {
		err := s.workload.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod)
		for _, c := range pod.Status.Conditions {
			if c.Reason == corev1.PodReasonUnschedulable {
				cause, _, _ := strings.Cut(c.Message, ". ")
				s.printf("Pod %s, which needs this Node, is Pending: %s", pod.Name, cause)
				return true, nil
			}
		}
		return false, err
	})
}

func (s *scenario) showMachineCondition(ctx context.Context, machine *clusterv1.Machine, want metav1.ConditionStatus) error {
	if _, err := s.waitForMachine(ctx, "NodeGated to be "+string(want), func(m clusterv1.Machine) bool {
		return m.Name == machine.Name && meta.IsStatusConditionPresentAndEqual(m.Status.Conditions, v1alpha1.NodeGatedCondition, want)
	}); err != nil {
		return err
	}
	s.printf("the Machine has NodeGated=%s", want)
	return nil
}
