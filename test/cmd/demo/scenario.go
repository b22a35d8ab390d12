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
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// scenario holds the state that the steps of the demo share.
type scenario struct {
	*timeline
	// backend selects whether the Machine gets a simulated Node or a real kubelet.
	backend  infrav1.BackendType
	env      *environment.Environment
	workload *environment.Workload
	// kubectl is the location of the kubectl binary. path is a PATH value that finds kubectl and the plugin.
	kubectl, path string
	// clock is the manager's clock, and log is its log. managerExited receives the error if the
	// manager exits and is not restarted.
	clock         *environment.Clock
	log           *controllerLog
	managerExited chan error
	// metricsURL is the address of the manager's metrics.
	metricsURL string
	// management and cluster are the kubeconfig files of the management and workload cluster.
	management, cluster string
	// takeOver is true if the management cluster has the admission policy for takeOver.
	takeOver bool
	// poolWindowEnd is when the window of the ScheduledPool closes.
	poolWindowEnd time.Time
	// gatedNode is the name of the Node that the NodeGate has tainted.
	gatedNode string
}

// name is the name of the demo's objects. It differs from the names in the README and the quick start, so that a user
// can apply those manifests too.
const name = "demo"

var key = client.ObjectKey{Namespace: environment.Namespace, Name: name}

func (s *scenario) writeKubeconfigs() (err error) {
	if s.management, err = s.env.Management.WriteKubeconfig("management.kubeconfig", s.env.Management.Config()); err != nil {
		return err
	}
	s.cluster, err = s.workload.WriteKubeconfig("workload-1.kubeconfig", s.workload.Config())
	return err
}

type step struct {
	title string
	run   func(context.Context) error
}

// inOrder returns a function that runs the parts of a step, and stops at the first error.
func inOrder(parts ...func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		for _, part := range parts {
			if err := part(ctx); err != nil {
				return err
			}
		}
		return nil
	}
}

func (s *scenario) showTour(ctx context.Context) error {
	steps := []step{{"The schedule is active: a Machine is created", s.createMachine}}
	if s.backend == infrav1.KubeletBackend {
		steps = append(steps, []step{
			{"An AetherAddon installs Aether", s.installAether},
			{"The CNI configuration is overwritten: Aether repairs it", s.stripPlugin},
		}...)
	}
	steps = append(steps, []step{
		{"The manager changes only its own taints", inOrder(s.addAdminTaints, s.removeTaints)},
		{"The window closes: the drain waits for a protected Pod", inOrder(s.runProtectedPod, s.closeWindow)},
		{"The work is done: the drain ends, and the Machine is deleted", s.finishDrain},
		{"A running pool gets a schedule", s.schedulePool},
		{"The window closes: the pool shrinks", s.shrinkPool},
		{"A NodeGate keeps Pods off a new Node until its agent is ready", inOrder(s.gateNode, s.releaseNode)},
		{"A Booking wakes the pool", s.showFleet},
	}...)
	if s.backend == infrav1.KubeletBackend {
		steps = append(steps, []step{
			{"The pools sleep: a tainted night host is the only Node", s.keepOnlyNightHost},
			{"The night host reboots: a Pod waits for Aether", s.rebootNode},
		}...)
	}
	for _, step := range steps {
		s.heading(step.title)
		if err := step.run(ctx); err != nil {
			return fmt.Errorf("step %q failed: %w", step.title, err)
		}
	}
	s.printf("done: all steps passed")
	return nil
}

func (s *scenario) createMachine(ctx context.Context) error {
	if err := s.env.Client.Create(ctx, scheduledMachine(s.backend)); err != nil {
		return fmt.Errorf("creating the ScheduledMachine: %w", err)
	}
	s.printf("ScheduledMachine %s created: active all day, with taints workload=batch:NoSchedule and dedicated=ml:NoExecute", name)
	machine := &clusterv1.Machine{}
	if err := s.waitFor(ctx, "the Machine to be created", func() (bool, error) {
		return found(s.env.Client.Get(ctx, key, machine))
	}); err != nil {
		return err
	}
	s.printf("Machine created, along with its infrastructure (HostMachine) and bootstrap configuration (HostConfig)")
	node := &corev1.Node{}
	if err := s.waitFor(ctx, "the Node to join", func() (bool, error) { return found(s.node(ctx, node)) }); err != nil {
		return err
	}
	if s.backend == infrav1.SimulatedBackend { // A real node of the demo has its CNI at once, so its hold is too short to show.
		if err := s.showHold(ctx); err != nil {
			return err
		}
	}
	if err := s.waitFor(ctx, "the taints to be applied", func() (bool, error) {
		return s.hasTaints("workload=batch:NoSchedule", "dedicated=ml:NoExecute")(s.node(ctx, node), node)
	}); err != nil {
		return err
	}
	s.printf("Node joined, taints applied: %s", formatUserTaints(node))
	if err := s.waitForCondition(ctx, v1alpha1.MachineReadyCondition, "True"); err != nil {
		return err
	}
	return s.showKubectl(ctx, s.management, "get", "scheduledmachines")
}

func (s *scenario) addAdminTaints(ctx context.Context) error {
	node := &corev1.Node{}
	if err := s.showKubectl(ctx, s.cluster, "taint", "nodes", name, "maintenance=tonight:NoSchedule", "tier=admin:NoSchedule"); err != nil {
		return err
	}
	s.printf("adding tier=gold:NoSchedule to the spec, which conflicts with the administrator's tier=admin:NoSchedule")
	if err := s.edit(ctx, func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.NodeTaints = append(sm.Spec.NodeTaints, v1alpha1.NodeTaint{Key: "tier", Value: "gold", Effect: "NoSchedule"})
	}); err != nil {
		return err
	}
	if err := s.waitForCondition(ctx, v1alpha1.TaintOwnershipConflictCondition, "True"); err != nil {
		return err
	}
	sm := &v1alpha1.ScheduledMachine{}
	if err := s.env.Client.Get(ctx, key, sm); err != nil {
		return err
	}
	s.printf("the manager reports the conflict and does not overwrite the taint: %s", conditions.GetMessage(sm, v1alpha1.TaintOwnershipConflictCondition))
	if ok, err := s.hasTaints("maintenance=tonight:NoSchedule", "tier=admin:NoSchedule", "workload=batch:NoSchedule", "dedicated=ml:NoExecute")(s.node(ctx, node), node); err != nil || !ok {
		return fmt.Errorf("the Node should have the administrator's two taints and the declared taints, but has %s: %w", formatTaints(node), err)
	}
	return nil
}

func (s *scenario) removeTaints(ctx context.Context) error {
	if err := s.edit(ctx, func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.NodeTaints = sm.Spec.NodeTaints[:1]
	}); err != nil {
		return err
	}
	node := &corev1.Node{}
	if err := s.waitFor(ctx, "dedicated=ml:NoExecute to be removed from the Node", func() (bool, error) {
		if err := s.node(ctx, node); err != nil {
			return false, err
		}
		return !strings.Contains(formatTaints(node), "dedicated"), nil
	}); err != nil {
		return err
	}
	if ok, err := s.hasTaints("maintenance=tonight:NoSchedule", "tier=admin:NoSchedule", "workload=batch:NoSchedule")(nil, node); !ok {
		return fmt.Errorf("only dedicated=ml:NoExecute should have been removed, but the Node has %s: %w", formatTaints(node), err)
	}
	s.printf("removed dedicated=ml and tier=gold from the spec; the Node keeps %s", formatUserTaints(node))
	return s.waitForCondition(ctx, v1alpha1.TaintOwnershipConflictCondition, "False")
}

// resetClock returns the manager to real time, so that schedules which the user creates afterwards work. It
// first moves the demo's window into the past, because the schedule would otherwise become active again.
func (s *scenario) resetClock(ctx context.Context) error {
	end := time.Now().UTC().Truncate(time.Minute)
	if err := s.edit(ctx, func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.Schedule = environment.Window(end.Add(-12*time.Hour), end)
	}); err != nil {
		return err
	}
	if err := s.waitForCondition(ctx, v1alpha1.ScheduleActiveCondition, "False"); err != nil {
		return err
	}
	ahead := time.Until(s.clock.Now()).Minutes()
	s.clock.Reset()
	s.printf("reset the manager's clock to real time and moved the end of the ScheduledMachine's window to %s UTC; times in earlier Events are %.0f minutes ahead", end.Format("15:04:05"), ahead)
	return nil
}

func (s *scenario) node(ctx context.Context, node *corev1.Node) error {
	return s.workload.Client.Get(ctx, client.ObjectKey{Name: name}, node)
}

func (s *scenario) edit(ctx context.Context, change func(*v1alpha1.ScheduledMachine)) error {
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
	if err := environment.Edit(ctx, s.env.Client, sm, change); err != nil {
		return fmt.Errorf("editing the ScheduledMachine: %w", err)
	}
	return nil
}

// hasTaints returns a function that takes the result of reading a Node and reports whether the Node has all
// the wanted taints.
func (s *scenario) hasTaints(wanted ...string) func(error, *corev1.Node) (bool, error) {
	return func(err error, node *corev1.Node) (bool, error) {
		if err != nil {
			return false, err
		}
		present := formatTaints(node)
		for _, taint := range wanted {
			if !strings.Contains(present, taint) {
				return false, nil
			}
		}
		return true, nil
	}
}

// formatUserTaints formats the Node's taints, except those that Kubernetes manages.
func formatUserTaints(node *corev1.Node) string {
	texts := slices.DeleteFunc(environment.TaintTexts(node), func(text string) bool { return strings.Contains(text, "kubernetes.io/") })
	return strings.Join(texts, " ")
}

func scheduledMachine(backend infrav1.BackendType) *v1alpha1.ScheduledMachine {
	host := `{"backend":"kubelet"}`
	if backend == infrav1.SimulatedBackend {
		host = `{"simulated":{"readyAfter":"10s"}}`
	}
	return environment.ScheduledMachine("workload-1", name,
		environment.Taints("workload=batch:NoSchedule", "dedicated=ml:NoExecute"),
		func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.InfrastructureSpec = environment.Embedded("infrastructure.cluster.x-k8s.io/v1beta2", "HostMachine", host)
			sm.Spec.GracefulShutdownTimeout = "3s"
			sm.Spec.NodeDrainTimeout = "" // The drain must wait for the protected Pod, however slow this computer is.
		})
}

func formatTaints(node *corev1.Node) string { return strings.Join(environment.TaintTexts(node), " ") }
