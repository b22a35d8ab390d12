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

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// These values must match config/take-over/policy.yaml.
const (
	// PolicyName is the name of the MutatingAdmissionPolicy that takeOver needs.
	PolicyName = "caap5spot-take-over"
	// TakeOverManager is the field manager that writes a pool that is taken over. The policy keeps it from owning fields.
	TakeOverManager = "5spot-take-over"

	// PolicyProbe is a value of [sizing.TakeOverAnnotation] that the policy replaces with PolicyAnswer.
	PolicyProbe  = "probe"
	PolicyAnswer = "policy-in-effect"
)

// PolicyFile is the release file that contains the policy.
const PolicyFile = "take-over-policy.yaml"

// PolicyApplies finds out with a dry run whether the policy is in effect for a pool. That the policy exists would not
// prove this: its binding can be missing, or its admission plugin turned off.
func PolicyApplies(ctx context.Context, c client.Writer, p pool.Pool) (bool, error) {
	probe := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, sizing.TakeOverAnnotation, PolicyProbe)
	result, err := dryRun(ctx, c, p, probe)
	if err != nil {
		return false, fmt.Errorf("checking the admission policy %s with a dry run: %w", PolicyName, err)
	}
	return result.GetAnnotations()[sizing.TakeOverAnnotation] == PolicyAnswer, nil
}

// CheckSize finds out with a dry run whether the manager could give a pool that is taken over a size. It returns the
// message with which validation rejects the size, or "".
func CheckSize(ctx context.Context, c client.Writer, p pool.Pool, size sizing.State) (rejection string, err error) {
	annotations := map[string]any{minSizeKey: nil, maxSizeKey: nil}
	for key, value := range (sizing.State{Bounds: size.Bounds}).Annotations() {
		annotations[key] = value
	}

	patch := codec.Encode(map[string]any{
		"metadata": map[string]any{"annotations": annotations},
		"spec":     map[string]any{"replicas": size.Replicas},
	})

	_, err = dryRun(ctx, c, p, []byte(patch))
	if apierrors.IsInvalid(err) || apierrors.IsForbidden(err) || apierrors.IsBadRequest(err) {
		return err.Error(), nil
	}
	return "", err
}

// dryRun returns the pool as it would be after a merge patch that the policy treats as a write of the manager.
func dryRun(ctx context.Context, c client.Writer, p pool.Pool, patch []byte) (client.Object, error) {
	result := p.DeepCopyObject().(client.Object)
	return result, c.Patch(ctx, result, client.RawPatch(types.MergePatchType, patch), client.DryRunAll, client.FieldOwner(TakeOverManager))
}

// howToTakeOver returns the step that the user must still take to have the pool taken over.
func (c Claims) howToTakeOver() string {
	if c.TakeOverPolicyMissing {
		return fmt.Sprintf("apply the release file %s, because takeOver needs the admission policy %s, which is missing or has no effect",
			PolicyFile, PolicyName)
	}
	return "set takeOver: true in the ScheduledPool"
}

// takeOverAlternative returns a sentence that follows the steps of a handover.
func (c Claims) takeOverAlternative() string {
	return "To keep the size in the manifest instead, " + c.howToTakeOver()
}

// helmHint returns a sentence about the conflicts that Helm gets while the manager co-owns the size, or "".
func (c Claims) helmHint() string {
	ofReplicas := c.toolsOf(c.Owners.OfReplicas())
	ofBounds := c.toolsOf(c.Owners.OfAnnotations(sizing.BoundKeys...))
	if !ofReplicas.Has(helmManager) && !ofBounds.Has(helmManager) {
		return ""
	}
	return ". Meanwhile, Helm needs --force-conflicts to change the size"
}
