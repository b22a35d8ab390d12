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

package forecast

import (
	"encoding/json"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints/registration"
)

// CopiedPromise is the sentence for a spec of which [IsCopied] is true.
const CopiedPromise = "The pool's taint " + v1alpha1.PendingTaint + " keeps Pods off the Node only until it has all declared taints."

// CopiesHold reports whether the taints that Cluster API copies from the Machine hold the Node without holdUntilTainted.
func CopiesHold(spec v1alpha1.ScheduledMachineSpec, taints []clusterv1.MachineTaint) bool {
	return registration.IsInMachineTaints(taints) && usesKubeadm(spec)
}

func usesKubeadm(spec v1alpha1.ScheduledMachineSpec) bool {
	return bootstrapObject(spec).GetKind() == "KubeadmConfig"
}

// DescribeHold returns the sentence for a spec that sets holdUntilTainted. It does not know the content of a template.
func DescribeHold(spec v1alpha1.ScheduledMachineSpec) string {
	const (
		promise   = v1alpha1.PendingTaint + ":NoSchedule keeps Pods off the Node until it has all declared taints (holdUntilTainted)"
		condition = ", but only if the bootstrap configuration registers the Node with it. "
	)

	config := bootstrapObject(spec)
	if !registration.Supports(config.GroupVersionKind().GroupKind()) {
		return promise + condition + "Only a " + registration.SupportedKinds() + " gets it automatically."
	}

	isHeld, err := registration.AddPendingTaint(config)
	switch {
	case err != nil:
		return promise + condition + "Correct spec.bootstrapSpec: " + err.Error() + "."
	case !isHeld:
		return promise + condition + "Add it to spec.bootstrapSpec yourself, because " + registration.Obstacle + "."
	case spec.BootstrapSpec == nil && config.GetKind() != "KubeadmConfig": // A KubeadmConfig always gets the taint.
		return promise + ", unless " + registration.Obstacle + "."
	default:
		return promise + "."
	}
}

// bootstrapObject returns as much of the next bootstrap object as the spec shows.
func bootstrapObject(spec v1alpha1.ScheduledMachineSpec) *unstructured.Unstructured {
	config := &unstructured.Unstructured{}
	switch {
	case spec.BootstrapSpec != nil:
		var content any
		_ = json.Unmarshal(spec.BootstrapSpec.Spec.Raw, &content) // The content is optional.
		config.Object = map[string]any{"apiVersion": spec.BootstrapSpec.APIVersion, "kind": spec.BootstrapSpec.Kind, "spec": content}
	case spec.BootstrapRef != nil:
		kind := strings.TrimSuffix(spec.BootstrapRef.Kind, clusterv1.TemplateSuffix)
		config.SetGroupVersionKind(schema.GroupVersionKind{Group: spec.BootstrapRef.APIGroup, Kind: kind})
	}
	return config
}
