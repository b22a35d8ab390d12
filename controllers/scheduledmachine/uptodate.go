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
	"encoding/json"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Set the UpToDate condition, which Cluster API leaves to the owner of a Machine.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch

// setMachineUpToDate sets the MachineUpToDate condition, which lists the changes that only apply to the next
// Machine.
func (r *Reconciler) setMachineUpToDate(ctx context.Context, s *statusBuilder) {
	if s.machine == nil || isDeleting(s.machine) {
		conditions.Delete(s.sm, v1alpha1.MachineUpToDateCondition)
		return
	}
	if len(s.specErrors) > 0 || s.cluster == nil {
		return // Leave the condition unchanged until the next Machine can be determined.
	}
	if s.awaitsHostFromTemplate() {
		s.scheduleRefresh(s.now.Add(templatePollInterval))
	}
	// After a read error, keep the previous condition. MachineReady reports read errors that affect the Machine.
	o := s.observed
	for _, c := range o.sources.All() {
		if o.children.Get(c.Role) == nil && o.machineUses(c) {
			obj, err := r.objects().Get(ctx, c.Kind, o.sm, false)
			if err != nil {
				return
			}
			o.children.Set(c.Role, obj)
		}
	}
	subject := r.subject(o).ForStatus()
	edited, err := o.readEditedTemplates(ctx, subject.Objects)
	if err != nil && providers.IsInconclusive(err) {
		return
	}
	o.editedTemplates = edited
	if version, err := r.preflight.MachineVersion(ctx, subject); err == nil || !providers.IsInconclusive(err) {
		s.setCondition(o.machineUpToDateCondition(version))
	}
}

// machineUpToDateCondition compares the Machine with the next one, which would get the given version.
func (o observed) machineUpToDateCondition(nextVersion string) metav1.Condition {
	const t = v1alpha1.MachineUpToDateCondition
	changed := o.changedFields()
	for _, c := range o.sources.All() {
		if o.editedTemplates.Get(c.Role) != "" {
			changed = append(changed, "the template in spec."+c.SpecField())
		}
	}
	if (preflight.Subject{ScheduledMachine: o.sm, Sources: o.sources}).FollowsControlPlane() && preflight.IsOlder(o.machine.Spec.Version, nextVersion) {
		changed = append(changed, fmt.Sprintf("the control plane's version (from %s to %s)", o.machine.Spec.Version, nextVersion))
	}
	if len(changed) > 0 {
		return newCondition(t, metav1.ConditionFalse, v1alpha1.NextMachineReason, fmt.Sprintf(
			"These fields changed after Machine %s was created: %s. The changes apply to the next Machine%s",
			o.machine.Name, strings.Join(changed, ", "), o.replacementAdvice()))
	}
	for _, obj := range o.children.All() {
		if obj != nil && !providers.HashOf(obj).IsKnown() {
			return newCondition(t, metav1.ConditionUnknown, v1alpha1.MachineAdoptedReason, fmt.Sprintf(
				"Machine %s was adopted, so it cannot be compared with the spec. The next Machine will be created from the current spec", o.machine.Name))
		}
	}
	return newCondition(t, metav1.ConditionTrue, v1alpha1.MachineUpToDateReason, "")
}

// changedFields returns the spec fields that have changed since the Machine was created and cannot be
// updated in place.
func (o observed) changedFields() []string {
	var fields []string
	// If the hash is unchanged, a webhook or a provider caused any difference, and the next Machine would have it too.
	if spec := o.sm.Spec; providers.HashOf(o.machine) != providers.MachineHash(spec) {
		// Cluster API adds a "v" prefix to the Machine's version if it is missing.
		if spec.Version != "" && "v"+strings.TrimPrefix(spec.Version, "v") != o.machine.Spec.Version {
			fields = append(fields, "spec.version")
		}
		if spec.FailureDomain != "" && spec.FailureDomain != o.machine.Spec.FailureDomain {
			fields = append(fields, "spec.failureDomain")
		}
	}
	for _, c := range o.sources.All() {
		if !o.machineUses(c) { // The spec now specifies a different kind.
			fields = append(fields, "spec."+c.SpecField())
			continue
		}
		obj := o.children.Get(c.Role)
		if obj == nil || !providers.HashOf(obj).IsKnown() {
			continue // The object is missing, which the Machine's own conditions report, or it was adopted.
		}
		hash := providers.HashOf(obj)
		if hash.Spec != c.Hash.Spec {
			fields = append(fields, "spec."+c.SpecField())
		}
		if hash.Hold != c.Hash.Hold {
			fields = append(fields, "spec.holdUntilTainted")
		}
	}
	return fields
}

// isOutdatedWithoutHost reports whether the Machine should be replaced now, because it never had a host and the spec
// has changed, usually to correct that failure. The Machine is kept until the preflight check has run for the new
// spec, and if that check fails.
func (o observed) isOutdatedWithoutHost() bool {
	if !neverHadHost(o.machine) {
		return false
	}
	if valid := preflight.Current(o.sm); valid == nil || valid.Status == metav1.ConditionFalse {
		return false
	}
	// The hash also reveals a version or failure domain that was removed from the spec.
	hash := providers.HashOf(o.machine)
	return hash.IsKnown() && hash != providers.MachineHash(o.sm.Spec) || len(o.changedFields()) > 0
}

// writeUpToDateCondition copies MachineUpToDate to the Machine's UpToDate condition. Cluster API derives the
// Cluster's WorkerMachinesUpToDate condition and replica counts from it.
func (r *Reconciler) writeUpToDateCondition(ctx context.Context, s *statusBuilder) error {
	own := conditions.Get(s.sm, v1alpha1.MachineUpToDateCondition)
	// Let Cluster API write the first status, which a concurrent write would make it repeat.
	if own == nil || s.machine == nil || !conditions.Has(s.machine, clusterv1.MachineReadyCondition) {
		return nil
	}
	// observedGeneration is left out, because Cluster API changes the spec of every Machine during provisioning.
	desired := newCondition(clusterv1.MachineUpToDateCondition, own.Status, own.Reason, own.Message)
	desired.LastTransitionTime = own.LastTransitionTime
	if own.Status == metav1.ConditionFalse {
		desired.Reason = clusterv1.MachineNotUpToDateReason
	}
	if c := conditions.Get(s.machine, desired.Type); c != nil && c.Status == desired.Status && c.Message == desired.Message {
		return nil
	}
	if r.expectations.hasWrittenCondition(s.machine, desired) {
		return nil
	}
	// Server-side apply changes one condition without a lock, so it does not conflict with Cluster API's frequent writes.
	body, err := json.Marshal(map[string]any{
		"apiVersion": clusterv1.GroupVersion.String(), "kind": "Machine",
		"metadata": map[string]any{"name": s.machine.Name},
		"status":   map[string]any{"conditions": []metav1.Condition{desired}},
	})
	written := s.machine.DeepCopy()
	if err == nil {
		err = r.Client.Status().Patch(ctx, written, client.RawPatch(types.ApplyPatchType, body), client.FieldOwner(v1alpha1.FieldManager), client.ForceOwnership)
	}
	if err == nil {
		r.expectations.expectCondition(written, desired)
	}
	if err != nil && !status.IsStaleWrite(err) {
		return fmt.Errorf("setting the UpToDate condition of Machine %s: %w", s.machine.Name, err)
	}
	return nil
}
