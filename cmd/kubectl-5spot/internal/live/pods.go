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

package live

import (
	"cmp"
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/fields"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
)

const nodeNameField = "spec.nodeName"

// podsKey identifies a list of Pods by its field selector.
type podsKey struct {
	cluster  client.ObjectKey
	selector string
}

// podList also holds its Pods by the name of their Node, which is "" until they are bound.
type podList struct {
	all    []corev1.Pod
	byNode map[string][]corev1.Pod
}

// podsOn returns the narrowest selector that includes the Pods of the Nodes. A field selector cannot name several.
func podsOn(nodes ...string) fields.Selector {
	if len(nodes) == 1 {
		return fields.OneTermEqualSelector(nodeNameField, nodes[0])
	}
	return fields.Everything()
}

// listPods lists Pods from the cache of a workload cluster's API server, once for each snapshot. They must not be modified.
func (r Reader) listPods(ctx context.Context, cluster client.ObjectKey, selector fields.Selector) (podList, error) {
	return r.snapshot.pods.Get(podsKey{cluster, selector.String()}, func() (podList, error) {
		workload, err := r.workloadClient(ctx, cluster)
		if err != nil {
			return podList{}, err
		}

		list := &corev1.PodList{}
		options := []client.ListOption{nodepods.FromServerCache()}
		if !selector.Empty() {
			options = append(options, client.MatchingFieldsSelector{Selector: selector})
		}
		err = workload.List(ctx, list, options...)

		slices.SortFunc(list.Items, func(a, b corev1.Pod) int {
			return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
		})
		pods := podList{all: list.Items, byNode: map[string][]corev1.Pod{}}
		for _, pod := range list.Items {
			pods.byNode[pod.Spec.NodeName] = append(pods.byNode[pod.Spec.NodeName], pod)
		}
		return pods, err
	})
}
