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

package pool

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Only workers are scheduled. Rancher runs the control plane and etcd in MachineDeployments, and removing their Machines
// destroys the cluster.

// rancherRoleLabels have the value "true" in the Machine template of a pool with that role.
var rancherRoleLabels = []string{"rke.cattle.io/control-plane-role", "rke.cattle.io/etcd-role"}

// IsControlPlane reports whether the pool's Machines run the control plane or etcd.
func (p Pool) IsControlPlane() bool { return p.controlPlaneLabel() != "" }

// MarksControlPlane reports whether the labels of a Machine make it part of a control plane or of etcd.
func MarksControlPlane(machineLabels map[string]string) bool {
	return controlPlaneLabel(machineLabels) != ""
}

// controlPlaneLabel returns the label of the Machine template that marks a control plane, or "".
func (p Pool) controlPlaneLabel() string { return controlPlaneLabel(p.machineTemplate().Labels) }

// controlPlaneLabel returns the key among the labels of a Machine that marks a control plane, or "".
func controlPlaneLabel(labels map[string]string) string {
	_, found := labels[clusterv1.MachineControlPlaneLabel]
	if found { // Cluster API ignores the value, which is usually empty.
		return clusterv1.MachineControlPlaneLabel
	}

	for _, key := range rancherRoleLabels {
		value, found := labels[key]
		if found && value != "false" {
			return key
		}
	}
	return ""
}

// TaintsAllowedOn splits declared taints into those that the Node of a Machine gets, and those that it must not get.
// A NoExecute taint would evict the Pods that the cluster depends on from a control plane Node.
func TaintsAllowedOn(machineLabels map[string]string, declared []v1alpha1.NodeTaint) (allowed, skipped []v1alpha1.NodeTaint) {
	if !MarksControlPlane(machineLabels) {
		return declared, nil
	}

	for _, taint := range declared {
		if corev1.TaintEffect(taint.Effect) == corev1.TaintEffectNoExecute {
			skipped = append(skipped, taint)
		} else {
			allowed = append(allowed, taint)
		}
	}
	return allowed, skipped
}

// DescribeControlPlanes explains why pools of control planes are not scheduled. It returns "" if there are none.
func DescribeControlPlanes(pools ...Pool) string {
	if len(pools) == 0 {
		return ""
	}

	message := fmt.Sprintf("%s is not scheduled, because the label %s of its Machine template marks a control plane", pools[0], pools[0].controlPlaneLabel())
	if len(pools) == 1 {
		return message
	}
	return message + ". The same applies to " + status.JoinTruncated(lists.Map(pools[1:], Pool.String))
}
