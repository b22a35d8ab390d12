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

package pool

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
)

// stillCounts starts the cause of a scale-up that waits for a deletion.
const stillCounts = "a terminating Machine still counts as a replica. "

// findShortfall explains why a pool has fewer Ready Nodes than replicas, using Cluster API's conditions. It also chooses
// the Machines about which [Progress.Explain] asks the provider.
func (progress *Progress) findShortfall(ctx context.Context, c client.Reader, p Pool, machines []clusterv1.Machine) error {
	if p.ReadyReplicas() >= p.Replicas() {
		return nil
	}

	obstacle, err := blockedScaleUp(ctx, c, p)
	if err != nil {
		return err
	}
	if obstacle == "" && scaledown.CountRemaining(machines) < p.Replicas() {
		drain := BlockedDrain(machines)
		if drain != "" {
			obstacle = stillCounts + drain
		}
		progress.suspects.occupant = oldestOccupant(p, machines)
		progress.suspects.isDraining = slices.ContainsFunc(machines, isDraining)
	}

	progress.suspects.starting = oldestWithoutHost(p, machines)
	progress.suspects.count = fmt.Sprintf("%d of %d Nodes are Ready", progress.ReadyNodes, p.Replicas())
	progress.suspects.cause = cmp.Or(obstacle, unreadyMachine(machines), unreadyMachinePool(p))
	progress.Shortfall = progress.suspects.describe()
	// Every new Cluster waits for its control plane. The deadline of the Nodes reports a wait that does not end.
	progress.Blocked = obstacle != "" && !capi.AwaitsNewControlPlane(obstacle)
	return nil
}

// blockedScaleUp returns the reason for which Cluster API creates no Machines, or "". Only MachineSets report
// failed preflight checks.
func blockedScaleUp(ctx context.Context, c client.Reader, p Pool) (string, error) {
	if p.IsMachinePool() {
		return "", nil
	}

	sets, err := p.MachineSets(ctx, c)
	if err != nil {
		return "", err
	}

	messages := []string{conditions.GetMessage(p, clusterv1.ScalingUpCondition)}
	for i := range sets {
		messages = append(messages, conditions.GetMessage(&sets[i], clusterv1.ScalingUpCondition))
	}

	return describeObstacle(messages), nil
}

// describeObstacle returns the obstacle in the messages of ScalingUp conditions with its remedy, or "". It names the
// wait for a new control plane only if no message has another obstacle.
func describeObstacle(messages []string) string {
	var waitForControlPlane string
	for _, message := range slices.Sorted(slices.Values(messages)) { // The order of the MachineSets is random.
		if !capi.IsScaleUpBlocked(message) {
			continue
		}

		cause := singleLine(message)
		switch {
		case capi.AwaitsNewControlPlane(message):
			waitForControlPlane = cause
		case capi.HasFailedPreflightCheck(message):
			return cause + ". Fix the cause, or list the check in the pool's annotation " + clusterv1.MachineSetSkipPreflightChecksAnnotation
		case capi.LacksTemplate(message):
			return cause + ". Create the template, or correct the reference in the pool"
		default:
			return cause
		}
	}
	return waitForControlPlane
}

// BlockedDrain returns Cluster API's message about the first Machine from whose Node a Pod cannot be evicted,
// or "" if there is no such Machine.
func BlockedDrain(machines []clusterv1.Machine) string {
	for i := range machines {
		if capi.IsDrainBlocked(&machines[i]) {
			return describeMachine(&machines[i], clusterv1.MachineDeletingCondition)
		}
	}
	return ""
}

// unreadyMachine describes the first Machine that is terminating or not Ready.
func unreadyMachine(machines []clusterv1.Machine) string {
	for i := range machines {
		switch m := &machines[i]; {
		case conditions.IsTrue(m, clusterv1.MachineDeletingCondition):
			return describeMachine(m, clusterv1.MachineDeletingCondition)
		case conditions.GetReason(m, clusterv1.MachineNodeReadyCondition) == clusterv1.MachineNodeDeletedReason:
			return describeMachine(m, clusterv1.MachineNodeReadyCondition) + ". Delete the Machine to replace it"
		case conditions.Has(m, clusterv1.MachineReadyCondition) && !conditions.IsTrue(m, clusterv1.MachineReadyCondition):
			return describeMachine(m, clusterv1.MachineReadyCondition)
		}
	}
	return ""
}

// describeRolloutWait describes the first new Machine that is not Ready, or returns "".
func describeRolloutWait(machines []clusterv1.Machine) string {
	isOld := func(m clusterv1.Machine) bool { return IsOutdated(&m) || !m.DeletionTimestamp.IsZero() }
	waiting := unreadyMachine(slices.DeleteFunc(slices.Clone(machines), isOld))
	if waiting == "" {
		return ""
	}
	return "a rollout waits for " + waiting
}

// unreadyMachinePool describes why a MachinePool is not ready. Cluster API reports this only in the v1beta1
// conditions.
func unreadyMachinePool(p Pool) string {
	if mp, ok := p.Object.(*clusterv1.MachinePool); ok {
		for _, c := range mp.GetV1Beta1Conditions() {
			if c.Type == clusterv1.ReadyV1Beta1Condition {
				return singleLine(cmp.Or(c.Message, c.Reason))
			}
		}
	}
	return ""
}

func describeMachine(m *clusterv1.Machine, conditionType string) string {
	c := conditions.Get(m, conditionType)
	return fmt.Sprintf("Machine %s: %s", m.Name, singleLine(cmp.Or(c.Message, c.Reason)))
}

// singleLine joins the bulleted lines of a Cluster API message.
func singleLine(message string) string {
	var lines []string
	for line := range strings.Lines(message) {
		lines = append(lines, strings.Trim(line, "* \n"))
	}
	return strings.ReplaceAll(strings.Join(lines, "; "), ":; ", ": ")
}
