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
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

// Match is the Node that is most likely a Machine's. It is zero if there is none.
type Match struct {
	Node *corev1.Node
	Link capi.Link
}

// AtLeast returns the Node if its link is strong enough, and otherwise nil.
func (m Match) AtLeast(link capi.Link) *corev1.Node {
	if m.Link < link {
		return nil
	}
	return m.Node
}

// Find returns the Node of a Machine from the cache. It does not wait for the nodeRef: Cluster API reconciles a Machine at
// most once per second, which would leave time for Pods to reach the untainted Node.
// Call Find within [Nodes.Do], which classifies its errors.
func (n *Nodes) Find(machine *clusterv1.Machine) (Match, error) {
	cluster := capi.ClusterKey(machine)
	if machine.Status.NodeRef.IsDefined() {
		node, err := n.Get(cluster, machine.Status.NodeRef.Name)
		if node == nil {
			return Match{}, err
		}
		return Match{Node: node, Link: capi.Certain}, nil
	}

	candidates, err := n.Clusters.LookupNodes(cluster, append(capi.LikelyNodeNames(machine), machine.Spec.ProviderID))
	return bestMatch(machine, candidates), cacheError(cluster, err)
}

// Get is like [Nodes.Find] for a name. It returns nil if there is no such Node.
func (n *Nodes) Get(cluster client.ObjectKey, name string) (*corev1.Node, error) {
	node, err := n.Clusters.GetNode(cluster, name)
	return node.DeepCopy(), cacheError(cluster, err)
}

func cacheError(cluster client.ObjectKey, err error) error {
	switch {
	case err == nil:
		return nil
	case apierrors.IsForbidden(err):
		return fmt.Errorf("the credentials in Secret %s are %w: %w", SecretName(cluster), errNodesForbidden, err)
	case errors.Is(err, connections.ErrStale):
		return errNotSynced
	default:
		return fmt.Errorf("connecting to Cluster %s: %w", cluster.Name, err)
	}
}

// bestMatch prefers the newest of several equal Nodes.
func bestMatch(machine *clusterv1.Machine, candidates []corev1.Node) (best Match) {
	slices.SortFunc(candidates, func(a, b corev1.Node) int { return b.CreationTimestamp.Compare(a.CreationTimestamp.Time) })
	withSameID := 0
	for i := range candidates {
		if link := capi.LinkOf(machine, &candidates[i]); link > best.Link {
			best = Match{Node: candidates[i].DeepCopy(), Link: link}
		}
		if candidates[i].Spec.ProviderID == machine.Spec.ProviderID {
			withSameID++
		}
	}

	if withSameID > 1 { // Cluster API links none of them.
		best.Link = min(best.Link, capi.Likely)
	}
	return best
}

// FindsNoNode reports whether the Nodes of the Machine's Cluster are known, and none of them is likely the Machine's.
func (n *Nodes) FindsNoNode(machine *clusterv1.Machine) bool {
	if n.watchNodes(capi.ClusterKey(machine)) != nil {
		return false
	}
	match, err := n.Find(machine)
	return err == nil && match.Link < capi.Likely
}

// MayHaveNode reports whether a shutdown has to visit the workload cluster. A Machine that shows no host does not wait
// for a Cluster that is down.
func (n *Nodes) MayHaveNode(machine *clusterv1.Machine) bool {
	if machine.Spec.ProviderID != "" || machine.Status.NodeRef.IsDefined() {
		return true
	}
	if n.FindsNoNode(machine) {
		return false
	}

	_, err := n.Find(machine)
	return err == nil || n.Clusters.AwaitsNodes(capi.ClusterKey(machine))
}
