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

// Package workloadtest connects unit tests to a fake workload cluster.
package workloadtest

import (
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Connect makes n use a client for one cluster, with one operation at a time. It returns n.
func Connect(n *workload.Nodes, cluster client.ObjectKey, remote client.Client) *workload.Nodes {
	n.Clusters = workload.Clusters{Connections: ConnectedTo(cluster, remote), Controller: "test", Secrets: remote}
	n.Requests = func(client.ObjectKey) handler.MapFunc { return nil }
	n.Source(1)
	return n
}
