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

package providers

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// This file and quirks_hosts.go contain all behavior that is specific to a bootstrap or infrastructure provider, except
// for the pending taint, which the package registration adds.

// ClaimKind returns Metal3DataClaim for a Metal3Machine, and false for other infrastructure kinds. The claim
// has the same name as the Metal3Machine, so the next Machine would reuse it if it were not deleted first.
func ClaimKind(infrastructure schema.GroupKind) (schema.GroupKind, bool) {
	if infrastructure.Kind != "Metal3Machine" {
		return schema.GroupKind{}, false
	}
	return schema.GroupKind{Group: infrastructure.Group, Kind: "Metal3DataClaim"}, true
}

// findsHostByName reports whether a provider looks its virtual machine up by the name of the infrastructure object.
// It then adopts, and later deletes, any virtual machine of that name in the same cloud account.
func findsHostByName(infrastructure schema.GroupKind) bool {
	kinds := []string{"GCPMachine", "HCloudMachine", "OpenStackMachine", "VSphereMachine"}
	return infrastructure.Group == "infrastructure.cluster.x-k8s.io" && slices.Contains(kinds, infrastructure.Kind)
}

// TemplateWarning describes a provider-specific setting that makes a template unsuitable for a
// ScheduledMachine. It returns an empty string if there is none.
func TemplateWarning(template *unstructured.Unstructured) string {
	reuse, _, _ := unstructured.NestedBool(template.Object, "spec", "nodeReuse")
	if reuse && template.GetKind() == "Metal3MachineTemplate" {
		return "has nodeReuse enabled, which requires a MachineDeployment. With Metal3 provider 1.12 or earlier, deleting the Machine would never finish; use a template without nodeReuse"
	}
	return ""
}

// BootstrapSecretName returns the name of the Secret in which the bootstrap provider stores the bootstrap
// data. Common providers use the name of the bootstrap object, except for Talos, which adds a suffix.
func BootstrapSecretName(sm metav1.Object, bootstrap schema.GroupKind) string {
	if bootstrap.Kind == "TalosConfig" {
		return sm.GetName() + "-bootstrap-data"
	}
	return sm.GetName()
}

// UserDataSecretName returns the name of the Secret into which the KubeVirt provider copies the bootstrap
// data. It returns an empty string for other providers, and if the virtual machine runs in another cluster
// or namespace.
func UserDataSecretName(sm metav1.Object, bootstrap schema.GroupKind, infrastructure *unstructured.Unstructured) string {
	_, externalCluster, _ := unstructured.NestedFieldNoCopy(infrastructure.Object, "spec", "infraClusterSecretRef")
	namespace, _, _ := unstructured.NestedString(infrastructure.Object, "spec", "virtualMachineTemplate", "metadata", "namespace")
	isInOtherNamespace := namespace != "" && namespace != sm.GetNamespace()
	runsElsewhere := externalCluster || isInOtherNamespace
	if infrastructure.GetKind() != "KubevirtMachine" || runsElsewhere {
		return ""
	}
	return BootstrapSecretName(sm, bootstrap) + "-userdata"
}

// HasBootstrapData reports whether a Secret contains bootstrap data, either under the key from the Cluster
// API contract or under the key that the KubeVirt provider uses for its copy.
func HasBootstrapData(secret *corev1.Secret) bool {
	_, hasValue := secret.Data["value"]
	_, hasUserData := secret.Data["userdata"]
	return hasValue || hasUserData
}

var kubeadmConfig = schema.GroupKind{Group: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfig"}

// RequiresMachineVersion reports whether no release of a bootstrap provider generates data for a Machine without a
// version. The Cluster API contract gives providers no way to declare this.
func RequiresMachineVersion(bootstrap schema.GroupKind) bool { return bootstrap == kubeadmConfig }

// DefaultsToControlPlaneVersion reports whether a Machine without spec.version gets the control plane's version. It
// does unless the embedded bootstrap spec has a version of its own, as k0s and k3s allow.
func DefaultsToControlPlaneVersion(bootstrap Source) bool {
	if bootstrap.Embedded == nil || RequiresMachineVersion(bootstrap.Kind) {
		return true
	}
	var own struct{ Version string }
	err := json.Unmarshal(bootstrap.Embedded.Spec.Raw, &own)
	return err != nil || own.Version == ""
}

// withoutPatch matches a version such as 1.31, which EKS reports and a Machine rejects.
var withoutPatch = regexp.MustCompile(`^v?(\d+\.\d+)$`)

// WorkerVersion converts the version of a control plane to the form that its workers need. A hosted k0s control
// plane can have an image tag as its version, in which a hyphen replaces the plus sign of the k0s release.
func WorkerVersion(controlPlane string) string {
	return strings.Replace(withoutPatch.ReplaceAllString(controlPlane, "v${1}.0"), "-k0s.", "+k0s.", 1)
}

// hashRecordsHold reports whether holdUntilTainted is part of the source hash of a kind. Do not add a kind: after an
// upgrade or a rollback, a different hash would replace starting Machines, and mark running ones as outdated.
func hashRecordsHold(bootstrap schema.GroupKind) bool { return bootstrap == kubeadmConfig }
