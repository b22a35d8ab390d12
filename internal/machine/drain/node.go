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
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
)

// readNode reads the Machine's Node from the API server, because the cache omits its volumes. It returns nil if there is none.
func (d *Drainer) readNode(ctx context.Context, live client.Client, machine *clusterv1.Machine) (*corev1.Node, error) {
	name, err := d.nodeName(machine)
	if name == "" {
		return nil, err
	}
	return object.Find[corev1.Node](ctx, live, client.ObjectKey{Name: name})
}

// FindsNoNode reports whether the Nodes of the Machine's Cluster are known, and none of them belongs to the Machine.
func (d *Drainer) FindsNoNode(machine *clusterv1.Machine) bool {
	name, err := d.nodeName(machine)
	return name == "" && err == nil
}

// MayHaveNode reports whether a Machine needs a drain. One that shows no host does not wait for a Cluster that is down.
func (d *Drainer) MayHaveNode(machine *clusterv1.Machine) bool {
	if machine.Spec.ProviderID != "" {
		return true
	}

	name, err := d.nodeName(machine)
	return name != "" || err != nil && d.Nodes.Clusters.AwaitsNodes(clusterOf(machine))
}

// nodeName returns the name of the Machine's Node, or "". A Machine lacks its nodeRef after a restore, and Cluster API
// sets it late in a Cluster without a control plane, whose Nodes it does not watch. It never sets it for a Node without
// a provider ID, which only its name links to the Machine.
func (d *Drainer) nodeName(machine *clusterv1.Machine) (string, error) {
	if machine.Status.NodeRef.IsDefined() {
		return machine.Status.NodeRef.Name, nil
	}

	names := capi.LikelyNodeNames(machine)
	candidates, known := d.Nodes.Lookup(clusterOf(machine), append(names, machine.Spec.ProviderID))
	if !known {
		return "", fmt.Errorf("the Nodes of Cluster %s cannot be read", machine.Spec.ClusterName)
	}

	candidates = slices.DeleteFunc(candidates, func(node corev1.Node) bool {
		owner := node.Annotations[clusterv1.MachineAnnotation]
		switch {
		case owner != "" && owner != machine.Name:
			return true
		case node.Spec.ProviderID != "":
			return node.Spec.ProviderID != machine.Spec.ProviderID
		default:
			return !slices.Contains(names, node.Name) || !mayRunOn(machine, &node)
		}
	})
	if len(candidates) == 0 {
		return "", nil
	}

	newest := slices.MaxFunc(candidates, func(a, b corev1.Node) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	return newest.Name, nil
}

// mayRunOn reports whether a Node without a provider ID can be that of the Machine's host. An older Node counts if the
// Machine has a host, because a move recreates the Machine, and a reused host finds its Node of the last window.
func mayRunOn(machine *clusterv1.Machine, node *corev1.Node) bool {
	return machine.Spec.ProviderID != "" || !node.CreationTimestamp.Before(&machine.CreationTimestamp) || capi.BecameReadyAfter(node, machine)
}

func clusterOf(machine *clusterv1.Machine) client.ObjectKey {
	return client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}
}
