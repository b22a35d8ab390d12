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

package workload

import (
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// DoUnhurried is like [Nodes.Do] without [RequestTimeout]. Only the connection limits each request, as in
// Cluster API. It is for work that must also succeed on a slow API server.
func (n *Nodes) DoUnhurried(ctx context.Context, req reconcile.Request, cluster *clusterv1.Cluster, operation func(context.Context) error) Result {
	result, isReachable := n.checkConnection(ctx, cluster)
	if !isReachable {
		return result
	}

	key := client.ObjectKeyFromObject(cluster)
	acquired := n.limiter.tryAcquire(key, req)
	if !acquired {
		return Result{Outcome: Waiting, RetryAfter: limiterRetry}
	}
	defer n.limiter.release(key)

	return n.resultOf(ctx, cluster, operation(ctx))
}
