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

package nodegate

import (
	"cmp"
	"slices"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// maxListedClusters is the limit of status.clusterStatuses.
const maxListedClusters = 2000

// listClusters returns status.clusterStatuses.
func listClusters(reports []*clusterReport) (list []v1alpha1.NodeGateClusterStatus) {
	for _, r := range reports {
		entry := v1alpha1.NodeGateClusterStatus{Name: r.cluster, GatedNodes: r.gated}
		if len(r.problems) > 0 {
			entry.Reason = slices.MinFunc(r.problems, func(a, b v1alpha1.NodeGateProblem) int { return compareReasons(a.Reason, b.Reason) }).Reason
			entry.Since = slices.MinFunc(r.problems, func(a, b v1alpha1.NodeGateProblem) int { return compareWaits(a.Since, b.Since) }).Since
		}
		list = append(list, entry)
	}
	slices.SortFunc(list, func(a, b v1alpha1.NodeGateClusterStatus) int { return cmp.Compare(a.Name, b.Name) })
	return list[:min(len(list), maxListedClusters)]
}
