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

package preview

import (
	"cmp"
	"context"
	"slices"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/clustertaints"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/tolerations"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// machineTarget describes the Node of a ScheduledMachine as it is after the manifest is applied.
func (r *previewRun) machineTarget(ctx context.Context, sm *v1alpha1.ScheduledMachine, s situation.Situation) tolerations.Target {
	s.ScheduledMachine = cmp.Or(s.ScheduledMachine, sm).DeepCopy() // Only the stored object owns the Machine.
	s.ScheduledMachine.Spec = sm.Spec
	if s.Pool == nil {
		_ = clustertaints.Add(ctx, r.management, &s) // previewMachine reports the error.
	}
	return r.management.MachineTarget(ctx, s)
}

// poolTargets describes the Nodes of the previewed pools of a ScheduledPool as they are after the files are applied.
func (r *previewRun) poolTargets(ctx context.Context, sp *v1alpha1.ScheduledPool, previewed []forecast.PoolChange) (targets []tolerations.Target) {
	pools, _ := r.management.PoolsOf(ctx, sp) // previewPool reports the error.
	for _, p := range pools {
		if !slices.ContainsFunc(previewed, func(c forecast.PoolChange) bool { return c.Kind == p.Kind() && c.Name == p.GetName() }) {
			continue
		}

		applied, err := r.withTaintsAfterApply(ctx, p)
		target := r.management.PoolTargetWithFollowers(ctx, applied)
		target.Problem = cmp.Or(err, target.Problem)
		targets = append(targets, target)
	}
	return targets
}

// addUntolerated adds the workloads that do not tolerate declared taints to each result.
func (r *previewRun) addUntolerated(ctx context.Context) {
	targets := lists.Map(r.results, func(result *forecast.Preview) []tolerations.Target { return r.taintTargets[result] })
	for i, reports := range r.management.CheckTolerations(ctx, targets) {
		r.results[i].Untolerated = reports
	}
}
