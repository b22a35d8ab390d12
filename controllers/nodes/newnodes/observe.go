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

package newnodes

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// declarationSlack is how much older than the declaration of its taints a starting Node may be, and still get the hold.
// The taints of a pool that is created together with its ScheduledPool can be a moment late.
const declarationSlack = time.Minute

// scope holds what one reconcile has read from the management cluster.
type scope struct {
	cluster *clusterv1.Cluster
	// machines are shared with the cache.
	machines []clusterv1.Machine
	// hasAether is false during an uninstall. hasInstallation stays true, because Nodes can still be open or held.
	hasAether, hasInstallation bool
}

func (s scope) key() client.ObjectKey { return client.ObjectKeyFromObject(s.cluster) }

func (s scope) isPaused() bool { return ptr.Deref(s.cluster.Spec.Paused, false) }

func (r *Reconciler) readScope(ctx context.Context, cluster *clusterv1.Cluster) (s scope, err error) {
	s.cluster = cluster
	s.machines, err = index.ListMachines(ctx, r.Client, s.key())
	if err != nil {
		return s, fmt.Errorf("listing Machines: %w", err)
	}

	installation := &v1alpha1.AetherInstallation{} // It has the name of its Cluster.
	err = r.Client.Get(ctx, s.key(), installation, client.UnsafeDisableDeepCopy)
	s.hasInstallation = err == nil
	s.hasAether = s.hasInstallation && installation.DeletionTimestamp.IsZero()
	return s, availability.Ignore(client.IgnoreNotFound(err))
}

// getsTaints reports whether new Nodes of the Cluster can get a taint from the manager. Otherwise, the controller must not
// connect to that Cluster.
func (r *Reconciler) getsTaints(ctx context.Context, s scope) (bool, error) {
	if s.hasInstallation {
		return true, nil
	}

	hasGates, err := r.Gates.Runs(ctx, s.cluster)
	if hasGates || availability.Ignore(err) != nil {
		return hasGates, availability.Ignore(err)
	}
	return r.haveDeclaredTaints(ctx, s.machines)
}

// observe returns the situation of a Node, as far as the caches show it.
func (r *Reconciler) observe(ctx context.Context, s scope, state *clusterState, node *corev1.Node) (situation, error) {
	found := situation{node: node, now: r.Clock.Now()}
	found.milestones = state.observeMilestones(node, found.now)

	if taints.IsHeldAutomatically(node) && util.IsNodeReady(node) {
		pending, err := r.Gates.PendingGates(ctx, s.cluster, node)
		found.awaitsGates = len(pending) > 0 || err != nil
	}

	if taints.WasApplied(node) { // If that write has kept the hold, the same controller ends it.
		found.awaitsDeclared = taints.IsHeldAutomatically(node)
		return found, nil
	}

	machine := machineOf(s.machines, node)
	if machine == nil {
		// A Node that has registered with the hold can have any name. It can also belong to another Cluster object that adds
		// workers to the same cluster, so only the end of its own Machine ends its hold early.
		mayBeOwn := object.AnyItem(s.machines, awaitsHeldNode)
		found.awaitsDeclared = mayBeOwn || !state.nodes[node.UID].hadMachine
		found.mayHold = mayBeOwn && !found.held.IsZero() && !s.isPaused()
		return found, nil
	}

	state.markLinked(node)
	record, err := r.initialTaintsOf(ctx, machine)
	if record == nil {
		return found, err
	}

	isPaused, err := r.isPaused(ctx, machine)
	found.awaitsDeclared = true
	found.mayHold = !isPaused && !s.isPaused() && node.CreationTimestamp.Add(declarationSlack).After(record.Since)
	return found, err
}

// addNeeds adds what only the workload cluster's DaemonSets and Pods show.
func (r *Reconciler) addNeeds(ctx context.Context, s scope, state *clusterState, found situation) (_ situation, err error) {
	node, shared := found.node, state.reads
	if s.hasAether && !taints.IsHeldOnRequest(node) {
		found.aetherGivesWay, err = shared.aetherGivesWay(ctx, node)
		if err != nil {
			return found, err
		}
	}

	if isStarting(node) {
		found.needed, err = shared.findNeeded(ctx, obstaclesOf(found), state.attemptsOf(node), found.now)
	}

	// A webhook's Pod cannot help a Node that is not Ready, and must tolerate the declared taints of one that is.
	awaitsTaints := taints.IsHeld(node) || found.wantsHold()
	if err != nil || found.needed != "" || awaitsTaints || !isRecent(node, found.now) {
		return found, err
	}

	agents := r.Gates.MissingAgents(s.key(), node.Name)
	if found.aetherGivesWay {
		agents = append(agents, gate.AetherDaemonSet)
	}
	found.needed, err = shared.findWebhook(ctx, node, agents, found.hasPassed(found.agentsDue, maxAdmission))
	return found, err
}
