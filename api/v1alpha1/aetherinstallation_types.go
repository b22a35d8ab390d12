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
)

// AetherInstallationSpec is the desired state of Aether in one Cluster.
type AetherInstallationSpec struct {
	// clusterName is the name of the Cluster, in the same namespace. It must equal metadata.name and is
	// immutable.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self == oldSelf`,message=`clusterName cannot be changed`
	ClusterName string `json:"clusterName,omitempty"`

	// addonName is the name of the AetherAddon, in the same namespace, that manages this
	// AetherInstallation. It changes when another AetherAddon adopts the Cluster.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	AddonName string `json:"addonName,omitempty"`

	// release identifies the provider release whose manifests are applied. After a provider upgrade, the
	// workload cluster is not changed until the AetherAddon's rollout updates this field.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Release string `json:"release,omitempty"`

	// AetherSpec is copied from the AetherAddon.
	AetherSpec `json:",inline"`
}

// AetherInstallationStatus is the observed state of Aether in one Cluster.
type AetherInstallationStatus struct {
	// conditions describe the current state. The types are Ready, Stalled, Applied, AgentsReady,
	// GuardReady, PodsBypassed and Paused.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// agents counts the Nodes that should run an agent and the Nodes that have a Ready agent.
	// +optional
	Agents AgentCount `json:"agents,omitzero"`

	// readyGeneration is the latest generation that was rolled out successfully: the agents and the guard
	// became Ready, and an agent set up the network of a test Pod. A guard that no Node accepts is not waited
	// for. After 10 minutes, the rollout counts as successful even if one Node, or up to 10% of the Nodes,
	// has no Ready agent. The AetherAddon's rollout moves on when this field equals metadata.generation, so
	// a Node that fails later does not block other Clusters.
	// +optional
	// +kubebuilder:validation:Minimum=1
	ReadyGeneration int64 `json:"readyGeneration,omitempty"`

	// observedGeneration is the generation that this status describes. It is -1 until the first reconcile.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// verdict is the most important fact about the AetherInstallation.
	// +optional
	Verdict Verdict `json:"verdict,omitzero"`
}

// AgentCount counts the Nodes of the agent DaemonSet.
type AgentCount struct {
	// desired is the number of Nodes that should run an agent.
	// +optional
	Desired *int32 `json:"desired,omitempty"`
	// ready is the number of Nodes that have a Ready agent.
	// +optional
	Ready *int32 `json:"ready,omitempty"`
}

// AetherInstallation represents Aether in one workload cluster and has the same name as the Cluster.
// It is created, updated and deleted by an AetherAddon.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=aetherinstallations,shortName=ai,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io="
// +kubebuilder:validation:XValidation:rule="self.metadata.name == self.spec.clusterName",fieldPath=`.spec.clusterName`,message="metadata.name must equal spec.clusterName"
// +kubebuilder:printcolumn:name="Addon",type=string,JSONPath=".spec.addonName"
// +kubebuilder:printcolumn:name="Severity",type=string,JSONPath=".status.verdict.severity"
// +kubebuilder:printcolumn:name="Verdict",type=string,JSONPath=".status.verdict.reason"
// +kubebuilder:printcolumn:name="Desired",type=integer,JSONPath=".status.agents.desired"
// +kubebuilder:printcolumn:name="Agents",type=integer,JSONPath=".status.agents.ready"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="Ready",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].status"
// +kubebuilder:printcolumn:name="State",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].reason"
// +kubebuilder:printcolumn:name="Why",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].message"
type AetherInstallation struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of Aether in the Cluster.
	// +required
	Spec AetherInstallationSpec `json:"spec,omitzero"`
	// status is the observed state of Aether in the Cluster.
	// +optional
	// +kubebuilder:default={"observedGeneration":-1}
	Status AetherInstallationStatus `json:"status,omitzero"`
}

// GetConditions returns the conditions of the AetherInstallation.
func (i *AetherInstallation) GetConditions() []metav1.Condition { return i.Status.Conditions }

// SetConditions sets the conditions of the AetherInstallation.
func (i *AetherInstallation) SetConditions(conditions []metav1.Condition) {
	i.Status.Conditions = conditions
}

// AetherInstallationList is a list of AetherInstallations.
//
// +kubebuilder:object:root=true
type AetherInstallationList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	// items are the AetherInstallations.
	Items []AetherInstallation `json:"items"`
}
