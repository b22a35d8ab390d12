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

package v1beta2

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// WaitingForControlPlaneEndpointReason means that neither the HostCluster nor its Cluster specifies the API server's endpoint.
const WaitingForControlPlaneEndpointReason = "WaitingForControlPlaneEndpoint"

// HostClusterSpec specifies the endpoint of the cluster's API server.
type HostClusterSpec struct {
	// controlPlaneEndpoint is the address of the API server. Set it here or in the Cluster.
	// +optional
	ControlPlaneEndpoint clusterv1.APIEndpoint `json:"controlPlaneEndpoint,omitempty,omitzero"`
}

// HostClusterStatus is the observed state of a HostCluster.
type HostClusterStatus struct {
	// conditions are Ready and Paused.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// initialization reports the progress of the initial provisioning.
	// +optional
	Initialization HostClusterInitializationStatus `json:"initialization,omitempty,omitzero"`
}

// HostClusterInitializationStatus reports the progress of the initial provisioning.
// +kubebuilder:validation:MinProperties=1
type HostClusterInitializationStatus struct {
	// provisioned is true once the endpoint is known.
	// +optional
	Provisioned *bool `json:"provisioned,omitempty"`
}

// HostCluster is the infrastructure of a cluster whose API server is already running.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:storageversion
// +kubebuilder:resource:path=hostclusters,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels={"cluster.x-k8s.io/v1beta2=v1beta2","cluster.x-k8s.io/provider=infrastructure-host","clusterctl.cluster.x-k8s.io="}
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.metadata.labels['cluster\.x-k8s\.io/cluster-name']`
// +kubebuilder:printcolumn:name="Endpoint",type=string,JSONPath=`.spec.controlPlaneEndpoint.host`
// +kubebuilder:printcolumn:name="Provisioned",type=boolean,JSONPath=`.status.initialization.provisioned`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type HostCluster struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// +optional
	Spec HostClusterSpec `json:"spec,omitempty,omitzero"`
	// +optional
	Status HostClusterStatus `json:"status,omitempty,omitzero"`
}

// GetConditions returns the conditions.
func (c *HostCluster) GetConditions() []metav1.Condition { return c.Status.Conditions }

// SetConditions replaces the conditions.
func (c *HostCluster) SetConditions(conditions []metav1.Condition) { c.Status.Conditions = conditions }

// HostClusterList is a list of HostClusters.
//
// +kubebuilder:object:root=true
type HostClusterList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []HostCluster `json:"items"`
}

// HostClusterTemplateSpec is the desired state of a HostClusterTemplate.
type HostClusterTemplateSpec struct {
	// +required
	Template HostClusterTemplateResource `json:"template"`
}

// HostClusterTemplateResource describes the HostClusters that are created from a template.
type HostClusterTemplateResource struct {
	// +optional
	ObjectMeta clusterv1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// +optional
	Spec HostClusterSpec `json:"spec,omitempty,omitzero"`
}

// HostClusterTemplate is a template for the HostClusters of a ClusterClass.
//
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:resource:path=hostclustertemplates,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels={"cluster.x-k8s.io/v1beta2=v1beta2","cluster.x-k8s.io/provider=infrastructure-host","clusterctl.cluster.x-k8s.io="}
type HostClusterTemplate struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// +optional
	Spec HostClusterTemplateSpec `json:"spec,omitempty,omitzero"`
}

// HostClusterTemplateList is a list of HostClusterTemplates.
//
// +kubebuilder:object:root=true
type HostClusterTemplateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []HostClusterTemplate `json:"items"`
}

func init() {
	schemeBuilder.Register(&HostCluster{}, &HostClusterList{}, &HostClusterTemplate{}, &HostClusterTemplateList{})
}
