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

package drain

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	capidrain "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// ListWork returns the Pods that count as work on a Node, sorted, as NAMESPACE/NAME. These are the unfinished Pods that
// Cluster API's drain would not skip. It reads only their metadata, because the wait for an idle Node repeats it for hours.
func (s *SharedReads) ListWork(ctx context.Context, management client.Reader, remote client.Client, cluster *clusterv1.Cluster, machine *clusterv1.Machine, node string) ([]string, error) {
	pods, err := s.listUnskipped(ctx, management, metadataClient{Client: remote, node: node}, cluster, machine, node)
	if err != nil {
		return nil, err
	}
	return sortedNames(pods), nil
}

// listUnskipped applies the filter of a drain to the Pods of a Node.
func (s *SharedReads) listUnskipped(ctx context.Context, management client.Reader, remote client.Client, cluster *clusterv1.Cluster, machine *clusterv1.Machine, node string) (*capidrain.PodDeleteList, error) {
	rules, err := s.drainRules(ctx, management, machine.Namespace)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", workload.ErrManagementCluster, err)
	}

	remote = sharingClient{Client: remote, cluster: client.ObjectKeyFromObject(cluster), reads: s}
	v := visit{cluster: cluster, machine: machine, node: &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: node}}, remote: remote}
	pods, err := v.listPods(quiet(ctx), capidrain.Helper{Client: rules})
	if err != nil {
		return nil, fmt.Errorf("listing the Pods of Node %s: %w", node, err)
	}
	return pods, nil
}

// unfinished selects the Pods that have neither succeeded nor failed.
var unfinished = fields.AndSelectors(
	fields.OneTermNotEqualSelector("status.phase", string(corev1.PodSucceeded)),
	fields.OneTermNotEqualSelector("status.phase", string(corev1.PodFailed)),
)

func newPodMetadataList() *metav1.PartialObjectMetadataList {
	return &metav1.PartialObjectMetadataList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "PodList"}}
}

// metadataClient answers a list of Pods with the metadata of the unfinished ones on a Node.
type metadataClient struct {
	client.Client
	node string
}

func (c metadataClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	pods, isPods := list.(*corev1.PodList)
	if !isPods {
		return c.Client.List(ctx, list, options...)
	}

	metadata := newPodMetadataList()
	onNode := fields.AndSelectors(fields.OneTermEqualSelector("spec.nodeName", c.node), unfinished)
	err := c.Client.List(ctx, metadata, client.MatchingFieldsSelector{Selector: onNode})
	for _, pod := range metadata.Items {
		pods.Items = append(pods.Items, corev1.Pod{ObjectMeta: pod.ObjectMeta})
	}
	return err
}
