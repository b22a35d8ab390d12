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

// Package capi reads the facts that Cluster API reports only in the text of its conditions. No other package
// depends on that wording. It also mirrors the version checks that Cluster API does not export.
package capi

import (
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
)

// HasNoNode reports whether a Machine's host is known not to have joined the cluster. A missing nodeRef does not
// prove that, because a Machine loses its status when it is moved or restored. For a Machine with a host, Cluster
// API reports a search that found no Node only by naming the provider ID in the NodeReady condition.
func HasNoNode(machine *clusterv1.Machine) bool {
	return !machine.Status.NodeRef.IsDefined() &&
		(machine.Spec.ProviderID == "" || strings.Contains(conditions.GetMessage(machine, clusterv1.MachineNodeReadyCondition), machine.Spec.ProviderID))
}

// IsDrainBlocked reports whether a Pod cannot be evicted from the Node of a terminating Machine.
func IsDrainBlocked(machine *clusterv1.Machine) bool {
	message := conditions.GetMessage(machine, clusterv1.MachineDeletingCondition)
	return strings.Contains(message, "cannot evict") || strings.Contains(message, "failed to evict")
}

// IsScaleUpBlocked reports whether the message of a ScalingUp condition names an obstacle to creating Machines.
// Cluster API uses the first phrase up to 1.14, and the second from 1.15 on.
func IsScaleUpBlocked(message string) bool {
	return strings.Contains(message, "is blocked") || strings.Contains(message, "Blocked because")
}

// LacksTemplate reports whether the message of a ScalingUp condition names one or more missing templates.
func LacksTemplate(message string) bool {
	return strings.Contains(message, " does not exist") || strings.Contains(message, " do not exist")
}

// HasFailedPreflightCheck reports whether the message of a ScalingUp condition names a failed preflight check.
func HasFailedPreflightCheck(message string) bool {
	return strings.Contains(message, "preflight check failed")
}

// AwaitsNewControlPlane reports whether the message of a ScalingUp condition names the preflight check that fails until the
// control plane of a new Cluster has started.
func AwaitsNewControlPlane(message string) bool {
	return strings.Contains(message, " is provisioning (")
}

// WouldBlockScaleUp reports whether the message of a ScalingUp condition names a missing template of a pool that
// needs no new Machine yet.
func WouldBlockScaleUp(message string) bool { return strings.Contains(message, "would be blocked") }
