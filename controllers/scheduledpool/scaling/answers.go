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

package scaling

import (
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
)

// machineMemory is how long the scaler remembers that it has seen a Machine without a finished drain. Each reconcile renews that.
const machineMemory = 24 * time.Hour

// findInheritedAnswers returns the Machines whose drain had already ended when this process first saw it. Nobody has watched
// their Nodes in between, which may have received Pods.
func (r *Reconciler) findInheritedAnswers(machines []clusterv1.Machine) sets.Set[string] {
	inherited := sets.New[string]()
	for i := range machines {
		state, key := scaledown.ShutdownOf(&machines[i]), client.ObjectKeyFromObject(&machines[i])
		_, wasSeen := r.seenMachines.Get(key)
		if state.Attempt.IsOver && !wasSeen {
			inherited.Insert(key.Name)
		} else {
			r.seenMachines.Set(key, struct{}{}, machineMemory)
		}
	}
	return inherited
}
