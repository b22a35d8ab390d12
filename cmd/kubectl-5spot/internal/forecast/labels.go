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
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	capilabels "sigs.k8s.io/cluster-api/util/labels"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// noteUncopiedLabels names the labels that Cluster API does not copy to the Node by default. Such labels are valid,
// for example for a MachineHealthCheck, but a Pod cannot select them.
func (p *Preview) noteUncopiedLabels(template *v1alpha1.MachineTemplate) {
	if template == nil {
		return
	}

	copied := sets.KeySet(capilabels.GetManagedLabels(template.Labels))
	uncopied := sets.List(sets.KeySet(template.Labels).Difference(copied))
	if len(uncopied) == 0 {
		return
	}

	p.Notes = append(p.Notes, fmt.Sprintf("By default, Cluster API does not copy these labels of spec.machineTemplate to the Node: %s. "+
		"If Pods must select them, use the prefix %s/, or add them to Cluster API's flag --additional-sync-machine-labels.",
		strings.Join(uncopied, ", "), clusterv1.ManagedNodeLabelDomain))
}
