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
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// work names both the Pod that runs past the end of the window and its PodDisruptionBudget.
var work = client.ObjectKey{Namespace: metav1.NamespaceDefault, Name: "training"}

// protectedPod returns the Pod for the ScheduledMachine's Node that budget selects.
func (s *scenario) protectedPod() *corev1.Pod {
	pod := cluster.PodFor(name)
	if s.backend == infrav1.SimulatedBackend {
		pod = waitingPod(work.Name)
	}
	pod.Name, pod.Labels = work.Name, budget().Spec.Selector.MatchLabels
	pod.Spec.NodeName = name
	return pod
}

// budget returns a PodDisruptionBudget that allows no eviction of the protected Pod.
func budget() *policyv1.PodDisruptionBudget {
	return &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: work.Namespace, Name: work.Name},
		Spec: policyv1.PodDisruptionBudgetSpec{
			MinAvailable: new(intstr.FromInt32(1)),
			Selector:     &metav1.LabelSelector{MatchLabels: map[string]string{"app": work.Name}},
		},
	}
}

// runProtectedPod starts a Pod on the Node, waits until its budget counts it, and shows the forecast of a closing. No budget protects a Pending Pod.
func (s *scenario) runProtectedPod(ctx context.Context) error {
	pod, pdb := s.protectedPod(), budget()
	if err := errors.Join(s.workload.Client.Create(ctx, pod), s.workload.Client.Create(ctx, pdb)); err != nil {
		return fmt.Errorf("creating the Pod and its PodDisruptionBudget: %w", err)
	}

	if s.backend == infrav1.SimulatedBackend { // A simulated host starts no Pod.
		running := client.RawPatch(types.StrategicMergePatchType, []byte(`{"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}`))
		if err := s.workload.Client.Status().Patch(ctx, pod, running); err != nil {
			return fmt.Errorf("reporting the Pod as Running: %w", err)
		}
	}

	if err := s.waitFor(ctx, "the PodDisruptionBudget to count its Pod", func() (bool, error) {
		err := s.workload.Client.Get(ctx, work, pdb)
		return pdb.Status.CurrentHealthy == 1, err
	}); err != nil {
		return err
	}
	s.printf("Pod %s runs on the Node, and its PodDisruptionBudget allows no eviction", work.Name)
	return s.showKubectl(ctx, s.management, "5spot", "stop", "scheduledmachine/"+name, "--for", "1h", "--dry-run")
}

// closeWindow ends the window, and checks that the blocked drain keeps the Pod and the Machine.
func (s *scenario) closeWindow(ctx context.Context) error {
	end := s.clock.TransitionTime().UTC()
	if err := s.edit(ctx, func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.Schedule = environment.Window(end.Add(-12*time.Hour), end)
	}); err != nil {
		return err
	}
	sm := &v1alpha1.ScheduledMachine{}
	if err := s.waitFor(ctx, "the manager to read the new window", func() (bool, error) {
		err := s.env.Client.Get(ctx, key, sm)
		return sm.Status.ObservedGeneration == sm.Generation, err
	}); err != nil {
		return err
	}

	s.clock.Jump(end)
	s.printf("changed the window to end at %s UTC, and advanced the manager's clock to that time; the grace period is 3 seconds", end.Format("15:04"))
	if err := s.waitFor(ctx, "the drain to be blocked", func() (bool, error) {
		err := s.env.Client.Get(ctx, key, sm)
		return conditions.GetReason(sm, v1alpha1.ReadyCondition) == v1alpha1.DrainBlockedReason, err
	}); err != nil {
		return err
	}
	s.printf("the manager drains the Node, and reports:")
	for line := range strings.SplitSeq(conditions.GetMessage(sm, v1alpha1.ReadyCondition), "\n") {
		fmt.Fprintf(s.out, "            %s\n", line)
	}

	pod, machine := &corev1.Pod{}, &clusterv1.Machine{}
	if err := errors.Join(s.workload.Client.Get(ctx, work, pod), s.env.Client.Get(ctx, key, machine)); err != nil {
		return fmt.Errorf("reading the Pod and the Machine: %w", err)
	}
	if pod.DeletionTimestamp != nil || machine.DeletionTimestamp != nil {
		return errors.New("the Pod or the Machine is being deleted, although the PodDisruptionBudget allows no eviction")
	}
	s.printf("the Pod keeps running, and so does its host: the Machine is still %s", machine.Status.Phase)
	return s.showKubectl(ctx, s.management, "get", "scheduledmachines")
}

// finishDrain deletes the budget, and checks that the Pod is gone before the Machine is deleted.
func (s *scenario) finishDrain(ctx context.Context) error {
	if err := s.showKubectl(ctx, s.cluster, "delete", "poddisruptionbudget", work.Name); err != nil {
		return err
	}

	machine := &clusterv1.Machine{}
	if err := s.waitFor(ctx, "deletion of the Machine to start", func() (bool, error) {
		gone, err := isGone(s.env.Client.Get(ctx, key, machine))
		return gone || machine.DeletionTimestamp != nil, err
	}); err != nil {
		return err
	}
	isEvicted, err := isGone(s.workload.Client.Get(ctx, work, &corev1.Pod{}))
	if err != nil {
		return fmt.Errorf("reading the Pod: %w", err)
	}
	if !isEvicted {
		return errors.New("the Machine was deleted before its Pod had stopped")
	}
	s.printf("the manager has evicted the Pod and waited for it to stop; only now does it delete the Machine")

	if err := s.waitFor(ctx, "the Machine to be deleted", func() (bool, error) { return isGone(s.env.Client.Get(ctx, key, machine)) }); err != nil {
		return err
	}
	if err := s.waitFor(ctx, "the Node to be deleted", func() (bool, error) { return isGone(s.node(ctx, &corev1.Node{})) }); err != nil {
		return err
	}
	s.printf("Machine, HostMachine, HostConfig and Node deleted")
	return s.waitForPhase(ctx, v1alpha1.PhaseInactive)
}
