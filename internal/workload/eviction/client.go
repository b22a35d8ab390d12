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

package eviction

import (
	"context"
	"fmt"

	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Client sends each eviction to a workload cluster only once.
//
// If Kubernetes cannot compute a disruption budget, as for maxUnavailable on a Job, it always asks for a retry in
// 10 seconds. client-go would wait, and leave no time for the other Pods. Callers repeat the eviction anyway.
type Client struct{ core rest.Interface }

// NewClient returns a Client that uses the current connection to a cluster.
func NewClient(ctx context.Context, clusters workload.Clusters, cluster client.ObjectKey) (Client, error) {
	config, err := clusters.GetRESTConfig(ctx, cluster)
	if err != nil {
		return Client{}, fmt.Errorf("connecting to Cluster %s: %w", cluster.Name, err)
	}

	core, err := typedcorev1.NewForConfig(config)
	if err != nil {
		return Client{}, fmt.Errorf("creating a client for evictions: %w", err)
	}
	return Client{core: core.RESTClient()}, nil
}

// Send requests the eviction of a Pod.
func (c Client) Send(ctx context.Context, pod, eviction client.Object) error {
	return c.core.Post().Namespace(pod.GetNamespace()).Resource("pods").Name(pod.GetName()).SubResource("eviction").
		MaxRetries(0).Body(eviction).Do(ctx).Error()
}
