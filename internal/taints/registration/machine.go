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

package registration

import (
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// IsInMachineTaints reports whether the spec.taints of a Machine have the pending taint. A Node of kubeadm registers with
// Cluster API's own startup taint, which Cluster API replaces with these taints in one write. That Node is therefore
// held, although its bootstrap object lacks the pending taint.
func IsInMachineTaints(taints []clusterv1.MachineTaint) bool {
	return slices.ContainsFunc(taints, func(t clusterv1.MachineTaint) bool { return t.Key == v1alpha1.PendingTaint })
}
