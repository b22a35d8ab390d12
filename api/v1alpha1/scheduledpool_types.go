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

	// nodeDrainTimeout limits the drain of the Node of each Machine that the schedule removes. It
	// applies to the Machines of a rollout or a remediation only if the schedule scales their pool to 0. The value
	// is a duration of at most 24h, such as 10m. With 0s or no value, the drain never times out. The field is
	// required if outside is 0, unless machinePool is set. After a timeout, the manager deletes the remaining Pods,
	// even if they have a disruption budget. The host waits for them for at most one more minute, or not at all with 1s.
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

	// gracefulShutdownTimeout is the grace period between the end of the window and the drain of the surplus
	// Nodes. If the window reopens during this period, the Machines keep running. The value is a duration of at
	// most 24h, such as 30s, 5m or 1h30m. Defaults to 0s.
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
	// With NoSchedule or NoExecute, a new Node is held until it has these taints. A Pod that overtakes a NoSchedule taint
	// is evicted if it can be replaced without a loss.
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
// +kubebuilder:printcolumn:name="Severity",type=string,JSONPath=".status.verdict.severity"
// +kubebuilder:printcolumn:name="Verdict",type=string,JSONPath=".status.verdict.reason"
// +kubebuilder:printcolumn:name="Desired",type=integer,JSONPath=".status.desiredReplicas"
// +kubebuilder:printcolumn:name="Nodes",type=integer,JSONPath=".status.readyNodes"
// +kubebuilder:printcolumn:name="Next Change",type=string,JSONPath=".status.nextSizeTime"
// +kubebuilder:printcolumn:name="To",type=string,JSONPath=".status.nextSize"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="Pools",type=integer,priority=1,JSONPath=".status.pools"
// +kubebuilder:printcolumn:name="In Schedule",type=boolean,priority=1,JSONPath=".status.inSchedule"
// +kubebuilder:printcolumn:name="Next Transition",type=string,priority=1,JSONPath=".status.nextChange"
// +kubebuilder:printcolumn:name="Ready",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].status"
// +kubebuilder:printcolumn:name="Reason",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].reason"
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
