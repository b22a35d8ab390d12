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

package nodes

import (
	"strings"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// ProtectControlPlane removes the taints that must not reach a control plane Node from a declaration, and names them in
// the message of NodeTainted. That condition stays True, because it can be a readiness gate.
func (d *Declaration) ProtectControlPlane(machineLabels map[string]string) {
	d.Retained, _ = pool.TaintsAllowedOn(machineLabels, d.Retained)
	allowed, skipped := pool.TaintsAllowedOn(machineLabels, d.Taints)
	if len(skipped) == 0 {
		return
	}
	message := "A control plane Node gets no NoExecute taints, because they would evict its Pods. Skipped: " + taints.Join(skipped, ", ")
	d.Taints = allowed
	d.AppliedMessage = strings.TrimPrefix(d.AppliedMessage+". "+message, ". ")
}

// MachineLabels returns the labels that the Machine of a ScheduledMachine has or is about to get, because one edit can add
// both a label and a taint. machine may be nil.
func MachineLabels(sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) map[string]string {
	declared := ptr.Deref(sm.Spec.MachineTemplate, v1alpha1.MachineTemplate{}).Labels
	if machine == nil {
		return declared
	}
	return util.MergeMap(declared, machine.Labels)
}
