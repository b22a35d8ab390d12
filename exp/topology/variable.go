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

package topology

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// declaredTaints are those of a pool, whether the variable is set at all, and what is wrong
// with its value.
func declaredTaints(cluster *clusterv1.Cluster, pool variables.Pool) (list []v1alpha1.NodeTaint, declared bool, invalid field.ErrorList) {
	path := field.NewPath("variable " + variables.NodeTaints + " of " + pool.String())
	list, declared, err := variables.NodeTaintsOf(cluster, pool)
	if err != nil {
		return nil, true, field.ErrorList{field.Invalid(path, field.OmitValueType{}, "write a list of taints, each with key, effect and maybe a value: "+err.Error())}
	}
	return list, declared, taints.Validate(list, path)
}

// Inherited are the taints that a Cluster declares for the Nodes of all its Machines, those
// of ScheduledMachines included, and what is wrong with them.
func Inherited(cluster *clusterv1.Cluster) ([]v1alpha1.NodeTaint, field.ErrorList) {
	list, _, invalid := declaredTaints(cluster, variables.Pool{})
	return list, invalid
}
