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

package report

import (
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
)

// KnownOutageFunc explains why the manager's own connection to a Cluster fails, or returns "". It must not connect.
type KnownOutageFunc func(ctx context.Context, cluster client.ObjectKey) string

// describe returns a sentence about the failure, or "". A Cluster that is being created or deleted has no outage.
func (f KnownOutageFunc) describe(ctx context.Context, cluster *clusterv1.Cluster) string {
	if !capi.ShouldAnswer(cluster) {
		return ""
	}
	cause := f(ctx, client.ObjectKeyFromObject(cluster))
	if cause == "" {
		return ""
	}
	return "Cluster " + cluster.Name + " is unreachable for the manager: " + cause
}

// withConnectionFailure adds the first failure of the manager's own connections to a message. Such a failure does not
// change the status or reason of Ready, because Cluster API may still reach the Cluster and count its Ready Nodes.
func withConnectionFailure(message string, all []observedPool) string {
	for i := range all {
		if all[i].connectionFailure != "" {
			return sentences.Join(message, all[i].connectionFailure)
		}
	}
	return message
}
