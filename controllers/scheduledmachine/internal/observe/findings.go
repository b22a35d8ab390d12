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

package observe

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
)

// Findings reads what only the status depends on, for the snapshot and the result with which the steps have ended.
func (o *Observer) Findings(ctx context.Context, s state.Snapshot, result decide.Result) (found state.Findings) {
	found = o.checkNextMachine(ctx, s, result)
	if s.Machine == nil {
		return found
	}

	hasValidSpec := len(s.SpecErrors) == 0 && s.FromPool.Problem == nil
	stays := !state.IsDeleting(s.Machine) && s.Cluster != nil
	if stays && hasValidSpec {
		found.Comparison = o.compare(ctx, s)
		if awaitsHostFromTemplate(s) {
			found.RecheckAt = instants.Earliest(found.RecheckAt, s.Now.Add(templatePollInterval))
		}
	}

	found.Explanation = o.Explain(ctx, s)
	for _, c := range s.Sources.All() {
		served, _ := o.Objects.ServedVersion(ctx, providers.KindsOf(s.Machine).Get(c.Role)) // The status keeps its previous reference.
		found.Kinds.Set(c.Role, served)
	}
	return found
}

// Explain returns what the provider reports about the Machine of a snapshot.
func (o *Observer) Explain(ctx context.Context, s state.Snapshot) stuck.Explanation {
	if s.QuietTimeLeft() > 0 {
		return o.Explainer.ExplainRoutine(ctx, s.Machine)
	}
	return o.Explainer.Explain(ctx, s.Machine)
}

// Undeleted returns the bootstrap and infrastructure objects of a terminating Machine. It leaves out those that cannot
// be read, because they only add hints to the status.
func (o *Observer) Undeleted(ctx context.Context, s state.Snapshot) []*unstructured.Unstructured {
	s = o.readChildren(ctx, s)
	return append(s.Children.All(), s.PreviousKindChildren...)
}

// compare reads what the next Machine would be created from. It returns nil after a read error, which MachineReady
// reports if it affects the Machine.
func (o *Observer) compare(ctx context.Context, s state.Snapshot) *state.Comparison {
	for _, c := range s.Sources.All() {
		if s.Children.Get(c.Role) == nil && s.MachineUses(c) {
			obj, err := o.Objects.Get(ctx, c.Kind, s.ScheduledMachine, false)
			if err != nil {
				return nil
			}
			s.Children.Set(c.Role, obj)
		}
	}

	subject := o.subject(s).WithRecentReads()
	edited, err := readEditedTemplates(ctx, subject.Objects, s)
	if err != nil && providers.IsInconclusive(err) {
		return nil
	}

	version, err := o.preflight.MachineVersion(ctx, subject)
	if err != nil && providers.IsInconclusive(err) {
		return nil
	}
	return &state.Comparison{Children: s.Children, EditedTemplates: edited, NextVersion: version}
}
