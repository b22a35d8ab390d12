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

// MachineFinalizer keeps a HostMachine until its machine has stopped.
const MachineFinalizer = "infrastructure.cluster.x-k8s.io/hostmachine"

// Reasons of a HostMachine's Ready condition.
const (
	// WaitingForClusterInfrastructureReason means that the Cluster's infrastructure is not provisioned yet.
	WaitingForClusterInfrastructureReason = "WaitingForClusterInfrastructure"
	// WaitingForBootstrapDataReason means that the Machine has no bootstrap data yet.
	WaitingForBootstrapDataReason = "WaitingForBootstrapData"
	// ProvisionedReason means that the machine is running.
	ProvisionedReason = "Provisioned"
	// ProvisioningFailedReason means that the backend could not create the machine.
	ProvisioningFailedReason = "ProvisioningFailed"
	// BootstrapFailedReason means that the machine is running but did not join the cluster. The message has the end of its output.
	BootstrapFailedReason = "BootstrapFailed"
)

// InstanceReadyCondition is False while a simulated start or deletion error applies, and has that error as its message.
// As in the AWS provider, the Ready condition is then False but omits the error.
const InstanceReadyCondition = "InstanceReady"

// Reasons of a HostMachine's InstanceReady condition.
const (
	// InstanceProvisionFailedReason reports spec.simulated.startError.
	InstanceProvisionFailedReason = "InstanceProvisionFailed"
	// DeletingFailedReason reports spec.simulated.deletionError.
	DeletingFailedReason = "DeletingFailed"
)

// Survival specifies how a host registers again after its Machine was deleted.
// +kubebuilder:validation:Enum=WithProviderID;WithoutProviderID
type Survival string

const (
	// SurvivesWithProviderID registers the Node with its provider ID, like a kubelet that is configured with one.
	SurvivesWithProviderID Survival = "WithProviderID"
	// SurvivesWithoutProviderID registers the Node without a provider ID, like a kubelet that relies on a controller to
	// set it.
	SurvivesWithoutProviderID Survival = "WithoutProviderID"
)

// BackendType selects the backend that runs a HostMachine.
// +kubebuilder:validation:Enum=simulated;kubelet
type BackendType string

const (
	// SimulatedBackend maintains a Node object without a real machine.
	SimulatedBackend BackendType = "simulated"
	// KubeletBackend runs a real kubelet and containerd on the provider's host.
	KubeletBackend BackendType = "kubelet"
)

// HostMachineSpec is the desired state of a HostMachine.
//
// +kubebuilder:validation:XValidation:rule="!has(self.simulated) || !has(self.backend) || self.backend == 'simulated'",message="simulated: only for backend simulated",fieldPath=".simulated"
type HostMachineSpec struct {
	// providerID is host://NAMESPACE/NAME of the HostMachine. It is set when the machine is created, and equals the Node's provider ID.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	ProviderID string `json:"providerID,omitempty"`

	// backend selects the backend that runs the machine. It defaults to the provider's only backend, or to simulated if there are several.
	// +optional
	Backend BackendType `json:"backend,omitempty"`

	// reboots counts the requested reboots. Raise it to reboot a running machine of the kubelet backend.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Reboots int32 `json:"reboots,omitempty"`

	// simulated holds the settings for the simulated backend.
	// +optional
	Simulated SimulatedMachine `json:"simulated,omitempty,omitzero"`
}

// SimulatedMachine holds the settings for the simulated backend.
// +kubebuilder:validation:MinProperties=1
type SimulatedMachine struct {
	// nodeName is the name of the Node. It defaults to the HostMachine's name.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	NodeName string `json:"nodeName,omitempty"`

	// joinAfter is the time from provisioning until the Node is registered, such as 500ms. It defaults to 0.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Pattern=`^0$|^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$`
	JoinAfter *metav1.Duration `json:"joinAfter,omitempty"`

	// readyAfter is the time from the Node's registration until it is Ready. It defaults to 0.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Pattern=`^0$|^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$`
	ReadyAfter *metav1.Duration `json:"readyAfter,omitempty"`

	// heartbeatInterval is the time between two heartbeats of the Node. It defaults to 10s.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Pattern=`^0$|^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$`
	HeartbeatInterval *metav1.Duration `json:"heartbeatInterval,omitempty"`

	// startError keeps the host from being created while it is set. Only the condition InstanceReady reports it.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	StartError string `json:"startError,omitempty"`

	// deletionError keeps the host and the finalizer while it is set. Only the condition InstanceReady reports it.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	DeletionError string `json:"deletionError,omitempty"`

	// survives keeps the host running after the HostMachine is deleted. The host registers its Node again, until
	// another HostMachine of the same name takes it over.
	// +optional
	Survives Survival `json:"survives,omitempty"`

	// registersWhileStopping makes a host that is deleted before it has joined register its Node without a provider ID
	// at the last moment. Cluster API cannot delete that Node.
	// +optional
	RegistersWhileStopping bool `json:"registersWhileStopping,omitempty"`
}

// HostMachineStatus is the observed state of a HostMachine.
type HostMachineStatus struct {
	// conditions are Ready, Paused and, during a fault, InstanceReady.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// initialization reports the progress of the initial provisioning.
	// +optional
	Initialization HostMachineInitializationStatus `json:"initialization,omitempty,omitzero"`

	// addresses are the network addresses of the machine.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Addresses []clusterv1.MachineAddress `json:"addresses,omitempty"`

	// startTime is when the machine was created. joinAfter counts from this time.
	// +optional
	StartTime metav1.MicroTime `json:"startTime,omitempty,omitzero"`
}

// HostMachineInitializationStatus reports the progress of the initial provisioning.
// +kubebuilder:validation:MinProperties=1
type HostMachineInitializationStatus struct {
	// provisioned is true once the machine has been created. Its Node joins later.
	// +optional
	Provisioned *bool `json:"provisioned,omitempty"`
}

// HostMachine is the infrastructure of a Machine.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:storageversion
// +kubebuilder:resource:path=hostmachines,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels={"cluster.x-k8s.io/v1beta2=v1beta2","cluster.x-k8s.io/provider=infrastructure-host","clusterctl.cluster.x-k8s.io="}
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.metadata.labels['cluster\.x-k8s\.io/cluster-name']`
// +kubebuilder:printcolumn:name="ProviderID",type=string,JSONPath=`.spec.providerID`
// +kubebuilder:printcolumn:name="Provisioned",type=boolean,JSONPath=`.status.initialization.provisioned`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type HostMachine struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// +optional
	Spec HostMachineSpec `json:"spec,omitempty,omitzero"`
	// +optional
	Status HostMachineStatus `json:"status,omitempty,omitzero"`
}

// GetConditions returns the conditions.
func (m *HostMachine) GetConditions() []metav1.Condition { return m.Status.Conditions }

// SetConditions replaces the conditions.
func (m *HostMachine) SetConditions(conditions []metav1.Condition) { m.Status.Conditions = conditions }

// HostMachineList is a list of HostMachines.
//
// +kubebuilder:object:root=true
type HostMachineList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []HostMachine `json:"items"`
}

// HostMachineTemplateSpec is the desired state of a HostMachineTemplate.
type HostMachineTemplateSpec struct {
	// +required
	Template HostMachineTemplateResource `json:"template"`
}

// HostMachineTemplateResource describes the HostMachines that are created from a template.
type HostMachineTemplateResource struct {
	// +optional
	ObjectMeta clusterv1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// +optional
	Spec HostMachineSpec `json:"spec,omitempty,omitzero"`
}

// HostMachineTemplate is a template for the HostMachines of a set of Machines.
//
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:resource:path=hostmachinetemplates,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels={"cluster.x-k8s.io/v1beta2=v1beta2","cluster.x-k8s.io/provider=infrastructure-host","clusterctl.cluster.x-k8s.io="}
type HostMachineTemplate struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// +optional
	Spec HostMachineTemplateSpec `json:"spec,omitempty,omitzero"`
}

// HostMachineTemplateList is a list of HostMachineTemplates.
//
// +kubebuilder:object:root=true
type HostMachineTemplateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []HostMachineTemplate `json:"items"`
}

func init() {
	schemeBuilder.Register(&HostMachine{}, &HostMachineList{}, &HostMachineTemplate{}, &HostMachineTemplateList{})
}
