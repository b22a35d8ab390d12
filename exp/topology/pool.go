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

package topology

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// poolTaints holds what ScheduledPools have stored on the pool of a Machine.
type poolTaints struct {
	// Taints is nil if they declare nothing.
	*pool.Taints
	invalid error
	// pool has no object if the Machine has no pool, or if that does not exist.
	pool pool.Pool
	// unknown is true if the Machine has a pool that is missing or unreadable, and may have taints of ScheduledPools.
	unknown bool
	// unstored holds the taints that a ScheduledPool declares and the pool lacks, as after `kubectl replace`.
	unstored []v1alpha1.NodeTaint
}

func (r *Reconciler) readPoolTaints(ctx context.Context, machine *clusterv1.Machine) (t poolTaints, err error) {
	if !r.ScheduledPools || nodes.OfScheduledMachine(machine) {
		return t, nil
	}
	p, found, err := pool.OfMember(ctx, r.Client, machine)
	if found {
		t.pool = p
		t.Taints, t.invalid = p.Taints()
		t.unstored, err = r.unstoredTaints(ctx, p, t.All())
	}
	// The releases without ScheduledPools have no permission to read MachinePools, and must still remove taints.
	t.unknown = !found && isPoolMember(machine) && availability.IsInstalled(r.Client, &v1alpha1.ScheduledPool{})
	return t, availability.Ignore(err)
}

func (r *Reconciler) unstoredTaints(ctx context.Context, p pool.Pool, stored []v1alpha1.NodeTaint) (missing []v1alpha1.NodeTaint, err error) {
	schedules, err := schedules.Schedules(ctx, pool.Indexed(r.Client), p)
	for _, sp := range schedules {
		for _, taint := range sp.Spec.NodeTaints {
			if sp.DeletionTimestamp.IsZero() && taints.Index(stored, taint) < 0 {
				missing = append(missing, taint)
			}
		}
	}
	return missing, err
}

// withRecheck requeues a Machine while taints are unstored. The deletion of their ScheduledPool would not change the pool.
func (t poolTaints) withRecheck(result ctrl.Result) ctrl.Result {
	if len(t.unstored) > 0 && result.RequeueAfter == 0 {
		result.RequeueAfter = sizing.DefaultSettlingTime
	}
	return result
}

// addTo merges the taints with those of the variable, over which they take precedence.
func (t poolTaints) addTo(d *nodes.Declaration) {
	path := field.NewPath("annotation " + pool.TaintsAnnotation)
	if t.invalid != nil {
		d.Invalid = append(d.Invalid, field.Invalid(path, field.OmitValueType{}, t.invalid.Error()))
	}
	for _, taint := range t.All() { // The merged list may be longer than the limit for one object.
		d.Invalid = append(d.Invalid, taints.Validate([]v1alpha1.NodeTaint{taint}, path)...)
	}
	if t.Taints != nil {
		d.Taints, d.Clashes = taints.Merge(t.List, d.Taints)
		d.AppliedMessage = t.Applied()
	}
	d.Retained = slices.Concat(d.Retained, t.unstored)
	if t.Taints == nil && len(t.unstored) > 0 {
		d.OnlyAdd = true
		d.AppliedMessage = "No taint is changed or removed while the pool lacks the annotation " + pool.TaintsAnnotation
	}
	if t.unknown { // Any applied taint may come from a ScheduledPool.
		d.OnlyAdd, d.AppliedMessage = true, "No taint is changed or removed while the Machine's pool is missing or unreadable"
	}
}
