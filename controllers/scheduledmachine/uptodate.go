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

package scheduledmachine

import (
	"context"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// setMachineUpToDate sets the MachineUpToDate condition, which lists the spec changes that only apply to
// the next Machine.
func (r *Reconciler) setMachineUpToDate(ctx context.Context, s *statusBuilder) {
	const t = v1alpha1.MachineUpToDateCondition
	if s.machine == nil || isDeleting(s.machine) {
		conditions.Delete(s.sm, t)
		return
	}
	if len(s.specErrors) > 0 {
		return // Leave the condition unchanged until the spec is valid again.
	}
	changed, err := r.changedFields(ctx, s.observed)
	switch {
	case err != nil: // Keep the previous condition. MachineReady reports read errors that affect the Machine.
	case len(changed) == 0:
		s.setCondition(newCondition(t, metav1.ConditionTrue, v1alpha1.MachineUpToDateReason, ""))
	default:
		s.setCondition(newCondition(t, metav1.ConditionFalse, v1alpha1.NextMachineReason, fmt.Sprintf(
			"These fields changed after Machine %s was created: %s. The changes apply to the next Machine. To drain and replace the Machine now, run: kubectl delete machine %s --namespace %s",
			s.machine.Name, strings.Join(changed, ", "), s.machine.Name, s.machine.Namespace)))
	}
}

// changedFields returns the spec fields that have changed since the Machine was created and cannot be
// updated in place.
func (r *Reconciler) changedFields(ctx context.Context, o observed) ([]string, error) {
	var fields []string
	// Cluster API adds a "v" prefix to the Machine's version if it is missing.
	if v := o.sm.Spec.Version; v != "" && "v"+strings.TrimPrefix(v, "v") != o.machine.Spec.Version {
		fields = append(fields, "spec.version")
	}
	for _, c := range o.sources.all() {
		obj := o.children.get(c.role)
		if obj == nil && o.machineUses(c) {
			var err error
			if obj, err = r.getChild(ctx, c.kind, o.sm, false); err != nil {
				return nil, err
			}
			if obj == nil {
				continue // The Machine's own conditions report the missing object.
			}
		}
		if obj == nil { // The spec now specifies a different kind.
			fields = append(fields, "spec."+c.specField())
			continue
		}
		hash, pendingTaint := strings.CutSuffix(obj.GetAnnotations()[v1alpha1.SourceHashAnnotation], pendingTaintSuffix)
		if hash != strings.TrimSuffix(c.hash, pendingTaintSuffix) {
			fields = append(fields, "spec."+c.specField())
		}
		if pendingTaint != c.pendingTaint {
			fields = append(fields, "spec.holdUntilTainted")
		}
	}
	return fields, nil
}
