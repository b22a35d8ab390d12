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

package aether

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/annotations"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether/names"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

// WithCleanupDirs returns the rendered agent DaemonSet, changed so that its installer also removes
// Aether from previously used CNI directories. It does not modify ds. The extra volume is added after
// the user's patches, because those may refer to volumes by index.
func WithCleanupDirs(ds *unstructured.Unstructured, previous []names.Folders) *unstructured.Unstructured {
	if len(previous) == 0 {
		return ds
	}

	list := codec.Encode(previous)
	ds = ds.DeepCopy()
	found, _, _ := unstructured.NestedFieldNoCopy(ds.Object, "spec", "template", "spec")
	pod, ok := found.(jsonObject)
	if !ok {
		return ds // A patch broke the Pod template. The API server will reject the object.
	}

	appendToList(pod, "volumes", jsonObject{"name": rootVolume, "hostPath": jsonObject{"path": "/"}})
	containers, _ := pod["initContainers"].([]any)
	for _, c := range containers {
		if container, ok := c.(jsonObject); ok && container["name"] == installerName {
			appendToList(container, "volumeMounts", jsonObject{"name": rootVolume, "mountPath": names.NodeRoot})
			appendToList(container, "env", jsonObject{"name": names.PreviousDirsVariable, "value": list})
		}
	}

	hash := sha256.Sum256([]byte(ds.GetAnnotations()[v1alpha1.SourceHashAnnotation] + list))
	annotations.AddAnnotations(ds, map[string]string{v1alpha1.SourceHashAnnotation: hex.EncodeToString(hash[:8])})
	return ds
}

func appendToList(to jsonObject, list string, element jsonObject) {
	elements, _ := to[list].([]any)
	to[list] = append(elements, element)
}

// CleanupDirs returns the previously used CNI directories that the agent DaemonSet is set up to clean.
func CleanupDirs(ds *appsv1.DaemonSet) []names.Folders {
	var previous []names.Folders
	for _, c := range ds.Spec.Template.Spec.InitContainers {
		for _, variable := range c.Env {
			if variable.Name == names.PreviousDirsVariable {
				_ = json.Unmarshal([]byte(variable.Value), &previous) // Ignore invalid JSON: reapplying the DaemonSet replaces it.
			}
		}
	}
	return previous
}
