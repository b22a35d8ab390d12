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

package workloadtest

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// UnknownNodes stands for workload clusters whose Nodes cannot be read.
type UnknownNodes struct{}

// Cached reports that the Node is unknown.
func (UnknownNodes) Cached(client.ObjectKey, string) (node *corev1.Node, known bool) {
	return nil, false
}

// List reports that the Nodes are unknown.
func (UnknownNodes) List(client.ObjectKey) (nodes []corev1.Node, known bool) {
	return nil, false
}

// NoOutage is the KnownOutage function of a manager whose connections all work.
func NoOutage(context.Context, client.ObjectKey) string { return "" }

// NoPendingGates is the PendingGates function of a manager without NodeGates.
func NoPendingGates(context.Context, *clusterv1.Cluster, *corev1.Node) ([]string, error) {
	return nil, nil
}
