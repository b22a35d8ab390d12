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

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// NodeGateSpec specifies what must be ready on a Node before other Pods are scheduled to it.
// +kubebuilder:validation:XValidation:rule=`has(self.daemonSets) || has(self.nodeConditions)`,fieldPath=`.daemonSets`,message=`the gate has nothing to wait for: set daemonSets, nodeConditions or both`
// +kubebuilder:validation:XValidation:rule=`!has(self.timeout) || !has(self.gracePeriod) || duration(self.timeout) > duration(self.gracePeriod)`,fieldPath=`.timeout`,message=`must be longer than gracePeriod, which defaults to 30s: increase timeout or decrease gracePeriod`
// +kubebuilder:validation:XValidation:rule=`!has(self.timeout) || !has(self.daemonSets) || self.daemonSets.all(d, !has(d.minReadySeconds) || duration(self.timeout).getSeconds() > d.minReadySeconds)`,fieldPath=`.timeout`,message=`must be longer than every minReadySeconds in daemonSets: increase timeout or decrease minReadySeconds`
type NodeGateSpec struct {
	// clusterSelector selects Clusters in the same namespace by their labels. An empty
	// selector, {}, selects all of them.
	// +required
	// +kubebuilder:validation:XValidation:rule=`!has(self.matchExpressions) || self.matchExpressions.all(e, e.operator in ['In', 'NotIn'] ? has(e.values) && size(e.values) > 0 : e.operator in ['Exists', 'DoesNotExist'] && (!has(e.values) || size(e.values) == 0))`,fieldPath=`.matchExpressions`,message=`operator must be In or NotIn with values, or Exists or DoesNotExist without values`
	ClusterSelector metav1.LabelSelector `json:"clusterSelector"`

	// nodeSelector selects the Nodes that the gate applies to. A selected Node waits even if none of the
	// DaemonSets targets it yet. Use labels that a Node has when it registers. By default, the gate applies to
	// the Nodes that run one of the DaemonSets, or to all Nodes if daemonSets is omitted.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`!has(self.matchExpressions) || self.matchExpressions.all(e, e.operator in ['In', 'NotIn'] ? has(e.values) && size(e.values) > 0 : e.operator in ['Exists', 'DoesNotExist'] && (!has(e.values) || size(e.values) == 0))`,fieldPath=`.matchExpressions`,message=`operator must be In or NotIn with values, or Exists or DoesNotExist without values`
	NodeSelector *metav1.LabelSelector `json:"nodeSelector,omitempty"`

	// taint is the taint that keeps Pods off a Node until the DaemonSets are ready on it.
	// +required
	Taint NodeGateTaint `json:"taint,omitzero"`

	// daemonSets lists the DaemonSets to wait for. A Node waits only for the DaemonSets that run a Pod
	// on it. Each DaemonSet must tolerate the taint. The field is required unless nodeConditions is set.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=10
	DaemonSets []NodeGateDaemonSet `json:"daemonSets,omitempty"`

	// nodeConditions lists the Node conditions to wait for, such as those of node-problem-detector. After a
	// reboot, a condition counts only when its lastHeartbeatTime has been updated.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=10
	NodeConditions []NodeGateCondition `json:"nodeConditions,omitempty"`

	// timeout is how long a Node may wait after it started or after a failure. The taint is then removed, and
	// Ready is False. This also opens a Node that is broken. The time does not count while the Node is unreachable.
	// By default, a Node is released only after 10 minutes in which no comparable Node was ready. The value must be
	// longer than gracePeriod and minReadySeconds, and at most 24h.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([0-9]{1,5}([.][0-9]+)?(ms|s|m|h))+$') && duration(self) <= duration('24h')`,message=`must be a duration of at most 24h, such as 20m`
	Timeout *metav1.Duration `json:"timeout,omitempty"`

	// gracePeriod is how long a DaemonSet may be unready on a running Node before the Node is tainted.
	// It should be longer than a rolling update needs to replace one Pod. New and rebooted Nodes are
	// tainted immediately. Defaults to 30s. It must be between 1s and 1h.
	// +optional
	// +kubebuilder:default="30s"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([0-9]{1,5}([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1s') && duration(self) <= duration('1h')`,message=`must be a duration between 1s and 1h, such as 30s or 2m`
	GracePeriod *metav1.Duration `json:"gracePeriod,omitempty"`

	// maxGated limits how many Nodes of one Cluster are tainted when Pods fail, so that a cluster-wide
	// fault does not make every Node unschedulable. The value is a number of Nodes or a percentage, which
	// is rounded up. Defaults to 20%. New and rebooted Nodes are tainted regardless of the limit, but
	// count toward it. With 0, only new and rebooted Nodes are tainted.
	// +optional
	// +kubebuilder:default="20%"
	// +kubebuilder:validation:XValidation:rule=`type(self) == int ? self >= 0 && self <= 100000 : self.matches(r'^(100|[1-9]?[0-9])%$')`,message=`must be a number of nodes, such as 2, or a percentage, such as 20%`
	MaxGated *intstr.IntOrString `json:"maxGated,omitempty"`

	// dryRun makes the NodeGate report which Nodes it would taint, without tainting them. Turning it on
	// removes the taints that the NodeGate has added. Defaults to false.
	// +optional
	DryRun bool `json:"dryRun,omitempty"`
}

// NodeGateTaint identifies the taint of a NodeGate.
type NodeGateTaint struct {
	// key is the taint's key, such as example.com/cni-not-ready. The NodeGate adds the taint with the
	// value true and the effect NoSchedule. It removes NoSchedule and NoExecute taints with this key,
	// regardless of who added them. The key must have a domain and end in not-ready. It is immutable.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=317
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/([A-Za-z0-9][-A-Za-z0-9_.]{0,53})?not-ready$') && self.indexOf('/') <= 253`,message=`must be a domain, a slash and a name of at most 63 characters that ends in not-ready, such as example.com/cni-not-ready`
	// +kubebuilder:validation:XValidation:rule=`self.startsWith('startup-taint.cluster-autoscaler.kubernetes.io/') || self.startsWith('readiness.k8s.io/') || !self.matches(r'^(5spot\.finos\.org|aether\.io|node\.cluster\.x-k8s\.io|([^/]*\.)?(kubernetes\.io|k8s\.io))/') || self == 'aether.io/agent-not-ready'`,message=`this prefix is reserved: use a domain of your own, the agent's own key such as aether.io/agent-not-ready, startup-taint.cluster-autoscaler.kubernetes.io or readiness.k8s.io`
	// +kubebuilder:validation:XValidation:rule=`self == oldSelf`,message=`is immutable: create a NodeGate with the new key, then delete this one`
	Key string `json:"key,omitempty"`
}

// NodeGateDaemonSet selects DaemonSets in a workload cluster, either by name or by label.
// +kubebuilder:validation:XValidation:rule=`has(self.name) != has(self.selector)`,message=`set exactly one of name and selector`
type NodeGateDaemonSet struct {
	// namespace is the namespace of the DaemonSet in the workload cluster.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`

	// name is the name of the DaemonSet.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// selector selects DaemonSets in the namespace by their own labels, not by the labels of their Pods.
	// An empty selector, {}, selects all of them.
	// +optional
	Selector *metav1.LabelSelector `json:"selector,omitempty"`

	// csiDriver is the name of a CSI driver, such as ebs.csi.aws.com. If it is set, the DaemonSet is
	// ready on a Node only if the Node's CSINode object also lists this driver.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	CSIDriver string `json:"csiDriver,omitempty"`

	// minReadySeconds is how long a Pod must have been Ready before it counts. Set it if the Pod has no
	// readiness probe. The larger of this value and the DaemonSet's own minReadySeconds applies. Defaults
	// to 0. The maximum is 300.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=300
	MinReadySeconds int32 `json:"minReadySeconds,omitempty"`
}

// NodeGateCondition is a condition that a Node must have.
type NodeGateCondition struct {
	// type is the type of the condition, such as nvidia.com/GPUReady.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=316
	Type string `json:"type,omitempty"`

	// status is the required status, "True" or "False". A Node that lacks the condition has neither.
	// +required
	// +kubebuilder:validation:Enum=True;False
	Status metav1.ConditionStatus `json:"status,omitempty"`
}

// NodeGateStatus reports the state of the Nodes in all selected Clusters. It is updated at most every
// 10 seconds, and after a change to the spec.
type NodeGateStatus struct {
	// conditions describe the current state of the NodeGate. The types are Ready, Stalled and Paused.
	// Ready is True when the NodeGate works in every selected Cluster, even if it has tainted some Nodes.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// clusters is the number of selected Clusters.
	// +optional
	Clusters *int32 `json:"clusters,omitempty"`
	// nodes is the number of Nodes that the gate applies to or that have the taint.
	// +optional
	Nodes *int32 `json:"nodes,omitempty"`
	// gatedNodes is the number of Nodes that have the taint. In a dry run, it is the number of Nodes
	// that would have it.
	// +optional
	GatedNodes *int32 `json:"gatedNodes,omitempty"`
	// unprotectedNodes is the number of Nodes that are not tainted although a DaemonSet has been unready
	// on them for longer than the grace period, for example because maxGated is reached.
	// +optional
	UnprotectedNodes *int32 `json:"unprotectedNodes,omitempty"`

	// clusterStatuses describes up to 2,000 of the Clusters, in the order of their names.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2000
	ClusterStatuses []NodeGateClusterStatus `json:"clusterStatuses,omitempty"`

	// problems lists up to 20 problems: first those that make Ready False, then other gated and
	// unprotected Nodes.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Problems []NodeGateProblem `json:"problems,omitempty"`

	// observedGeneration is the metadata.generation that this status describes. It is -1 until
	// the controller first reconciles the NodeGate.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// verdict is the most important fact about the NodeGate in any Cluster.
	// +optional
	Verdict Verdict `json:"verdict,omitzero"`
}

// NodeGateClusterStatus is the state of a NodeGate in one Cluster.
type NodeGateClusterStatus struct {
	// name is the name of the Cluster.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// gatedNodes is the number of Nodes that have the taint, or would have it in a dry run. It is absent if it is 0.
	// +optional
	GatedNodes int32 `json:"gatedNodes,omitempty"`

	// reason is the reason of the Cluster's most important problem, even if the list of problems omits it. It is
	// absent if the Cluster has no problem.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Reason string `json:"reason,omitempty"`

	// since is the start of the longest wait among the Cluster's gated Nodes.
	// +optional
	Since metav1.Time `json:"since,omitzero"`

	// verdict is the most important fact about the NodeGate in this Cluster.
	// +optional
	Verdict Verdict `json:"verdict,omitzero"`
}

// NodeGateProblem describes a problem with a Cluster or with one of its Nodes.
type NodeGateProblem struct {
	// cluster is the name of the Cluster.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Cluster string `json:"cluster,omitempty"`
	// node is the name of the Node. It is empty if the problem affects the whole Cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Node string `json:"node,omitempty"`
	// pod is the Pod that the Node waits for, as namespace/name. It is empty if there is no such Pod.
	// +optional
	// +kubebuilder:validation:MaxLength=317
	Pod string `json:"pod,omitempty"`
	// reason identifies the kind of problem, such as Gated or DaemonSetNotFound.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Reason string `json:"reason,omitempty"`
	// since is the time from which a gated Node has waited. It is absent for other problems, in a dry run, and
	// while the Node is unreachable, for example because its host is off.
	// +optional
	Since metav1.Time `json:"since,omitzero"`
	// message describes the problem.
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	Message string `json:"message,omitempty"`
}

// NodeGate keeps Pods off the Nodes of the selected Clusters until the listed DaemonSets are ready on
// them. It taints a Node when the Node joins, when it reboots, and when a DaemonSet's Pod fails.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=nodegates,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io="
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io/move="
// +kubebuilder:printcolumn:name="Severity",type=string,JSONPath=".status.verdict.severity"
// +kubebuilder:printcolumn:name="Verdict",type=string,JSONPath=".status.verdict.reason"
// +kubebuilder:printcolumn:name="Clusters",type=integer,JSONPath=".status.clusters"
// +kubebuilder:printcolumn:name="Nodes",type=integer,JSONPath=".status.nodes"
// +kubebuilder:printcolumn:name="Gated",type=integer,JSONPath=".status.gatedNodes"
// +kubebuilder:printcolumn:name="Unprotected",type=integer,JSONPath=".status.unprotectedNodes"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="Taint",type=string,priority=1,JSONPath=".spec.taint.key"
// +kubebuilder:printcolumn:name="Ready",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].status"
// +kubebuilder:printcolumn:name="Reason",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].reason"
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].message"
type NodeGate struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the NodeGate.
	// +required
	Spec NodeGateSpec `json:"spec,omitzero"`
	// status is the observed state of the NodeGate.
	// +optional
	// +kubebuilder:default={"observedGeneration":-1}
	Status NodeGateStatus `json:"status,omitzero"`
}

// GetConditions returns the conditions of the NodeGate.
func (g *NodeGate) GetConditions() []metav1.Condition { return g.Status.Conditions }

// SetConditions sets the conditions of the NodeGate.
func (g *NodeGate) SetConditions(conditions []metav1.Condition) { g.Status.Conditions = conditions }

// NodeGateList is a list of NodeGates.
//
// +kubebuilder:object:root=true
type NodeGateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	// items is the list of NodeGates.
	Items []NodeGate `json:"items"`
}
