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
	"context"
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/stuck"
)

// suspects are the Machines of a pool that may be stuck. Only the oldest of each sort is examined, so a large pool costs
// no more requests than a small one. The Machines are shared with the cache, and each may be nil.
type suspects struct {
	// starting waits for its host. occupant is terminating and keeps another Machine from being created. removed is a
	// terminating Machine that the schedule does not want.
	starting, occupant, removed *clusterv1.Machine
	// count and cause are the two parts of [Progress.Shortfall].
	count, cause string
}

// describe returns the message about missing Nodes, with the sentences that are not empty.
func (s suspects) describe(sentences ...string) string {
	sentences = slices.DeleteFunc(sentences, func(sentence string) bool { return sentence == "" })
	if len(sentences) == 0 {
		return s.count
	}
	return s.count + ": " + strings.Join(sentences, ". ")
}

// oldestOccupant returns the Machine that has been terminating for longest. A rollout is expected to wait for drains, so
// only Machines without a Node count during one.
func oldestOccupant(p Pool, machines []clusterv1.Machine) (oldest *clusterv1.Machine) {
	isRollingOut := conditions.IsTrue(p, clusterv1.RollingOutCondition)
	for i := range machines {
		m := &machines[i]
		if m.DeletionTimestamp.IsZero() || isRollingOut && m.Status.NodeRef.IsDefined() {
			continue
		}
		if oldest == nil || m.DeletionTimestamp.Before(oldest.DeletionTimestamp) {
			oldest = m
		}
	}
	return oldest
}

// oldestWithoutHost returns the oldest Machine that waits for its host. A MachinePool without Machines stands in for them.
func oldestWithoutHost(p Pool, machines []clusterv1.Machine) (oldest *clusterv1.Machine) {
	if p.IsMachinePool() && len(machines) == 0 {
		oldest = &clusterv1.Machine{}
		oldest.Namespace = p.GetNamespace()
		oldest.UID = p.GetUID()
		oldest.CreationTimestamp = p.GetCreationTimestamp()
		oldest.Spec.InfrastructureRef = p.MachineSpec().InfrastructureRef
		return oldest
	}
	for i := range machines {
		m := &machines[i]
		if !m.DeletionTimestamp.IsZero() || !stuck.WaitsForHost(m) {
			continue
		}
		if oldest == nil || m.CreationTimestamp.Before(&oldest.CreationTimestamp) {
			oldest = m
		}
	}
	return oldest
}

// Explain adds the words of the infrastructure provider to Shortfall and Removal. Call it once.
func (progress *Progress) Explain(ctx context.Context, explainer *stuck.Explainer) {
	progress.ExplainBlockedScaleUp(ctx, explainer)
	s := progress.suspects
	if s.starting != nil && !progress.Blocked {
		explanation := progress.ask(ctx, explainer, s.starting, false)
		if progress.WithoutMachines {
			explanation.Remedy = "" // The manager is not expected to read all kinds of MachinePools.
		}
		progress.Shortfall = s.describe(explanation.Cause, s.cause, explanation.Remedy)
	}
	if s.removed != nil {
		explanation := progress.ask(ctx, explainer, s.removed, false)
		progress.Removal = strings.Join(append([]string{progress.Removal}, explanation.Sentences()...), ". ")
	}
}

// ExplainBlockedScaleUp is the part of [Progress.Explain] that can set Blocked: a slow deletion keeps the pool from growing.
func (progress *Progress) ExplainBlockedScaleUp(ctx context.Context, explainer *stuck.Explainer) {
	s := progress.suspects
	if s.occupant == nil || progress.Blocked {
		return
	}
	explanation := progress.ask(ctx, explainer, s.occupant, true)
	if explanation.IsSlowDeletion {
		progress.Blocked = true
		progress.Shortfall = s.describe(stillCounts+describeDeletion(s.occupant), explanation.Cause, explanation.Remedy)
	}
}

// ask explains one Machine, and records when to ask again.
func (progress *Progress) ask(ctx context.Context, explainer *stuck.Explainer, m *clusterv1.Machine, blocksStart bool) stuck.Explanation {
	explanation := explainer.Explain(ctx, m, blocksStart)
	isSooner := progress.RecheckAfter == 0 || explanation.RecheckAfter < progress.RecheckAfter
	if explanation.RecheckAfter > 0 && isSooner {
		progress.RecheckAfter = explanation.RecheckAfter
	}
	return explanation
}
