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
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// poolSize is the number of replicas in the manifest of the demo's MachineDeployment.
const poolSize = 2

// schedulePool creates a MachineDeployment, and then a ScheduledPool for it whose window is open.
func (s *scenario) schedulePool(ctx context.Context) error {
	if err := s.env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{Backend: s.backend}); err != nil {
		return fmt.Errorf("creating the templates: %w", err)
	}
	if err := s.addPool(ctx); err != nil {
		return fmt.Errorf("creating the MachineDeployment: %w", err)
	}
	opens := s.clock.TransitionTime().UTC()
	s.poolWindowEnd = opens.Add(time.Hour)
	s.clock.Jump(opens)
	s.printf("advancing the manager's clock to %s", opens.Format("15:04"))
	if err := s.env.Client.Create(ctx, environment.ScheduledPool("workload-1", name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = environment.Window(opens, s.poolWindowEnd)
		sp.Spec.Inside = nil
		sp.Spec.TakeOver = s.takeOver
	})); err != nil {
		return fmt.Errorf("creating the ScheduledPool: %w", err)
	}
	s.printf("ScheduledPool %s created with takeOver: %t. The pool keeps its size from %s to %s UTC, and has no Machines at other times",
		name, s.takeOver, opens.Format("15:04"), s.poolWindowEnd.Format("15:04"))
	return s.showPoolAtSize(ctx, poolSize)
}

// addPool creates the MachineDeployment. It uses server-side apply only with takeOver, because a GitOps tool must not
// own the replicas of a scheduled pool otherwise.
func (s *scenario) addPool(ctx context.Context) error {
	if s.takeOver {
		return s.applyPool(ctx)
	}
	return s.env.Client.Create(ctx, environment.MachineDeployment("workload-1", name, name, poolSize))
}

// applyPool applies the manifest of the MachineDeployment on the server side, as a GitOps tool does.
func (s *scenario) applyPool(ctx context.Context) error {
	md := environment.MachineDeployment("workload-1", name, name, poolSize)
	md.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("MachineDeployment"))
	md.Spec.Selector.MatchLabels = map[string]string{clusterv1.ClusterNameLabel: "workload-1", clusterv1.MachineDeploymentNameLabel: name}
	md.Spec.Template.Labels = md.Spec.Selector.MatchLabels
	manifest, err := json.Marshal(md)
	if err != nil {
		return err
	}
	s.printf("a GitOps tool applies MachineDeployment %s with replicas: %d", name, poolSize)
	return s.env.Client.Patch(ctx, md, client.RawPatch(types.ApplyPatchType, manifest), client.FieldOwner("gitops"))
}

// shrinkPool closes the window and waits until the pool is empty. With takeOver, it shows that applying the manifest
// again does not wake the pool. It then resets the clock.
func (s *scenario) shrinkPool(ctx context.Context) error {
	s.clock.Jump(s.poolWindowEnd)
	s.printf("advancing the manager's clock to %s, the end of the window", s.poolWindowEnd.Format("15:04"))
	if err := s.showPoolAtSize(ctx, 0); err != nil {
		return err
	}
	if err := s.waitFor(ctx, "the manager to log the cause", func() (bool, error) { return s.log.contains(" now=0 cause=") }); err != nil {
		return err
	}
	if s.takeOver {
		if err := s.showSyncAtNight(ctx); err != nil {
			return err
		}
	}
	return s.resetClock(ctx)
}

func (s *scenario) showSyncAtNight(ctx context.Context) error {
	md := &clusterv1.MachineDeployment{}
	if err := errors.Join(s.applyPool(ctx), s.env.Client.Get(ctx, key, md)); err != nil {
		return fmt.Errorf("applying the MachineDeployment again: %w", err)
	}
	if *md.Spec.Replicas != 0 {
		return fmt.Errorf("the apply scaled the sleeping pool to %d", *md.Spec.Replicas)
	}
	s.printf("the pool stays at 0, and will wake with %s", md.Annotations[sizing.SavedReplicasAnnotation])
	return nil
}

// showFleet wakes the pool with a Booking, and prints the status. The plugin uses real time, so it agrees with the
// manager only after the clock has been reset.
func (s *scenario) showFleet(ctx context.Context) error {
	if err := s.showKubectl(ctx, s.management, "5spot", "book", "workload-1", "--schedule", "sp/"+name, "--for", "3h", "--wait", "--timeout", "5m"); err != nil {
		return err
	}
	lease, err := s.runKubectl(ctx, s.management, "get", "lease", environment.LeaseName, "--namespace", config.Namespace)
	if err != nil {
		return fmt.Errorf("reading the Lease by which the status command detects a stopped manager: %w: %s", err, lease)
	}
	status := []string{"5spot", "status", "--exit-code"}
	var out []byte
	if err := s.waitFor(ctx, "the status of all objects to be current and healthy", func() (bool, error) {
		var err error
		out, err = s.runKubectl(ctx, s.management, status...)
		isBehind := strings.Contains(string(out), diagnosis.PendingReason) || strings.Contains(string(out), v1alpha1.PoolScalingUpReason)
		return err == nil && !isBehind, nil
	}); err != nil {
		return fmt.Errorf("%w\nLast output of kubectl 5spot status:\n%s", err, out)
	}
	// An earlier step has shown the output of explain, so only check that it works for a ScheduledPool. `make test-compat`
	// runs only the demo against old versions.
	if err := s.checkKubectl(ctx, "5spot", "explain", "scheduledpool/"+name); err != nil {
		return err
	}
	return s.showKubectl(ctx, s.management, status...)
}

// showPoolAtSize waits until the ScheduledPool and the workload cluster agree on the number of Nodes, and prints
// the ScheduledPool.
func (s *scenario) showPoolAtSize(ctx context.Context, size int32) error {
	if err := s.waitFor(ctx, fmt.Sprintf("the pool to have %d Nodes", size), func() (bool, error) {
		sp, nodes := &v1alpha1.ScheduledPool{}, &corev1.NodeList{}
		err := errors.Join(s.env.Client.Get(ctx, key, sp), s.workload.Client.List(ctx, nodes))
		return environment.Condition(sp, v1alpha1.ReadyCondition) == "True/"+v1alpha1.PoolAtSizeReason &&
			ptr.Equal(sp.Status.ReadyNodes, &size) && len(nodes.Items) == int(size), err
	}); err != nil {
		return err
	}
	return s.showKubectl(ctx, s.management, "get", "scheduledpools")
}
