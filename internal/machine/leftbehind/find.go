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
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// The Machine that adopts a Node, or turns out not to, can belong to another owner, whose events do not reach the controller.
const (
	// RecheckInterval is how often a Node that is left behind is checked again.
	RecheckInterval = time.Minute
	// doubtInterval is how often a Node is checked that stays open because it may belong to a starting Machine of another owner.
	doubtInterval = 5 * time.Second
)

// claim is how strongly a Machine is linked to a Node. The values are in ascending order.
type claim int

const (
	// unclaimed means that the Node has no Machine.
	unclaimed claim = iota
	// contested means that the Node is left behind, but may be in other use or be taken over by a Machine. It is reported, and not changed.
	contested
	// awaited means that the Node may turn out to belong to a Machine.
	awaited
	// adopted means that a Machine refers to the Node, or that the Node is left to the user.
	adopted
)

// Node is a suspect that no Machine refers to, or that still has the closing taint for that reason.
type Node struct {
	Suspect
	claim claim
	// machineIsGone is true if no Machine has the name in Suspect.Machine.
	machineIsGone bool
	// awaitsOwnMachine is true if that Machine is starting. Its events reach the controller, so no poll is needed.
	awaitsOwnMachine bool
	// DeletionFailure explains why the Node could not be deleted. It is usually empty.
	DeletionFailure string
}

// IsLeftBehind reports whether the Node belongs in a status. A closed Node does until a Machine refers to it.
func (n Node) IsLeftBehind() bool {
	if n.hasClosingTaint {
		return n.claim != adopted
	}
	return n.claim == unclaimed || n.claim == contested
}

// IsStopped reports whether the kubelet of the Node has stopped or has never reported. It is false for the untainted
// Node that Cluster API had linked to a ScheduledMachine's Machine, because the nodetaints controller deletes that Node.
func (n Node) IsStopped() bool {
	if n.isDead { // Ready is Unknown, and the Node belongs to a pool or was never linked to a Machine.
		return true
	}
	if n.isRunning { // Ready is True, or is False on a Node that has no Machine's annotation yet.
		return false
	}

	// The remaining Nodes have no Ready condition, or were linked to a Machine and are not Ready.
	// The closing taint shows that such a Node was found to be left behind earlier.
	wasNeverAdopted := n.ProviderID == "" && n.annotatedMachine == ""
	return wasNeverAdopted || n.hasClosingTaint
}

// NeedsClosing reports whether the Node must get the closing taint.
func (n Node) NeedsClosing() bool {
	canBeClosed := n.isRunning && !n.isAnnotatedWithPool && !n.hasClosingTaint
	return canBeClosed && n.claim == unclaimed
}

// NeedsDeletion reports whether the Node has stopped with its Machine, and nothing else would delete it.
func (n Node) NeedsDeletion() bool {
	if n.isLast {
		return n.machineIsGone && !n.mayHaveOutlivedMachine()
	}

	isOfDeletedMachine := n.hasMachineName && n.machineIsGone
	isAbandoned := isOfDeletedMachine && n.claim == unclaimed
	return isAbandoned && n.stoppedWithMachine()
}

// NeedsWrite reports whether the Node must be closed or reopened.
func (n Node) NeedsWrite() bool { return n.NeedsClosing() || n.NeedsReopening() }

// NeedsReopening reports whether the Node has the closing taint, and a Machine again.
func (n Node) NeedsReopening() bool { return n.hasClosingTaint && n.claim == adopted }

// isInDoubt reports whether the Node stays open because it may belong to a starting Machine of another owner.
func (n Node) isInDoubt() bool {
	awaitsOtherMachine := n.claim == awaited && !n.awaitsOwnMachine
	return awaitsOtherMachine && !n.hasClosingTaint
}

// RecheckAfter returns the time after which the search that found the Nodes should be repeated, or zero.
func RecheckAfter(found []Node) time.Duration {
	switch {
	case slices.ContainsFunc(found, Node.isInDoubt):
		return doubtInterval
	case len(found) > 0:
		return RecheckInterval
	default:
		return 0
	}
}

// Find returns the suspects that no Machine refers to or that need to be reopened, sorted by name. c reads the management cluster.
// A suspect is a Node that may have outlived its Machine. It needs to be reopened if it was tainted for that reason,
// and has been adopted since. The result includes Nodes that a starting Machine may still adopt: see [Node.IsLeftBehind].
func Find(ctx context.Context, c client.Reader, cluster client.ObjectKey, suspects []Suspect) (found []Node, err error) {
	machines := &Machines{Reader: c, Cluster: cluster}
	for _, suspect := range suspects {
		node, err := machines.judge(ctx, suspect)
		if err != nil {
			return nil, fmt.Errorf("looking for the Machine of Node %s: %w", suspect.Name, err)
		}
		if node.claim == adopted && !node.hasClosingTaint {
			continue
		}

		// A Node that points to a MachineSet counts only if that MachineSet exists, or if there is other evidence.
		// It may be deleted only if the MachineSet is an active one of its pool.
		if suspect.machineSet != "" {
			set := &clusterv1.MachineSet{}
			err := c.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: suspect.machineSet}, set)
			hasOtherEvidence := suspect.isAnnotatedWithPool || node.NeedsReopening()
			if apierrors.IsNotFound(err) && !hasOtherEvidence {
				continue
			}
			if client.IgnoreNotFound(err) != nil {
				return nil, fmt.Errorf("looking for the MachineSet of Node %s: %w", suspect.Name, err)
			}
			node.hasMachineName = node.hasMachineName && isActiveSetOfPool(set, cluster.Name)
		}
		found = append(found, node)
	}

	slices.SortFunc(found, func(a, b Node) int { return strings.Compare(a.Name, b.Name) })
	return found, nil
}

// isActiveSetOfPool reports whether a MachineSet is not paused, and belongs to the Cluster and to the MachineDeployment that
// its name suggests.
func isActiveSetOfPool(set *clusterv1.MachineSet, cluster string) bool {
	isOfPool := ownerKey("MachineSet", set.Name) == deploymentKey(set.Labels[clusterv1.MachineDeploymentNameLabel])
	return isOfPool && set.Spec.ClusterName == cluster && !annotations.HasPaused(set)
}

// Machines reads the Machines of a Cluster for one search, and lists them at most once.
type Machines struct {
	Reader  client.Reader
	Cluster client.ObjectKey
	listed  *clusterv1.MachineList
}

func (m *Machines) list(ctx context.Context) ([]clusterv1.Machine, error) {
	if m.listed == nil {
		all := &clusterv1.MachineList{}
		ofCluster := client.MatchingLabels{clusterv1.ClusterNameLabel: m.Cluster.Name}
		if err := m.Reader.List(ctx, all, client.InNamespace(m.Cluster.Namespace), ofCluster, client.UnsafeDisableDeepCopy); err != nil {
			return nil, err
		}
		m.listed = all
	}
	return m.listed.Items, nil
}

// judge finds the strongest claim on a Node. It lists the Machines of the Cluster only if the expected Machine does not
// account for the Node.
func (m *Machines) judge(ctx context.Context, suspect Suspect) (Node, error) {
	node := Node{Suspect: suspect, claim: suspect.minClaim} // For example, a control plane Node is never unclaimed.
	if suspect.Machine != "" {
		expected := &clusterv1.Machine{}
		err := m.Reader.Get(ctx, client.ObjectKey{Namespace: m.Cluster.Namespace, Name: suspect.Machine}, expected, client.UnsafeDisableDeepCopy)
		switch {
		case apierrors.IsNotFound(err):
			node.machineIsGone = true
		case err != nil:
			return node, err
		default:
			node.claim = max(node.claim, claimOf(expected, suspect))
		}

		// For a Node with the closing taint, the search continues: if another Machine has adopted it, the taint must be removed.
		node.awaitsOwnMachine = node.claim == awaited
		staysOpenForOwnMachine := node.awaitsOwnMachine && !suspect.hasClosingTaint
		if node.claim == adopted || staysOpenForOwnMachine || suspect.isLast {
			return node, nil
		}
	}

	machines, err := m.list(ctx)
	if err != nil {
		return node, err
	}

	for i := range machines {
		node.claim = max(node.claim, claimOf(&machines[i], suspect))
	}
	return node, nil
}

// claimOf returns how strongly one Machine is linked to a Node. It tries the most reliable evidence first.
// In ascending order, the Node is unclaimed, contested (the Machine may take it over), awaited (it may turn out to be
// the Machine's own) or adopted. Only an unclaimed Node may be tainted or deleted. A contested one is just reported.
func claimOf(machine *clusterv1.Machine, suspect Suspect) claim {
	// A nodeRef or a provider ID shows which Node the Machine has.
	switch {
	case machine.Status.NodeRef.Name == suspect.Name:
		return adopted
	case machine.Status.NodeRef.IsDefined() || differ(machine.Spec.ProviderID, suspect.ProviderID):
		return unclaimed
	case suspect.ProviderID != "" && machine.Spec.ProviderID == suspect.ProviderID:
		return awaited
	}

	// A matching name suggests it. An older Node was not registered by this Machine, which may still take it over.
	matchesHostName := slices.ContainsFunc(machine.Status.Addresses, func(a clusterv1.MachineAddress) bool { return a.Address == suspect.Name })
	matchesMachineName := machine.Name == suspect.Machine || isNamedAfter(suspect.Name, machine.Name)
	nodeIsOlder := suspect.created.Before(&machine.CreationTimestamp)
	if matchesMachineName || matchesHostName {
		if nodeIsOlder {
			return contested
		}
		return awaited
	}

	// Otherwise the only possible link is that the Machine reuses the Node's host.
	// A Node that is older than the Machine cannot have registered for it.
	switch {
	case !suspect.mayBeReused || nodeIsOlder: // mayBeReused means that the Node was found by its host's name or provider ID.
		return unclaimed
	case suspect.isRunning: // A reused host can register before its next Machine shows the provider ID.
		return awaited
	case runsOnOtherHost(machine, suspect.Name):
		return unclaimed
	default:
		return contested
	}
}

// runsOnOtherHost reports whether the Machine's addresses include host names, and none of them matches the Node's
// name. The comparison ignores DNS domains.
func runsOnOtherHost(machine *clusterv1.Machine, node string) bool {
	hasHostName := false
	for _, a := range machine.Status.Addresses {
		if a.Type != clusterv1.MachineHostName {
			continue
		}
		short, _, _ := strings.Cut(strings.ToLower(a.Address), ".")
		if isNamedAfter(node, short) {
			return false
		}
		hasHostName = true
	}
	return hasHostName
}

// Running returns the names of the Nodes that are left behind and whose hosts are running.
func Running(found []Node) (names []string) {
	for _, node := range found {
		if node.isRunning && node.IsLeftBehind() {
			names = append(names, node.Name)
		}
	}
	return names
}

const howToKeep = "To keep a Node that joined by hand, join it under another name, or delete the ScheduledMachine of its host if there is one"

// Describe returns the message about the result of [Running].
func Describe(cluster string, names []string) string {
	return fmt.Sprintf("Cluster %s has Nodes without a Machine, whose hosts keep running: %s. "+
		"Drain them, reset or delete the hosts, and then delete the Nodes. A host that is not reset may fail to join again. "+howToKeep+". "+
		"If a Node keeps its taint after it has a Machine again, run `kubectl taint node NODE %s-`", cluster, status.JoinTruncated(names), v1alpha1.ClosingTaint)
}

// DescribeStopped returns a message about the stopped Nodes that the manager cannot or must not
// delete, or "" if there are none.
func DescribeStopped(cluster string, found []Node) string {
	var names []string
	failure := ""
	for _, node := range found {
		stays := !node.NeedsDeletion() || node.DeletionFailure != ""
		if node.IsStopped() && node.IsLeftBehind() && stays {
			names = append(names, node.Name)
			failure = cmp.Or(failure, node.DeletionFailure)
		}
	}

	if len(names) == 0 {
		return ""
	}

	message := fmt.Sprintf("Cluster %s has stopped Nodes that Cluster API did not delete with their Machines, usually because they have no provider ID: %s. "+
		"If their hosts were reset or deleted, run `kubectl delete node NODE`. "+howToKeep, cluster, status.JoinTruncated(names))
	if failure != "" {
		message += ". The manager's own deletion failed. " + failure
	}
	return message
}
