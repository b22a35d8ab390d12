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

package scheduledmachine

import (
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// taintEditDelay is how long the reconcile after an edit of only spec.nodeTaints waits for the nodetaints
// controller. That controller updates the Node and then the status, which triggers the reconcile sooner. Without
// the delay, both controllers write the status at once, and one of them has to retry.
const taintEditDelay = 200 * time.Millisecond

// onlyTaintsChanged reports whether spec.nodeTaints is the only part of a ScheduledMachine's spec that changed.
func onlyTaintsChanged(before, after client.Object) bool {
	oldSpec, newSpec := before.(*v1alpha1.ScheduledMachine).Spec, after.(*v1alpha1.ScheduledMachine).Spec
	if equality.Semantic.DeepEqual(oldSpec.NodeTaints, newSpec.NodeTaints) {
		return false
	}
	oldSpec.NodeTaints = newSpec.NodeTaints
	return equality.Semantic.DeepEqual(oldSpec, newSpec)
}
