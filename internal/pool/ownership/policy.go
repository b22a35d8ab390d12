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

package ownership

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// These values must match config/take-over/policy.yaml.
const (
	// PolicyName is the name of the MutatingAdmissionPolicy that takeOver needs.
	PolicyName = "caap5spot-take-over"
	// TakeOverManager is the field manager that writes a pool that is taken over. The policy keeps it from owning fields.
	TakeOverManager = "5spot-take-over"

	// PolicyProbe is a value of [pool.TakeOverAnnotation] that the policy replaces with PolicyAnswer.
	PolicyProbe  = "probe"
	PolicyAnswer = "policy-in-effect"
)

// PolicyFile is the release file that contains the policy.
const PolicyFile = "take-over-policy.yaml"

// PolicyApplies finds out with a dry run whether the policy is in effect for a pool. That the policy exists would not
// prove this: its binding can be missing, or its admission plugin turned off.
func PolicyApplies(ctx context.Context, c client.Writer, p pool.Pool) (bool, error) {
	result := p.DeepCopyObject().(client.Object)
	probe := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, pool.TakeOverAnnotation, PolicyProbe)
	if err := c.Patch(ctx, result, client.RawPatch(types.MergePatchType, probe), client.DryRunAll, client.FieldOwner(TakeOverManager)); err != nil {
		return false, fmt.Errorf("checking the admission policy %s with a dry run: %w", PolicyName, err)
	}
	return result.GetAnnotations()[pool.TakeOverAnnotation] == PolicyAnswer, nil
}

// DescribeMissingPolicy explains why a schedule with takeOver does not scale a pool. Not every tool leaves a trace on
// its pools, so this applies to all of them.
func DescribeMissingPolicy(schedule pool.Source, owners Owners) string {
	return fmt.Sprintf("Not scaling on schedule because takeOver needs the admission policy %s, which is missing or has no effect: "+
		"apply the release file %s. If the management cluster has no MutatingAdmissionPolicies, remove takeOver from %s, "+
		"and then hand the size of the pool over to the schedule", PolicyName, PolicyFile, schedule) + owners.helmHint()
}

// helmHint returns a sentence about the conflicts that Helm gets while the manager co-owns the size, or "".
func (all Owners) helmHint() string {
	appliers := all.where(Owner.isTool)
	if !appliers.OfReplicas().Has(helmManager) && !appliers.OfAnnotations(pool.BoundKeys...).Has(helmManager) {
		return ""
	}
	return ". Meanwhile, Helm needs --force-conflicts to change the size"
}
