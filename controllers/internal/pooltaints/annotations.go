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

package pooltaints

import (
	"maps"
	"strings"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

const (
	// taintsAnnotation lists the taints that the cluster-autoscaler expects on a new Node of the pool.
	taintsAnnotation = "capacity.cluster-autoscaler.kubernetes.io/taints"
	// ownershipAnnotation holds the value that this controller last wrote to taintsAnnotation. Any other
	// value was set by the user. Unlike managedFields, an annotation survives backup and restore.
	ownershipAnnotation = "5spot.finos.org/autoscaler-taints"
)

// desiredAnnotations returns a copy of a pool's annotations in which taintsAnnotation lists the declared
// taints. A value that the user set is kept, even if it is empty.
func desiredAnnotations(current map[string]string, declared []v1alpha1.NodeTaint) map[string]string {
	desired := map[string]string{}
	maps.Copy(desired, current)
	value, present := current[taintsAnnotation]
	lastWritten, owned := current[ownershipAnnotation]
	switch {
	case present && (!owned || value != lastWritten):
		delete(desired, ownershipAnnotation)
	case len(declared) == 0:
		delete(desired, taintsAnnotation)
		delete(desired, ownershipAnnotation)
	default:
		value = formatTaints(declared)
		desired[taintsAnnotation], desired[ownershipAnnotation] = value, value
	}
	return desired
}

// formatTaints formats taints as the cluster-autoscaler parses them, for example "a=1:NoSchedule,b:NoExecute".
func formatTaints(list []v1alpha1.NodeTaint) string {
	formatted := make([]string, len(list))
	for i, taint := range list {
		formatted[i] = taints.Format(taint)
	}
	return strings.Join(formatted, ",")
}
