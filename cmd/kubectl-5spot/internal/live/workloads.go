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
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// maxConcurrentClusters limits how many workload clusters are queried in parallel.
const maxConcurrentClusters = 10

// workloadClient returns a client for a workload cluster. Like Cluster API, it uses the Cluster's kubeconfig
// Secret.
func (r Reader) workloadClient(ctx context.Context, cluster client.ObjectKey) (*listing.Client, error) {
	return r.snapshot.workloads.Get(cluster, func() (*listing.Client, error) {
		c, err := workload.Clusters{Secrets: r.direct, Scheme: r.direct.Scheme(), Controller: "kubectl-5spot"}.Connect(ctx, cluster)
		return listing.NewClient(c, metav1.NamespaceAll), err
	})
}
