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

package nodegate

import (
	"context"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
)

// NodeListener is called after the gates have evaluated a Node. It must not block.
type NodeListener func(cluster client.ObjectKey, node string)

// SetListener sets the function that learns when the result of [Reconciler.Judge] may have changed.
func (r *Reconciler) SetListener(listener NodeListener) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.listener = listener
}

func (r *Reconciler) notify(cluster client.ObjectKey, node string) {
	r.mu.Lock()
	listener := r.listener
	r.mu.Unlock()
	if listener != nil {
		listener(cluster, node)
	}
}

// Judge returns the verdict of a Cluster's NodeGates on a Node, without sending a request. It ignores dry runs. r is
// nil if NodeGates are disabled.
func (r *Reconciler) Judge(ctx context.Context, cluster *clusterv1.Cluster, node string) (gate.Verdict, error) {
	if r == nil {
		return gate.Verdict{}, nil
	}

	key := client.ObjectKeyFromObject(cluster)
	gates, err := r.listGatesIn(ctx, key)
	if err != nil {
		return gate.Verdict{}, err
	}

	owners := keyOwners(gates, cluster)
	gates = slices.DeleteFunc(gates, func(g selection) bool { return g.Spec.DryRun || owners[g.key()].NodeGate != g.NodeGate })
	if len(gates) == 0 {
		return gate.Verdict{}, nil
	}
	if _, err := r.Clusters.Connection(ctx, key); err != nil && !r.Clusters.Untried(cluster) {
		return gate.Verdict{Standing: gate.Pending, Message: capi.DescribeOutage(cluster.Name)}, nil
	}

	var verdict gate.Verdict
	for _, g := range gates {
		verdict = verdict.Or(r.gatedCluster(key).judge(g, node))
	}
	return verdict, nil
}

// judge returns the verdict of one gate on a Node. c may be nil.
func (c *gatedCluster) judge(s selection, name string) gate.Verdict {
	if c == nil {
		return gate.Verdict{Standing: gate.Connecting}
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	g := c.gateWithKey(s.key())
	node := c.nodes[name]
	switch {
	case g != nil && c.watchError(g) != nil:
		return gate.Verdict{Standing: gate.Pending, Message: "NodeGate " + s.Name + " cannot watch the Cluster. Check the status of the NodeGate"}
	case !g.runs(s):
		return gate.Verdict{Standing: gate.Connecting}
	case node == nil:
		return gate.Verdict{Standing: gate.Pending, Message: "NodeGate " + s.Name + " has not found the Node"}
	default:
		return gate.Judge(c.input(g, node), g.paused)
	}
}
