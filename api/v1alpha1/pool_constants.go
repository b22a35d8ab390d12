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

package v1alpha1

const (
	// ReplicasOwnerAnnotation is set by users on a MachineDeployment or MachinePool. With the value
	// ReplicasOwnerSchedule, a schedule scales the pool even if a tool that uses server-side apply, such as
	// Flux, is a field manager of its replicas or autoscaler bounds.
	ReplicasOwnerAnnotation = "5spot.finos.org/replicas"
	// ReplicasOwnerSchedule is the only value of ReplicasOwnerAnnotation that has an effect.
	ReplicasOwnerSchedule = "scheduled"

	// PoolClosingTaint is the key of the taint that keeps new Pods off a surplus Node of a ScheduledPool while
	// shutdownWhenIdle waits for the Node to become idle. Because of its prefix, the cluster-autoscaler does
	// not assume that new Nodes of the pool will have the taint too.
	PoolClosingTaint = "status-taint.cluster-autoscaler.kubernetes.io/5spot-closing"
)
