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

package report

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// setMachineUpToDate sets the MachineUpToDate condition, which lists the changes that only apply to the next
// Machine. It leaves the condition unchanged until the next Machine can be determined.
func (b *builder) setMachineUpToDate() {
	switch {
	case b.Machine == nil || state.IsDeleting(b.Machine):
		conditions.Delete(b.updated, v1alpha1.MachineUpToDateCondition)
	case b.Findings.Comparison != nil:
		status.Set(b.updated, b.machineUpToDateCondition(*b.Findings.Comparison))
	}
}

// machineUpToDateCondition compares the Machine with the next one.
func (in Input) machineUpToDateCondition(next state.Comparison) metav1.Condition {
	const t = v1alpha1.MachineUpToDateCondition
	in.Children = next.Children
	changed := desired.ChangedFields(in.Snapshot)
	for _, c := range in.Sources.All() {
		if next.EditedTemplates.Get(c.Role) != "" {
			changed = append(changed, "the template in spec."+c.SpecField())
		}
	}

	if desired.IsBehindControlPlane(in.Snapshot, next.NextVersion) {
		changed = append(changed, fmt.Sprintf("the control plane's version (from %s to %s)", in.Machine.Spec.Version, next.NextVersion))
	}
	if len(changed) > 0 {
		return newCondition(t, metav1.ConditionFalse, v1alpha1.NextMachineReason, fmt.Sprintf(
			"These fields changed after Machine %s was created: %s. The changes apply to the next Machine%s",
			in.Machine.Name, strings.Join(changed, ", "), in.replacementAdvice()))
	}

	kubelet := preflight.KubeletVersion(in.Machine)
	if preflight.IsOlder(kubelet, in.Machine.Spec.Version) {
		return newCondition(t, metav1.ConditionFalse, v1alpha1.NextMachineReason, fmt.Sprintf(
			"Machine %s has version %s, but its kubelet has %s. Change the version and the machine image together", in.Machine.Name, in.Machine.Spec.Version, kubelet))
	}

	for _, obj := range in.Children.All() {
		if obj != nil && !providers.HashOf(obj).IsKnown() {
			return newCondition(t, metav1.ConditionUnknown, v1alpha1.MachineAdoptedReason, fmt.Sprintf(
				"Machine %s was adopted, so it cannot be compared with the spec. The next Machine will be created from the current spec", in.Machine.Name))
		}
	}
	return newCondition(t, metav1.ConditionTrue, v1alpha1.MachineUpToDateReason, "")
}

// hostKeptCondition returns the warning about a Machine that has missed its last closing, or nil. It needs the new MachineUpToDate.
func (b *builder) hostKeptCondition() *metav1.Condition {
	if b.Machine == nil {
		return nil
	}

	message := shutdown.DescribeKept(b.Machine, conditions.IsFalse(b.updated, v1alpha1.MachineUpToDateCondition))
	if message == "" {
		return nil
	}
	return new(newCondition(v1alpha1.HostKeptCondition, metav1.ConditionTrue, v1alpha1.HostKeptReason, message))
}
