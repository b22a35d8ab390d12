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

package aetherinstallation

import (
	"cmp"
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// syncOutcome classifies the result of syncObjects.
type syncOutcome int

const (
	// syncComplete means that the workload cluster has the desired objects.
	syncComplete syncOutcome = iota + 1
	// syncThrottled means that nothing was applied because of a short rate limit.
	syncThrottled
	// syncBlocked means that nothing can be applied until the cluster or the spec changes.
	syncBlocked
)

// syncResult is the result of syncObjects.
type syncResult struct {
	outcome syncOutcome
	// inventory holds the objects after a complete sync.
	inventory *inventory
	// foreignAgent is set if an uninstall has skipped the Nodes, because that agent has replaced this provider's.
	foreignAgent *appsv1.DaemonSet
	// reason and message explain a blocked sync in the Applied condition.
	reason, message string
	// retryAfter is the delay before the next attempt. It is zero if a watch event will trigger it.
	retryAfter time.Duration
}

// reportIncompleteSync schedules the retry of a throttled or blocked sync, and sets Applied if it is blocked.
func (s *scope) reportIncompleteSync(result syncResult) statusAction {
	s.requeueAfter(result.retryAfter)
	if result.outcome == syncThrottled {
		return skipStatusUpdate
	}
	if result.reason == v1alpha1.OwnedByOthersReason {
		// The last report on the Pods may be that of an agent that has been replaced.
		for _, conditionType := range []string{v1alpha1.AgentsReadyCondition, v1alpha1.GuardReadyCondition} {
			s.setCondition(conditionType, metav1.ConditionUnknown, result.reason, "See the condition "+v1alpha1.AppliedCondition)
		}
	}

	s.markNotApplied(result.reason, result.message)
	return updateStatus
}

// syncObjects makes the workload cluster contain exactly the desired objects for the rendered manifests.
// It checks the watch cache first, and reads the objects from the API server only if they seem to differ.
func (r *Reconciler) syncObjects(ctx context.Context, s *scope, rendered []*unstructured.Unstructured) (result syncResult, err error) {
	healthy := !r.Clusters.Health(s.key).IsDown
	if s.deleting { // An uninstall lists the Nodes on every reconcile, so cached data is not enough.
		if !healthy {
			return syncResult{}, errUnreachable
		}
		if delay := time.Until(s.state.nodes.notBefore); delay > 0 {
			return syncResult{outcome: syncThrottled, retryAfter: delay}, nil
		}
	}

	inv, cacheErr := r.cachedInventory(ctx, s)
	if cacheErr == nil {
		if err := r.refreshNodesIfDue(ctx, s, inv); err != nil {
			return syncResult{}, err
		}
		if _, inSync, err := s.compare(inv, rendered); err != nil || inSync {
			return syncResult{outcome: syncComplete, inventory: inv}, err
		}
	}
	if !healthy {
		return syncResult{}, errUnreachable
	}
	if delay := time.Until(s.state.drift.lastCorrection.Add(minDriftDelay)); delay > 0 {
		return syncResult{outcome: syncThrottled, retryAfter: delay}, nil
	}

	cacheEmpty := cacheErr == nil && inv.parent == nil && len(inv.members) == 0
	err = r.Clusters.Do(ctx, s.key, func(live client.Client) (err error) {
		// The cache may lag behind this controller's writes. Before the first installation, there are none.
		current := cacheEmpty && !s.state.cache.written
		if !current && cacheErr == nil && !s.deleting {
			if current, err = inv.confirm(ctx, live); err != nil {
				return err
			}
		}
		if !current {
			if inv, err = readInventory(ctx, live, true); err != nil {
				return err
			}
		}
		result, err = r.syncLive(ctx, s, live, inv, rendered)
		return err
	})
	return result, err
}

// syncLive applies the desired objects unless that would be unsafe. The inventory must be up to date.
func (r *Reconciler) syncLive(ctx context.Context, s *scope, live client.Client, inv *inventory, rendered []*unstructured.Unstructured) (syncResult, error) {
	// Save which Nodes have the CNI plugin now. That is derived from the status of the agent Pods, which the
	// update below may replace.
	if err := s.refreshNodes(ctx, live, inv); err != nil {
		return syncResult{}, err
	}

	complete := syncResult{outcome: syncComplete, inventory: inv}
	desired, inSync, err := s.compare(inv, rendered)
	if err != nil || inSync || (s.deleting && !s.mayHaveHadAgents(inv)) {
		return complete, err
	}

	agents, err := readAgents(ctx, live)
	if err != nil {
		return syncResult{}, err
	}

	if inv.agents() == nil {
		inv.unadoptedAgents = agents.own
	}
	replaced := agents.foreign != nil && agents.own == nil
	if s.deleting && replaced {
		complete.foreignAgent = agents.foreign
		return complete, nil
	}

	conflict, err := s.findConflict(ctx, live, inv, agents, desired)
	if err != nil {
		return syncResult{}, err
	}
	if conflict != "" {
		return syncResult{outcome: syncBlocked, reason: v1alpha1.OwnedByOthersReason, message: conflict, retryAfter: ownerRecheckInterval}, nil
	}
	if o := inv.firstTerminating(desired); o != nil {
		return syncResult{
			outcome: syncBlocked, reason: v1alpha1.BeingDeletedReason,
			message: displayName(o) + " is being deleted by another user or controller; it will be recreated when the deletion completes",
		}, nil
	}
	loss, err := s.findAgentLoss(ctx, live, inv, findAgents(desired))
	if err != nil {
		return syncResult{}, err
	}
	if loss != "" {
		return syncResult{outcome: syncBlocked, reason: v1alpha1.NodesWouldLoseAgentReason, message: loss, retryAfter: nodeRecheckInterval}, nil
	}

	s.state.cache.written = true
	return complete, r.applyAndPrune(ctx, s, live, inv, desired)
}

// findAgentLoss returns a message that names the Nodes that would lose their agent if next were applied, or "".
func (s *scope) findAgentLoss(ctx context.Context, live client.Client, inv *inventory, next *appsv1.DaemonSet) (_ string, err error) {
	if s.deleting || !placementChanged(cmp.Or(inv.agents(), inv.unadoptedAgents), next) {
		return "", nil
	}
	if s.snapshot == nil { // refreshNodes lists the Nodes only for a DaemonSet in the ApplySet.
		if s.snapshot, err = takeSnapshot(ctx, live); err != nil {
			return "", err
		}
	}
	names := nodesLosingAgent(next, s.snapshot.nodes, s.snapshot.pods)
	if len(names) == 0 {
		return "", nil
	}

	reinstall := "delete AetherInstallation " + s.installation.Name + " to uninstall and reinstall Aether"
	if !s.mayHaveHadAgents(inv) { // Deleting the AetherInstallation would leave these agents in place.
		// The order matters: a Node without a started agent does not block the spec, so a check during the uninstall would apply it.
		reinstall = "first deselect the Cluster and wait until AetherInstallation " + s.installation.Name + " is gone, " +
			"then uninstall the agents that were installed with kustomize, and select the Cluster again"
	}
	return fmt.Sprintf("The spec was not applied because some Nodes would lose their agent and could no longer start Pods. "+
		"Include them in spec.agent.tolerations or in the patch that excludes them, or %s. Nodes: %s", reinstall, status.JoinTruncated(names)), nil
}

// compare computes the desired objects and reports whether the inventory matches them. An object whose
// drift correction is backing off counts as matching, except during an uninstall, which must finish.
func (s *scope) compare(inv *inventory, rendered []*unstructured.Unstructured) (desired []*unstructured.Unstructured, inSync bool, err error) {
	if desired, err = s.desiredObjects(inv, rendered); err != nil {
		return nil, false, err
	}
	if !s.deleting {
		s.state.drift.deferCorrections(inv, desired)
	}
	return desired, inv.matchesAll(desired) && len(inv.usedCNIDirs(desired)) == len(inv.recordedCNIDirs()), nil
}
