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

// ScheduledPoolSpec defines which pools are scaled, when, and to which sizes.
// +kubebuilder:validation:XValidation:rule=`(has(self.machineDeployment) ? 1 : 0) + (has(self.machinePool) ? 1 : 0) + (has(self.selector) ? 1 : 0) == 1 || has(self.clusterSelector)`,message=`set exactly one of machineDeployment, machinePool and selector, or set clusterSelector`,fieldPath=.machineDeployment
// +kubebuilder:validation:XValidation:rule=`has(self.clusterName) || has(self.selector) && (has(self.selector.matchLabels) && size(self.selector.matchLabels) > 0 || has(self.selector.matchExpressions) && size(self.selector.matchExpressions) > 0) || has(self.clusterSelector)`,message=`set clusterName to the Cluster of the pool; it can be omitted only with a selector that is not empty`,fieldPath=.clusterName
// +kubebuilder:validation:XValidation:rule=`has(self.nodeDrainTimeout) || has(self.machinePool) || !has(self.outside) || (has(self.outside.replicas) ? self.outside.replicas > 0 : !has(self.outside.max) || self.outside.max > 0)`,message=`nodeDrainTimeout is required if outside is 0, because a PodDisruptionBudget can block the drain of the last Node: set a duration such as 10m, or 0s to wait forever`,fieldPath=.nodeDrainTimeout
// +kubebuilder:validation:XValidation:rule=`!has(self.shutdownWhenIdle) || !self.shutdownWhenIdle || has(self.gracefulShutdownTimeout) && self.gracefulShutdownTimeout.matches('[1-9]')`,message=`shutdownWhenIdle needs a grace period: set gracefulShutdownTimeout to the longest time to wait for running Pods, such as 1h`,fieldPath=.gracefulShutdownTimeout
// +kubebuilder:validation:XValidation:rule=`has(self.outside) || has(self.inside)`,message=`set outside, inside, or both`,fieldPath=.outside
// +kubebuilder:validation:XValidation:rule=`!has(self.clusterSelector) || !has(self.clusterName) && !has(self.machineDeployment) && !has(self.machinePool) && !has(self.selector)`,message=`cannot be combined with clusterName, machineDeployment, machinePool or selector: use poolSelector to choose among the pools of the selected Clusters`,fieldPath=.clusterSelector
// +kubebuilder:validation:XValidation:rule=`!has(self.poolSelector) || has(self.clusterSelector)`,message=`requires clusterSelector: without it, use selector`,fieldPath=.poolSelector
type ScheduledPoolSpec struct {
	// clusterName is the name of the Cluster, in the same namespace, that the pools belong to. It can be
	// omitted only with clusterSelector, or with a selector that is not empty. That selector then matches pools of
	// all Clusters in the namespace.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')`,message=`must be the name of a Cluster: 1 to 63 letters, digits, '.', '_' or '-', beginning with a letter or digit`
	ClusterName string `json:"clusterName,omitempty"`

	// machineDeployment is the MachineDeployment to scale. The value is either the name of the object or its
	// name in the Cluster's topology. Exactly one of machineDeployment, machinePool, selector and clusterSelector
	// must be set.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	MachineDeployment string `json:"machineDeployment,omitempty"`

	// machinePool is the MachinePool to scale. The value is either the name of the object or its name in the
	// Cluster's topology.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	MachinePool string `json:"machinePool,omitempty"`

	// selector selects MachineDeployments and MachinePools in the same namespace by their own labels, not by
	// the labels of their Cluster. An empty selector, {}, selects all pools of the Cluster in clusterName.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`!has(self.matchExpressions) || self.matchExpressions.all(e, e.operator in ['In', 'NotIn'] ? has(e.values) && size(e.values) > 0 : e.operator in ['Exists', 'DoesNotExist'] && (!has(e.values) || size(e.values) == 0))`,fieldPath=`.matchExpressions`,message=`operator must be In or NotIn with values, or Exists or DoesNotExist without values`
	Selector *metav1.LabelSelector `json:"selector,omitempty"`

	// clusterSelector selects Clusters in the same namespace by their labels. All their worker pools
	// are scaled, unless poolSelector is set. It must not be empty, and cannot be combined with
	// clusterName, machineDeployment, machinePool or selector.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`has(self.matchLabels) && size(self.matchLabels) > 0 || has(self.matchExpressions) && size(self.matchExpressions) > 0`,message=`must not be empty: select the Clusters by a label, such as matchLabels: {environment: dev}`
	// +kubebuilder:validation:XValidation:rule=`!has(self.matchExpressions) || self.matchExpressions.all(e, e.operator in ['In', 'NotIn'] ? has(e.values) && size(e.values) > 0 : e.operator in ['Exists', 'DoesNotExist'] && (!has(e.values) || size(e.values) == 0))`,fieldPath=`.matchExpressions`,message=`operator must be In or NotIn with values, or Exists or DoesNotExist without values`
	ClusterSelector *metav1.LabelSelector `json:"clusterSelector,omitempty"`

	// poolSelector chooses among the pools of the Clusters in clusterSelector by the pools' own labels, for example
	// to leave out system pools. It requires clusterSelector. By default, all pools are selected.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`!has(self.matchExpressions) || self.matchExpressions.all(e, e.operator in ['In', 'NotIn'] ? has(e.values) && size(e.values) > 0 : e.operator in ['Exists', 'DoesNotExist'] && (!has(e.values) || size(e.values) == 0))`,fieldPath=`.matchExpressions`,message=`operator must be In or NotIn with values, or Exists or DoesNotExist without values`
	PoolSelector *metav1.LabelSelector `json:"poolSelector,omitempty"`

	// schedule defines when the pools have the size in inside.
	// +required
	Schedule Schedule `json:"schedule,omitzero"`

	// inside is the size of each pool while the schedule is active. If it is omitted, the pools hibernate:
	// each returns to the size that it had before the schedule became inactive. If several ScheduledPools match
	// a pool, the largest size applies.
	// +optional
	Inside *PoolSize `json:"inside,omitempty"`

	// outside is the size of each pool while the schedule is inactive. Without inside, it is a ceiling: it lowers
	// the pool's own replicas and autoscaler bounds, and never raises them. If outside is omitted, the schedule
	// only raises each pool to the size in inside while it is active. At least one of inside and outside must be set.
	// +optional
	Outside PoolSize `json:"outside,omitzero"`

	// takeOver lets the schedule scale pools whose replicas or autoscaler bounds are set by a chart, a GitOps tool or the
	// Cluster's topology. While the schedule holds a pool at another size, such a tool changes only the size to which
	// the pool returns. It requires the admission policy in the release file take-over-policy.yaml. Without that policy,
	// the pools are scheduled as if takeOver were not set. Defaults to false.
	// +optional
	TakeOver bool `json:"takeOver,omitempty"`

	// nodeDrainTimeout limits how long Cluster API drains the Node of a Machine that the schedule removes. It
	// applies to the Machines of a rollout or a remediation only if the schedule scales their pool to 0. The value
	// is a duration of at most 24h, such as 10m. With 0s or no value, the drain never times out. The field is
	// required if outside is 0, unless machinePool is set.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$') && self != '' && duration(self) <= duration('24h')`,message=`must be a duration of at most 24h in hours, minutes and seconds, such as 30s, 5m or 1h30m`
	NodeDrainTimeout string `json:"nodeDrainTimeout,omitempty"`

	// startEarly scales the pools up this long before the window opens, so that their Nodes are Ready in time.
	// The value is either auto or a duration of at most 24h, such as 10m. With auto, each pool has its own lead
	// time, which is based on how long its recent scale-ups took, and is at most one hour. By default, the pools are
	// scaled when the window opens.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self == 'auto' || self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$') && self != '' && duration(self) <= duration('24h')`,message=`must be auto, or a duration of at most 24h in hours, minutes and seconds, such as 10m`
	StartEarly string `json:"startEarly,omitempty"`

	// gracefulShutdownTimeout is the grace period between the end of the window and the scale-down. If the
	// window reopens during this period, the Machines keep running. The value is a duration of at most 24h,
	// such as 30s, 5m or 1h30m. Defaults to 0s.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$') && self != '' && duration(self) <= duration('24h')`,message=`must be a duration of at most 24h in hours, minutes and seconds, such as 30s, 5m or 1h30m`
	GracefulShutdownTimeout string `json:"gracefulShutdownTimeout,omitempty"`

	// shutdownWhenIdle removes each surplus Machine during the grace period, as soon as no workload Pods are
	// running on its Node. A taint keeps new Pods off these Nodes. It requires gracefulShutdownTimeout, and has
	// no effect on MachinePools. Defaults to false.
	// +optional
	ShutdownWhenIdle bool `json:"shutdownWhenIdle,omitempty"`

	// shutdownNotice keeps long jobs off the Nodes that a scale-down is about to remove. Each entry is a duration
	// of at most 24h, such as 2h. That long before the grace period ends, these Nodes get a taint such as
	// status-taint.cluster-autoscaler.kubernetes.io/5spot-closes-within-2h:NoSchedule, which shorter jobs can
	// tolerate. The cluster-autoscaler cannot replace them meanwhile. By default, there is no notice.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	// +kubebuilder:validation:items:MaxLength=32
	// +kubebuilder:validation:items:XValidation:rule=`self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$') && self.matches('[1-9]') && duration(self) <= duration('24h')`,message=`must be a duration from 1s to 24h in hours, minutes and seconds, such as 15m or 2h`
	ShutdownNotice []string `json:"shutdownNotice,omitempty"`

	// nodeTaints are the taints to apply to the Nodes of each pool, both inside and outside the schedule. A change
	// replaces no Machine. The taints of all ScheduledPools that match a pool, and of its ClusterClass variable,
	// are merged. Taints set by other users or controllers are never modified.
	// +optional
	// +listType=map
	// +listMapKey=key
	// +listMapKey=effect
	// +kubebuilder:validation:MaxItems=50
	// +kubebuilder:validation:XValidation:rule=`self.all(t, !has(t.key) || !has(t.effect) || self.exists_one(u, has(u.key) && has(u.effect) && u.key == t.key && u.effect == t.effect))`,message=`a Node has at most one taint for each key and effect: remove the duplicate entry or change its effect`
	// +kubebuilder:validation:items:XValidation:rule=`!has(self.key) || self.key.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.key.indexOf('/') <= 253`,message=`must be a qualified name, such as workload or example.com/workload: an optional DNS name of at most 253 characters and a slash, then at most 63 letters, digits, '-', '_' or '.', beginning and ending with a letter or digit`,fieldPath=.key
	// +kubebuilder:validation:items:XValidation:rule=`!has(self.key) || !self.key.matches(r'^(5spot\.finos\.org|aether\.io|node\.cluster\.x-k8s\.io|([^/]*\.)?(kubernetes\.io|k8s\.io))/')`,messageExpression=`self.key.startsWith("node-role.kubernetes.io/") ? "node roles are set with labels: add the role to spec.template.metadata.labels of the pool and use a different key for the taint. In a Cluster topology, add the role to metadata.labels of the MachineDeployment, MachinePool or control plane instead" : "this prefix is reserved (5spot.finos.org, kubernetes.io and k8s.io with their subdomains, aether.io, node.cluster.x-k8s.io): use a key without a prefix, or with a domain of your own, such as example.com/workload"`,fieldPath=.key
	// +kubebuilder:validation:items:XValidation:rule=`!has(self.value) || self.value.matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$')`,message=`must be empty or a valid label value, such as batch: at most 63 letters, digits, '-', '_' or '.', beginning and ending with a letter or digit`,fieldPath=.value
	NodeTaints []NodeTaint `json:"nodeTaints,omitempty"`
}

// PoolSize is either a number of replicas or the bounds within which the cluster-autoscaler scales a pool.
// +kubebuilder:validation:XValidation:rule=`has(self.replicas) ? !has(self.min) && !has(self.max) : has(self.min) && has(self.max)`,message=`set either replicas, or both min and max`
// +kubebuilder:validation:XValidation:rule=`!has(self.min) || !has(self.max) || self.min <= self.max`,message=`must not be less than min`,fieldPath=.max
type PoolSize struct {
	// replicas is the number of Machines. If the pool has cluster-autoscaler annotations, both bounds are set
	// to this number, except that hibernation raises neither. It cannot be combined with min or max.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Replicas *int32 `json:"replicas,omitempty"`

	// min is the lower bound for the cluster-autoscaler. A smaller pool is scaled up to it, unless it hibernates.
	// It requires max.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Min *int32 `json:"min,omitempty"`

	// max is the upper bound for the cluster-autoscaler. A larger pool is scaled down to it. It requires min.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Max *int32 `json:"max,omitempty"`
}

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

	// nextChange is the earlier of nextActivation and nextCleanup.
	// +optional
	NextChange metav1.Time `json:"nextChange,omitzero"`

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

	// lastFailedWindow has the time and the cause of the latest window in which the pool never had its wanted Nodes, or
	// which ended during a rollout in which no new Machine had become available. It is removed when the pool has its Nodes
	// in a later window.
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

// ScheduledPool scales existing MachineDeployments or MachinePools on a schedule. It sets either their
// replicas or their cluster-autoscaler bounds. It leaves pools alone that run a control plane or etcd.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=scheduledpools,shortName=sp,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io="
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io/move="
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=".spec.clusterName"
// +kubebuilder:printcolumn:name="In Schedule",type=boolean,JSONPath=".status.inSchedule"
// +kubebuilder:printcolumn:name="Pools",type=integer,JSONPath=".status.pools"
// +kubebuilder:printcolumn:name="Desired",type=integer,JSONPath=".status.desiredReplicas"
// +kubebuilder:printcolumn:name="Nodes",type=integer,JSONPath=".status.readyNodes"
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=".status.conditions[?(@.type==\"Ready\")].status"
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=".status.conditions[?(@.type==\"Ready\")].reason"
// +kubebuilder:printcolumn:name="Next Change",type=string,JSONPath=".status.nextChange"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="Severity",type=string,JSONPath=".status.verdict.severity"
// +kubebuilder:printcolumn:name="Verdict",type=string,JSONPath=".status.verdict.reason"
// +kubebuilder:printcolumn:name="Why",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].message"
type ScheduledPool struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the ScheduledPool.
	// +required
	Spec ScheduledPoolSpec `json:"spec,omitzero"`
	// status is the observed state of the ScheduledPool.
	// +optional
	// +kubebuilder:default={"observedGeneration":-1}
	Status ScheduledPoolStatus `json:"status,omitzero"`
}

// GetConditions returns the conditions of the ScheduledPool.
func (p *ScheduledPool) GetConditions() []metav1.Condition {
	return p.Status.Conditions
}

// SetConditions replaces the conditions of the ScheduledPool.
func (p *ScheduledPool) SetConditions(conditions []metav1.Condition) {
	p.Status.Conditions = conditions
}

// ScheduledPoolList is a list of ScheduledPools.
//
// +kubebuilder:object:root=true
type ScheduledPoolList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list's metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`
	// items are the ScheduledPools.
	Items []ScheduledPool `json:"items"`
}
