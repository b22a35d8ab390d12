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

package uninstall

import (
	"context"
	"errors"
	"fmt"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// blameDrains replaces the remedy in the error of a timeout if ScheduledMachines wait for their drains.
func (r *run) blameDrains(ctx context.Context, err error) error {
	var pending cli.TimeoutError
	if !errors.As(err, &pending) {
		return err
	}

	var commands []string
	for _, sm := range items[*v1alpha1.ScheduledMachine](ctx, &lister{client: r.Management}, &v1alpha1.ScheduledMachineList{}) {
		if !r.plan.orphans(sm) && r.isDraining(ctx, sm) {
			commands = append(commands, fmt.Sprintf("  kubectl 5spot stop scheduledmachine/%s -n %s --drain-timeout 1m", sm.Name, sm.Namespace))
		}
	}
	if len(commands) == 0 {
		return err
	}
	return fmt.Errorf("--timeout has expired, because a drain has not ended:\n%w\nMove the Pods or relax their disruption budget. To give them up, run:\n%s",
		pending, strings.Join(commands, "\n"))
}

// isDraining reports whether the manager has seen the deletion of a ScheduledMachine, and its Node is being drained.
func (r *run) isDraining(ctx context.Context, sm *v1alpha1.ScheduledMachine) bool {
	machine := &clusterv1.Machine{}
	seen := conditions.Get(sm, v1alpha1.MachineReadyCondition)
	if seen == nil || seen.ObservedGeneration != sm.Generation || r.Management.Get(ctx, client.ObjectKeyFromObject(sm), machine) != nil {
		return false
	}

	if isTerminating(machine) {
		return conditions.GetReason(machine, clusterv1.MachineDeletingCondition) == clusterv1.MachineDeletingDrainingNodeReason
	}
	return shutdown.StageOf(machine) == shutdown.Draining
}
