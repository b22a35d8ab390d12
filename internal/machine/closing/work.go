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

package closing

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// ListWork returns the Pods that count as work on a Node, sorted, as NAMESPACE/NAME. These are the unfinished Pods that
// Cluster API's drain would not skip. An empty result is newer than since. ListWork reads only the metadata, because the
// wait for an idle Node repeats it for hours.
func (s *SharedReads) ListWork(ctx context.Context, management client.Reader, remote client.Client, cluster *clusterv1.Cluster, machine *clusterv1.Machine, node string, since time.Time) ([]string, error) {
	v, err := s.visitByName(ctx, management, remote, cluster, machine, node)
	if err != nil {
		return nil, err
	}

	v.query.OnlyMetadata = true
	pods, err := v.readUnskipped(quiet(ctx), since)
	if err != nil {
		return nil, fmt.Errorf("listing the Pods of Node %s: %w", node, err)
	}
	return sortedNames(pods), nil
}

// visitByName returns a visit that can only read and classify the Pods of a Node.
func (s *SharedReads) visitByName(ctx context.Context, management client.Reader, remote client.Client, cluster *clusterv1.Cluster, machine *clusterv1.Machine, node string) (visit, error) {
	rules, err := s.drainRules(ctx, management, machine.Namespace)
	if err != nil {
		return visit{}, fmt.Errorf("%w: %w", workload.ErrManagementCluster, err)
	}
	return s.newVisit(rules, remote, cluster, machine, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: node}}), nil
}
