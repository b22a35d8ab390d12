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

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ScheduledPoolStatus is the observed state of a ScheduledPool and its pools.
type ScheduledPoolStatus struct {
	// conditions describe the state in detail. The condition types are Ready, Stalled, ScheduleActive,
	// ScheduleAtRisk, NodeLeftBehind, ExceptionsCurrent and Paused. Ready is True if every pool follows the schedule
	// and its Nodes are Ready.
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// inSchedule reports whether the schedule is active now. It is absent if the schedule is not evaluated,
	// for example because it is disabled or invalid.
	// +optional
	InSchedule *bool `json:"inSchedule,omitempty"`

	// nextActivation is the next time at which the schedule becomes active.
	// +optional
	NextActivation metav1.Time `json:"nextActivation,omitzero"`

	// nextCleanup is the next time at which the schedule becomes inactive.
	// +optional
	NextCleanup metav1.Time `json:"nextCleanup,omitzero"`

	// nextChange is the earlier of nextActivation and nextCleanup. It ignores Bookings and the other schedules of
	// a pool, so the size can change at another time. See nextSizeTime.
	// +optional
	NextChange metav1.Time `json:"nextChange,omitzero"`

	// nextSizeTime is the next time at which the size of any pool changes, with all schedules, Bookings and overrides.
	// A grace period starts then. It is absent if no change is in sight, or if the schedule is paused or disabled.
	// +optional
	NextSizeTime metav1.Time `json:"nextSizeTime,omitzero"`

	// nextSize is the sum of the sizes of all pools from nextSizeTime on, such as "3", or "2-20" with autoscaler bounds.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	NextSize string `json:"nextSize,omitempty"`

	// pools is the number of MachineDeployments and MachinePools that match.
	// +optional
	Pools *int32 `json:"pools,omitempty"`

	// poolStatuses describes up to 100 of these pools. Pools with missing Nodes or surplus hosts come first, in the
	// order of their deadlines, and then pools with other problems. The totals in this status include all pools.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	PoolStatuses []PoolStatus `json:"poolStatuses,omitempty"`

	// omittedPools is the number of pools that poolStatuses does not list.
	// +optional
	// +kubebuilder:validation:Minimum=0
	OmittedPools int32 `json:"omittedPools,omitempty"`

	// omittedPoolGroups names up to 2,000 of the omitted pools, grouped by their state.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2000
	OmittedPoolGroups []PoolGroup `json:"omittedPoolGroups,omitempty"`

	// lastMatchedCluster is the Cluster of the first pool that matches or last matched. If that Cluster has been
	// deleted, a ScheduledPool without pools is not reported as stalled.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	LastMatchedCluster string `json:"lastMatchedCluster,omitempty"`

	// knownHosts lists the latest 500 Nodes of these pools that were not named after their Machines, or fewer if the
	// names are very long. A restarted manager uses it to recognize a host that registers again without a Machine.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=500
	KnownHosts []KnownHost `json:"knownHosts,omitempty"`

	// desiredReplicas is the sum of spec.replicas of these pools.
	// +optional
	DesiredReplicas *int32 `json:"desiredReplicas,omitempty"`

	// readyNodes is the number of Ready Nodes in these pools. Nodes of Machines that are being deleted are not
	// counted.
	// +optional
	ReadyNodes *int32 `json:"readyNodes,omitempty"`

	// outcome reports how long wanted Nodes have been missing, and how long surplus hosts have been due for
	// deletion. It is absent if no Node is wanted and no surplus host exists.
	// +optional
	Outcome *Outcome `json:"outcome,omitempty"`

	// lastStarts records when each of the last five scheduled scale-ups began and when all Nodes were Ready,
	// oldest first. It is updated while spec.startEarly is auto. With several pools, it describes the slowest one,
	// and sets the lead time of the pools that have not measured their own.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	LastStarts []MachineStart `json:"lastStarts,omitempty"`

	// currentStart is the scale-up of the current window. It moves to lastStarts when the window closes.
	CurrentStart *PoolStart `json:"currentStart,omitempty"`

	// observedGeneration is the generation of the spec that this status describes. It is -1 until the
	// controller has reconciled the object.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// verdict is the most important fact about the ScheduledPool or any of its pools.
	// +optional
	Verdict Verdict `json:"verdict,omitzero"`

	// override is the ScheduleOverride that is in effect, either on this object or on its SharedSchedule.
	// +optional
	Override *ActiveOverride `json:"override,omitempty"`
}

// KnownHost links the name of a current or former Node to its pool.
type KnownHost struct {
	// nodeName is the name of the Node.
	// +required
	// +kubebuilder:validation:MaxLength=253
	NodeName string `json:"nodeName,omitempty"`

	// providerID is the provider ID that the Node had with its Machine.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ProviderID string `json:"providerID,omitempty"`

	// pool is the kind and the name of the pool, such as MachineDeployment/workers.
	// +required
	// +kubebuilder:validation:MaxLength=317
	Pool string `json:"pool,omitempty"`
}

// PoolStatus is the observed state of one pool under all its schedules.
type PoolStatus struct {
	// kind is MachineDeployment or MachinePool.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`

	// name is the name of the pool.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// clusterName is the name of the pool's Cluster.
	// +required
	// +kubebuilder:validation:MaxLength=63
	ClusterName string `json:"clusterName,omitempty"`

	// wantedNodes is the number of Ready, schedulable Nodes that the schedules require now.
	// +optional
	WantedNodes int32 `json:"wantedNodes"`

	// readyNodes is the number of Ready, schedulable Nodes. It is 0 while the Cluster is unreachable.
	// +optional
	ReadyNodes int32 `json:"readyNodes"`

	// nodesWithoutMachine is the number of Ready Nodes of the pool whose Machine does not exist.
	// +optional
	NodesWithoutMachine int32 `json:"nodesWithoutMachine,omitempty"`

	// nextChange is the next transition of any schedule of the pool.
	// +optional
	NextChange metav1.Time `json:"nextChange,omitzero"`

	// ready is the status that the Ready condition would have if this were the only pool.
	// +required
	// +kubebuilder:validation:Enum=True;False;Unknown
	Ready metav1.ConditionStatus `json:"ready,omitempty"`

	// reason is the reason that the Ready condition would have if this were the only pool.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Reason string `json:"reason,omitempty"`

	// message explains the reason. It is absent if the pool has its desired size.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`

	// outcome reports the missing Nodes and surplus hosts of this pool, with their deadlines.
	// +optional
	Outcome *Outcome `json:"outcome,omitempty"`

	// lastFailedWindow has the time and the cause of the latest window that ended without its Nodes, with a drain timeout,
	// or during a rollout in which no new Machine had become available.
	// It is removed when a new Node completes the pool.
	// +optional
	LastFailedWindow *FailedWindow `json:"lastFailedWindow,omitempty"`

	// verdict is the most important fact about the pool.
	// +optional
	Verdict Verdict `json:"verdict,omitzero"`

	PoolSizes `json:",inline"`
}

// PoolGroup is a short form of PoolStatus for pools that have the same state. It has no message.
type PoolGroup struct {
	// kind is MachineDeployment or MachinePool.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`

	// names are the names of the pools.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2000
	// +kubebuilder:validation:items:MaxLength=253
	Names []string `json:"names,omitempty"`

	// wantedNodes is the number of Ready, schedulable Nodes that the schedules require now in each pool.
	// +optional
	WantedNodes int32 `json:"wantedNodes"`

	// readyNodes is the number of Ready, schedulable Nodes in each pool.
	// +optional
	ReadyNodes int32 `json:"readyNodes"`

	// nodesWithoutMachine is the number of Ready Nodes in each pool whose Machine does not exist.
	// +optional
	NodesWithoutMachine int32 `json:"nodesWithoutMachine,omitempty"`

	// nextChange is the next transition of any schedule of each pool.
	// +optional
	NextChange metav1.Time `json:"nextChange,omitzero"`

	// ready is the status that the Ready condition would have if these were the only pools.
	// +required
	// +kubebuilder:validation:Enum=True;False;Unknown
	Ready metav1.ConditionStatus `json:"ready,omitempty"`

	// reason is the reason that the Ready condition would have if these were the only pools.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Reason string `json:"reason,omitempty"`

	// outcome reports the missing Nodes and surplus hosts of each pool, with their deadlines. It is absent if there
	// are none, or if the omitted pools have more than 1,000 different states.
	// +optional
	Outcome *Outcome `json:"outcome,omitempty"`

	// lastFailedWindow describes the latest failed window of each pool, as in poolStatuses. It has no message if the
	// omitted pools have more than 400 different states.
	// +optional
	LastFailedWindow *FailedWindow `json:"lastFailedWindow,omitempty"`

	// verdict is the most important fact about each pool.
	// +optional
	Verdict Verdict `json:"verdict,omitzero"`

	PoolSizes `json:",inline"`
}

// PoolSizes holds the scheduled sizes of a pool. Each is a number of replicas, such as "3", or autoscaler bounds, such
// as "2-20".
type PoolSizes struct {
	// size is the size that the schedules specify now, or the current size if they cannot be applied.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Size string `json:"size,omitempty"`

	// nextSize is the next different size. It is absent if no change is in sight, for example during a pause.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	NextSize string `json:"nextSize,omitempty"`

	// nextSizeTime is the time at which nextSize applies. A grace period starts then.
	// +optional
	NextSizeTime metav1.Time `json:"nextSizeTime,omitzero"`

	// bookedSize is the size during a Booking of this ScheduledPool. It is absent if the schedule cannot be booked.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	BookedSize string `json:"bookedSize,omitempty"`
}

// PoolStart records the progress of a scheduled scale-up.
type PoolStart struct {
	// started is the time at which the scale-up began.
	// +required
	Started metav1.Time `json:"started,omitzero"`
	// ready is the time at which all Nodes were Ready. It is absent until then.
	// +optional
	Ready metav1.Time `json:"ready,omitzero"`
}
