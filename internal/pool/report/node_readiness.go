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
	"cmp"
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// LookupNodesFunc is like [workload.Nodes.Lookup].
type LookupNodesFunc func(cluster client.ObjectKey, keys []string) (nodes []corev1.Node, known bool)

// ReadProgress reads the Machines of a pool and compares them with its replicas. In a Cluster without a control plane,
// Cluster API reports no Machine as Ready, so their Nodes decide instead. cluster and lookup may be nil.
func ReadProgress(ctx context.Context, c client.Reader, p pool.Pool, cluster *clusterv1.Cluster, lookup LookupNodesFunc) (pool.Progress, error) {
	machines, err := p.Machines(ctx, c)
	if err != nil {
		return pool.Progress{}, err
	}

	if lookup != nil && capi.HasNoControlPlane(cluster) {
		for i := range machines {
			if capi.IsReadyExceptForNode(&machines[i]) {
				machines[i] = *withReadinessOfNode(&machines[i], p.ClusterKey(), lookup)
			}
		}
	}
	return p.ProgressOf(ctx, c, machines)
}

// withReadinessOfNode returns a copy of a Machine whose nodeRef and Ready condition follow its Node. If the Nodes cannot be
// read, the copy is Ready, and [Observation.ExcludeUnschedulable] keeps missing Nodes missing. A restart of the manager
// would otherwise look like the loss of all Nodes.
func withReadinessOfNode(original *clusterv1.Machine, cluster client.ObjectKey, lookup LookupNodesFunc) *clusterv1.Machine {
	m := original.DeepCopy()
	nodes, known := lookup(cluster, []string{cmp.Or(m.Status.NodeRef.Name, m.Spec.ProviderID)})
	found := slices.IndexFunc(nodes, func(node corev1.Node) bool { return capi.LinkOf(m, &node) == capi.Certain })

	ready := metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue, LastTransitionTime: m.CreationTimestamp}
	switch {
	case !known:
	case found < 0:
		ready.Status = metav1.ConditionFalse
		ready.Message = "no Node has the provider ID " + m.Spec.ProviderID
	case !util.IsNodeReady(&nodes[found]):
		ready.Status = metav1.ConditionFalse
		ready.Message = "Node " + nodes[found].Name + " is not Ready"
	default:
		m.Status.NodeRef.Name = nodes[found].Name
		ready.LastTransitionTime = noderefutil.GetReadyCondition(&nodes[found].Status).LastTransitionTime
	}

	conditions.Set(m, ready)
	return m
}
