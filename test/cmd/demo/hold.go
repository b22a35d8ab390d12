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
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
)

// showHold lets two Pods wait for the new Node, and checks that only the one that tolerates its taints is bound.
func (s *scenario) showHold(ctx context.Context) error {
	web := waitingPod("web")
	batch := waitingPod("batch")
	for _, taint := range scheduledMachine(s.backend).Spec.NodeTaints {
		batch.Spec.Tolerations = append(batch.Spec.Tolerations, corev1.Toleration{Key: taint.Key, Operator: corev1.TolerationOpExists})
	}
	if err := errors.Join(s.workload.Client.Create(ctx, web), s.workload.Client.Create(ctx, batch)); err != nil {
		return fmt.Errorf("creating the Pods: %w", err)
	}
	s.printf("two Pods wait for a Node: batch tolerates these taints, and web does not")

	node := &corev1.Node{}
	if err := s.waitFor(ctx, "the Node to be held", func() (bool, error) {
		err := s.node(ctx, node)
		return taints.IsHeldAutomatically(node), err
	}); err != nil {
		return err
	}
	s.printf("the Node has registered, and needs 10 seconds to become Ready; without any setting, the manager holds it with %s", new(taints.AutomaticHold()).ToString())

	if err := s.waitFor(ctx, "the Pod batch to be bound", func() (bool, error) {
		err := s.workload.Client.Get(ctx, client.ObjectKeyFromObject(batch), batch)
		return batch.Spec.NodeName != "", err
	}); err != nil {
		return err
	}
	if err := s.workload.Client.Get(ctx, client.ObjectKeyFromObject(web), web); err != nil {
		return fmt.Errorf("reading the Pod web: %w", err)
	}
	if web.Spec.NodeName != "" {
		return errors.New("the Pod web was bound to the Node, although it does not tolerate its taints")
	}
	s.printf("the Node is Ready: the scheduler has bound batch to it, and web still waits")

	return errors.Join(s.workload.Client.Delete(ctx, web), s.workload.Client.Delete(ctx, batch, client.GracePeriodSeconds(0)))
}

// waitingPod returns a Pod for the ScheduledMachine's Node that meets the restricted Pod Security level.
func waitingPod(podName string) *corev1.Pod {
	pod := cluster.PodFor(name)
	pod.Name = podName
	pod.Spec.SecurityContext = &corev1.PodSecurityContext{RunAsNonRoot: new(true), SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}}
	pod.Spec.Containers[0].SecurityContext = &corev1.SecurityContext{
		AllowPrivilegeEscalation: new(false), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
	}
	return pod
}
