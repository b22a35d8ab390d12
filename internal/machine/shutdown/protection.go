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

package shutdown

import corev1 "k8s.io/api/core/v1"

// scaleDownDisabledAnnotation keeps the cluster-autoscaler from removing a Node.
const scaleDownDisabledAnnotation = "cluster-autoscaler.kubernetes.io/scale-down-disabled"

// IsProtected reports whether a user has asked for a Node to be removed last. The Node may be nil.
func IsProtected(node *corev1.Node) bool {
	return node != nil && node.Annotations[scaleDownDisabledAnnotation] == "true"
}
