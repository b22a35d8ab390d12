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

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// evictingClient passes the evictions of Cluster API's package to an [eviction.Client], which does not wait for a retry.
type evictingClient struct {
	client.Client
	sender eviction.Client
}

func (c evictingClient) SubResource(name string) client.SubResourceClient {
	if name != "eviction" {
		return c.Client.SubResource(name)
	}
	return evictions{SubResourceClient: c.Client.SubResource(name), sender: c.sender}
}

type evictions struct {
	client.SubResourceClient
	sender eviction.Client
}

func (e evictions) Create(ctx context.Context, pod, request client.Object, _ ...client.SubResourceCreateOption) error {
	return e.sender.Send(ctx, pod, request)
}
