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

package leftbehind

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// claim is how strongly a Machine is linked to a Node. The values are in ascending order.
type claim int

const (
	// unclaimed means that the Node has no Machine.
	unclaimed claim = iota
	// namesake means that a Machine has the name of the Node, but was created later.
	namesake
	// awaited means that the Node may turn out to belong to a Machine.
	awaited
	// adopted means that a Machine refers to the Node.
	adopted
)

// Node is a suspect that has no Machine, or that still has the closing taint for that reason.
type Node struct {
	Suspect
	claim claim
}

// IsLeftBehind reports whether the Node belongs in a status. A closed Node does until a Machine refers to it.
func (n Node) IsLeftBehind() bool {
	return n.claim < awaited || n.isClosed && n.claim != adopted
}

func (n Node) needsClosing() bool {
	canBeClosed := n.IsReady && !n.keepsWorking && !n.isClosed
	return canBeClosed && n.claim == unclaimed
}

func (n Node) needsReopening() bool { return n.isClosed && n.claim == adopted }

// Find returns the suspects that are left behind or need to be reopened, sorted by name. c reads the management cluster.
func Find(ctx context.Context, c client.Reader, cluster client.ObjectKey, suspects []Suspect) (found []Node, err error) {
	for _, suspect := range suspects {
		node := Node{Suspect: suspect}
		node.claim, err = strongestClaim(ctx, c, cluster, suspect)
		if err != nil {
			return nil, fmt.Errorf("looking for the Machine of Node %s: %w", suspect.Name, err)
		}
		if !node.IsLeftBehind() && !node.needsReopening() {
			continue
		}
		if suspect.machineSet != "" && !suspect.isClosed {
			err := c.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: suspect.machineSet}, &clusterv1.MachineSet{})
			if apierrors.IsNotFound(err) {
				continue
			}
			if err != nil {
				return nil, fmt.Errorf("looking for the MachineSet of Node %s: %w", suspect.Name, err)
			}
		}
		found = append(found, node)
	}
	slices.SortFunc(found, func(a, b Node) int { return strings.Compare(a.Name, b.Name) })
	return found, nil
}

// strongestClaim lists the Machines of the Cluster only if the expected Machine does not account for the Node.
func strongestClaim(ctx context.Context, c client.Reader, cluster client.ObjectKey, suspect Suspect) (strongest claim, err error) {
	if suspect.machine != "" {
		expected := &clusterv1.Machine{}
		err := c.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: suspect.machine}, expected, client.UnsafeDisableDeepCopy)
		if client.IgnoreNotFound(err) != nil {
			return unclaimed, err
		}
		if err == nil {
			strongest = claimOf(expected, suspect)
		}
		if strongest == adopted || strongest == awaited && !suspect.isClosed {
			return strongest, nil
		}
	}
	machines := &clusterv1.MachineList{}
	err = c.List(ctx, machines, client.InNamespace(cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: cluster.Name}, client.UnsafeDisableDeepCopy)
	for i := range machines.Items {
		strongest = max(strongest, claimOf(&machines.Items[i], suspect))
	}
	return strongest, err
}

func claimOf(machine *clusterv1.Machine, suspect Suspect) claim {
	hasHostName := slices.ContainsFunc(machine.Status.Addresses, func(a clusterv1.MachineAddress) bool { return a.Address == suspect.Name })
	isNamed := machine.Name == suspect.machine || machine.Name == suspect.Name || hasHostName
	isNewer := suspect.created.Before(&machine.CreationTimestamp)
	switch {
	case machine.Status.NodeRef.Name == suspect.Name:
		return adopted
	case machine.Status.NodeRef.IsDefined(), differ(machine.Spec.ProviderID, suspect.ProviderID):
		return unclaimed
	case suspect.ProviderID != "" && machine.Spec.ProviderID == suspect.ProviderID:
		return awaited
	case isNamed && isNewer:
		return namesake
	case isNamed:
		return awaited
	case suspect.machine == "" && !isNewer: // A reused host can register before its next Machine shows the provider ID.
		return awaited
	default:
		return unclaimed
	}
}

// Running returns the names of the Ready Nodes that are left behind.
func Running(found []Node) (names []string) {
	for _, node := range found {
		if node.IsReady && node.IsLeftBehind() {
			names = append(names, node.Name)
		}
	}
	return names
}

// Describe returns the message about the result of [Running].
func Describe(cluster string, names []string) string {
	return fmt.Sprintf("Cluster %s has Nodes without a Machine, whose hosts keep running: %s. "+
		"Drain them, reset or delete the hosts, and then delete the Nodes. A host that is not reset may fail to join again", cluster, status.JoinTruncated(names))
}
