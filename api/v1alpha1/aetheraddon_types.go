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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// AetherSpec configures Aether in a workload cluster.
type AetherSpec struct {
	// images overrides the container images of Aether, for example to use a private registry
	// or a custom build. Defaults to the images released with this provider.
	// +optional
	Images AetherImages `json:"images,omitzero"`

	// agent configures the aether-agent DaemonSet.
	// +optional
	Agent AetherAgent `json:"agent,omitzero"`

	// guard configures the aether-guard Deployment.
	// +optional
	Guard AetherGuard `json:"guard,omitzero"`

	// patches is a list of kustomize patches for settings that have no dedicated field. They are
	// applied to Aether's manifests in order, after all other fields.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	Patches []Patch `json:"patches,omitempty"`

	// deletionPolicy specifies what happens to Aether when a Cluster is no longer selected or this
	// object is deleted. Delete uninstalls Aether from the workload cluster and all its nodes.
	// Orphan leaves Aether running, unmanaged. Defaults to Delete.
	// +optional
	// +kubebuilder:default=Delete
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
}

// AetherImages holds container image references. Each reference includes a tag or a digest.
type AetherImages struct {
	// agent is the image of the aether-agent DaemonSet, such as registry.example.com/aether-agent:v0.1.0.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Agent string `json:"agent,omitempty"`
	// guard is the image of the aether-guard Deployment, such as registry.example.com/aether-guard:v0.1.0.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Guard string `json:"guard,omitempty"`
}

// AetherAgent configures the Aether agent, which runs on each node.
type AetherAgent struct {
	// tolerations restricts which tainted Nodes run an agent. By default, agents tolerate every taint.
	// If this field is set, agents have only these tolerations, the ones that Kubernetes adds to every
	// DaemonSet Pod, and one for Aether's startup taint. A change that would remove the agent from a
	// Node is not applied, because no new Pod could start on that Node. To make such a change,
	// uninstall Aether from the Cluster first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=50
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`

	// cniConfDir is the absolute path of the directory from which the container runtime loads its CNI
	// configuration. Defaults to /etc/cni/net.d. k3s and MicroK8s use a different directory.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(/[A-Za-z0-9._-]+)+$') && !self.matches(r'/[.][.]?(/|$)')`,message=`must be an absolute path, such as /etc/cni/net.d`
	CNIConfDir string `json:"cniConfDir,omitempty"`

	// cniBinDir is the absolute path of the directory in which the container runtime looks for CNI
	// plugin binaries. Defaults to /opt/cni/bin. GKE, k3s and MicroK8s use a different directory.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(/[A-Za-z0-9._-]+)+$') && !self.matches(r'/[.][.]?(/|$)')`,message=`must be an absolute path, such as /opt/cni/bin`
	CNIBinDir string `json:"cniBinDir,omitempty"`

	// conflistReassert makes the agent restore the aether-cni entry in the CNI configuration when another
	// program removes it. Defaults to true. If it is false, the agent does not restore the entry, and does not
	// check the CNI configuration before it becomes Ready and removes the startup taint.
	// +optional
	ConflistReassert *bool `json:"conflistReassert,omitempty"`

	// healthPort is the host port on which the agent serves the kubelet's liveness and readiness probes.
	// It is bound to the loopback interface only. Defaults to 9441. Change it if another process on the
	// nodes uses that port.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	HealthPort int32 `json:"healthPort,omitempty"`

	// metricsPort is the host port on which the agent serves metrics. Defaults to 9442. If the port is
	// already in use, the agent runs without serving metrics.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	MetricsPort int32 `json:"metricsPort,omitempty"`

	// resources replaces the default resource requests and limits of the agent container.
	// +optional
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`
}

// AetherGuard configures the Aether guard, which adds the startup taint to Nodes that have no Ready agent.
type AetherGuard struct {
	// replicas is the number of guard Pods. They elect one leader. Defaults to 2.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=5
	Replicas *int32 `json:"replicas,omitempty"`

	// maxClosed limits how many Nodes the guard taints when agents fail. The other Nodes keep accepting
	// Pods, which cannot start or run without Aether. The value is a number of Nodes or a percentage,
	// which is rounded up. Defaults to 100%. New and rebooted Nodes are tainted regardless of the limit,
	// but count toward it.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`type(self) == int ? self >= 0 && self <= 100000 : self.matches(r'^(100|[1-9]?[0-9])%$')`,message=`must be a number of nodes, such as 2, or a percentage, such as 20%`
	MaxClosed *intstr.IntOrString `json:"maxClosed,omitempty"`

	// Tolerations is a pointer so that AetherGuard stays comparable, which is part of its Go API.

	// tolerations are added to the guard Pods. By default, the guard tolerates only Aether's startup
	// taint and the control plane taint. Set this field if every Node of a cluster has some other
	// taint; otherwise the guard Pods stay Pending.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=50
	Tolerations *[]corev1.Toleration `json:"tolerations,omitempty"`

	// resources replaces the default resource requests and limits of the guard container.
	// +optional
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`
}

// Patch modifies Aether's manifests before they are applied. It works like an entry of the
// patches field in a kustomization.yaml file.
type Patch struct {
	// patch is a strategic merge patch, or a JSON patch (RFC 6902) in YAML or JSON.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16384
	Patch string `json:"patch,omitempty"`

	// target selects the objects to patch. It can be omitted for a strategic merge patch that
	// includes the kind and name of its object.
	// +optional
	Target *PatchTarget `json:"target,omitempty"`
}

// PatchTarget selects the objects that a patch applies to. An omitted field matches all objects.
// The name and namespace are regular expressions that must match the entire value.
// +kubebuilder:validation:MinProperties=1
type PatchTarget struct {
	// group is the API group of the objects to patch, such as apps.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Group string `json:"group,omitempty"`
	// version is the API version of the objects to patch, such as v1.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Version string `json:"version,omitempty"`
	// kind is the kind of the objects to patch, such as DaemonSet.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`
	// name is a regular expression for the names of the objects to patch.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// namespace is a regular expression for the namespaces of the objects to patch.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Namespace string `json:"namespace,omitempty"`
	// labelSelector selects objects by label, such as app.kubernetes.io/name=aether-agent.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	LabelSelector string `json:"labelSelector,omitempty"`
	// annotationSelector selects objects by annotation. It uses the syntax of a label selector.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	AnnotationSelector string `json:"annotationSelector,omitempty"`
}

// DeletionPolicy specifies what happens to Aether in a Cluster that is no longer selected.
// +kubebuilder:validation:Enum=Delete;Orphan
type DeletionPolicy string

// Valid values of DeletionPolicy.
const (
	// DeletionPolicyDelete uninstalls Aether from the workload cluster and all its nodes.
	DeletionPolicyDelete DeletionPolicy = "Delete"
	// DeletionPolicyOrphan leaves Aether running in the workload cluster and stops managing it.
	DeletionPolicyOrphan DeletionPolicy = "Orphan"
)

// AetherAddonSpec specifies which Clusters run Aether and how it is configured.
type AetherAddonSpec struct {
	// clusterSelector selects Clusters in the same namespace by their labels. An empty
	// selector, {}, selects all of them.
	// +required
	// +kubebuilder:validation:XValidation:rule=`!has(self.matchExpressions) || self.matchExpressions.all(e, e.operator in ['In', 'NotIn'] ? has(e.values) && size(e.values) > 0 : e.operator in ['Exists', 'DoesNotExist'] && (!has(e.values) || size(e.values) == 0))`,fieldPath=`.matchExpressions`,message=`operator must be In or NotIn with values, or Exists or DoesNotExist without values`
	ClusterSelector metav1.LabelSelector `json:"clusterSelector"`

	// AetherSpec is copied to the AetherInstallation of each selected Cluster.
	AetherSpec `json:",inline"`

	// rollout controls how changes are rolled out across the selected Clusters.
	// +optional
	Rollout Rollout `json:"rollout,omitzero"`
}

// Rollout controls how changes are rolled out across Clusters.
type Rollout struct {
	// maxClusters is the maximum number of Clusters in which Aether is being installed, updated or uninstalled
	// at the same time. Defaults to 1. The limit also applies when the AetherAddon is deleted. A Cluster in
	// which a change fails keeps counting toward the limit, so a bad change affects at most this many
	// Clusters. An unreachable Cluster does not count, and is updated when it is reachable again. A Cluster
	// also stops counting if, after 10 minutes, only one Node or up to 10% of its Nodes are not updated.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000
	MaxClusters int32 `json:"maxClusters,omitempty"`
}

// AetherAddonStatus reports the progress of the rollout and the health of Aether across Clusters.
type AetherAddonStatus struct {
	// conditions describe the current state of the AetherAddon. The types are Ready, Stalled,
	// ClustersSelected, RolledOut, ClustersReady and Paused. Ready is True when the spec is rolled
	// out to every selected Cluster that can currently be updated.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// clusters is the number of selected Clusters. While the AetherAddon is being deleted, it is
	// the number of Clusters that the AetherAddon still manages.
	// +optional
	Clusters *int32 `json:"clusters,omitempty"`
	// readyClusters is the number of selected Clusters in which Aether is Ready.
	// +optional
	ReadyClusters *int32 `json:"readyClusters,omitempty"`
	// updatedClusters is the number of selected Clusters whose AetherInstallation has the current spec.
	// +optional
	UpdatedClusters *int32 `json:"updatedClusters,omitempty"`

	// observedGeneration is the metadata.generation that this status describes. It is -1 until
	// the controller first reconciles the AetherAddon.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// verdict is the most important fact about the AetherAddon.
	// +optional
	Verdict Verdict `json:"verdict,omitzero"`
}

// AetherAddon installs Aether in every Cluster that it selects and keeps it up to date.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=aetheraddons,shortName=aa,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io="
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io/move="
// +kubebuilder:printcolumn:name="Severity",type=string,JSONPath=".status.verdict.severity"
// +kubebuilder:printcolumn:name="Verdict",type=string,JSONPath=".status.verdict.reason"
// +kubebuilder:printcolumn:name="Clusters",type=integer,JSONPath=".status.clusters"
// +kubebuilder:printcolumn:name="Updated",type=integer,JSONPath=".status.updatedClusters"
// +kubebuilder:printcolumn:name="Running",type=integer,JSONPath=".status.readyClusters"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="Ready",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].status"
// +kubebuilder:printcolumn:name="Why",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].message"
type AetherAddon struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec has no omitzero tag, because its zero value is valid: it selects all Clusters.

	// spec is the desired state of the AetherAddon.
	// +required
	Spec AetherAddonSpec `json:"spec"`
	// status is the observed state of the AetherAddon.
	// +optional
	// +kubebuilder:default={"observedGeneration":-1}
	Status AetherAddonStatus `json:"status,omitzero"`
}

// GetConditions returns the conditions of the AetherAddon.
func (a *AetherAddon) GetConditions() []metav1.Condition { return a.Status.Conditions }

// SetConditions sets the conditions of the AetherAddon.
func (a *AetherAddon) SetConditions(conditions []metav1.Condition) { a.Status.Conditions = conditions }

// AetherAddonList is a list of AetherAddons.
//
// +kubebuilder:object:root=true
type AetherAddonList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	// items is the list of AetherAddons.
	Items []AetherAddon `json:"items"`
}
