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

// compare says in the condition MachineUpToDate what of the spec only the next Machine will have.
func (r *Reconciler) setMachineUpToDate(ctx context.Context, s *statusBuilder) {
	const t = v1alpha1.MachineUpToDateCondition
	if s.machine == nil || isDeleting(s.machine) {
		conditions.Delete(s.sm, t)
		return
	}
	if len(s.specErrors) > 0 {
		return // What is told already is to be mended first.
	}
	changed, err := r.changedFields(ctx, s.observed)
	switch {
	case err != nil: // Of what cannot be read MachineReady tells, where that matters.
	case len(changed) == 0:
		s.setCondition(newCondition(t, metav1.ConditionTrue, v1alpha1.MachineUpToDateReason, ""))
	default:
		s.setCondition(newCondition(t, metav1.ConditionFalse, v1alpha1.NextMachineReason, fmt.Sprintf(
			"Edited since Machine %s was made: %s. The next Machine has it. To have it now, let this one be drained and made again: kubectl delete machine %s --namespace %s",
			s.machine.Name, strings.Join(changed, ", "), s.machine.Name, s.machine.Namespace)))
	}
}

// edited names the fields of spec that were another when the Machine was made.
func (r *Reconciler) changedFields(ctx context.Context, o observed) ([]string, error) {
	var fields []string
	// Cluster API puts a v before a Machine's version where it is left out.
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
				continue // The Machine tells that it is missing.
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
