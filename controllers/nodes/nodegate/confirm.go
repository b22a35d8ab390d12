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
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// errOutdated means that a release has to wait until a watch has caught up.
var errOutdated = errors.New("the cached objects are outdated")

// dropUnconfirmed returns the changes without the releases that lack evidence, and the reasons for dropping them.
// A release is the removal of a taint. Past the Node's deadline it is kept, marked as unconfirmed, if a failing
// request or watch prevents the confirmation. A gate that cannot read would otherwise hold the Node forever.
func (c *gatedCluster) dropUnconfirmed(ctx context.Context, node *corev1.Node, changes []taintChange) (confirmed []taintChange, reasons error) {
	for _, change := range changes {
		// A release in PhaseExpired is due to the deadline, and relies on no agent or DaemonSet.
		needsEvidence := change.decision.Remove && change.decision.Phase != gate.PhaseExpired
		if !needsEvidence {
			confirmed = append(confirmed, change)
			continue
		}

		err := c.confirmRelease(ctx, change)
		awaitsWatch := errors.Is(err, errOutdated) && !change.hasFailingWatch // A watch that only lags catches up soon.
		cannotConfirm := err != nil && !awaitsWatch
		// This wait starts again when the Node reboots or becomes reachable again.
		change.isUnconfirmed = cannotConfirm && wasGatedForWholeDeadline(change.in)
		if err == nil || change.isUnconfirmed {
			confirmed = append(confirmed, change)
			continue
		}

		reasons = errors.Join(reasons, err)
		c.mu.Lock()
		c.recordAttempt(ctx, node, change, err) // A failed request appears in the NodeGate's status. errOutdated does not.
		c.mu.Unlock()
	}
	return confirmed, reasons
}

// wasGatedForWholeDeadline reports whether the Node has been gated for its whole deadline in this boot. The decision
// cannot tell, because it stops the deadline as soon as the cached objects allow a release.
func wasGatedForWholeDeadline(in gate.Input) bool {
	sinceBoot := in.Now.Sub(in.State.Startup.At)
	gatedInThisBoot := min(in.State.GatedFor(in.Now), sinceBoot)
	return gatedInThisBoot >= in.Deadline()
}

// confirmRelease returns an error if the removal of a taint relies on cached objects that may be outdated. A watch can
// lag without reporting an error, so it queries the API server. If the Node is released because its agents are Ready,
// it reads their Pods. If the gate does not apply to the Node or its taint is not tolerated, it reads the DaemonSets.
func (c *gatedCluster) confirmRelease(ctx context.Context, change taintChange) error {
	switch {
	case change.decision.Phase == gate.PhaseAgentReady:
		return c.withClient(ctx, func(live client.Client) error { return confirmAgents(ctx, live, change) })
	case change.hasFailingWatch:
		return errOutdated // This release can also depend on cached objects that are not read again, such as Pods.
	case change.decision.Phase == gate.PhaseNotTolerated:
		return c.withClient(ctx, func(live client.Client) error { return confirmNoDaemonSetChanged(ctx, live, change) })
	default: // PhaseNotEligible: the gate does not apply to the Node.
		return c.withClient(ctx, func(live client.Client) error { return confirmDaemonSets(ctx, live, change) })
	}
}

// confirmNoDaemonSetChanged returns errOutdated if a DaemonSet has been edited or deleted since it was cached. It checks
// the whole cluster, because the blocked DaemonSet can belong to another gate or to Aether.
func confirmNoDaemonSetChanged(ctx context.Context, live client.Reader, c taintChange) error {
	list := &appsv1.DaemonSetList{}
	if err := live.List(ctx, list); err != nil {
		return fmt.Errorf("reading the DaemonSets: %w", err)
	}

	for _, cached := range c.in.ClusterDaemonSets {
		isCurrent := func(ds appsv1.DaemonSet) bool { return ds.UID == cached.UID && ds.Generation == cached.Generation }
		if !slices.ContainsFunc(list.Items, isCurrent) {
			return errOutdated
		}
	}
	return nil
}

// confirmDaemonSets returns errOutdated if one of the gate's DaemonSets has been created or edited since it was cached.
func confirmDaemonSets(ctx context.Context, live client.Reader, c taintChange) error {
	for _, entry := range c.entries {
		list := &appsv1.DaemonSetList{}
		if err := live.List(ctx, list, client.InNamespace(entry.Namespace)); err != nil {
			return fmt.Errorf("reading the DaemonSets in namespace %s: %w", entry.Namespace, err)
		}
		for _, ds := range list.Items {
			isCached := slices.ContainsFunc(c.daemonSets, func(cached requiredDaemonSet) bool {
				return cached.UID == ds.UID && cached.Generation == ds.Generation
			})
			if !isCached && gate.MatchesDaemonSet(entry, &ds) {
				return errOutdated
			}
		}
	}
	return nil
}

// confirmAgents repeats a decision with the current state of the agents that were Ready. It returns errOutdated if the
// taint would no longer be removed.
func confirmAgents(ctx context.Context, live client.Reader, c taintChange) error {
	in := c.in
	in.Agents = slices.Clone(in.Agents)
	for i, cached := range in.Agents {
		if cached.IsDown() {
			continue // The Node does not need this agent, or it would not be released.
		}
		current, err := readAgent(ctx, live, in.Node.Name, c.daemonSets[i], cached.Pods)
		if err != nil {
			return err
		}
		in.Agents[i] = current
	}

	if !gate.Decide(in).Remove {
		return errOutdated
	}
	return nil
}

// readAgent reads those Pods of an agent that the cache knows again from the API server, and the CSINode if it is
// required. It lists them by name, which needs only the permissions of the watches.
func readAgent(ctx context.Context, live client.Reader, node string, ds requiredDaemonSet, cached []gate.Pod) (gate.Agent, error) {
	var pods []corev1.Pod
	for _, pod := range cached {
		list := &corev1.PodList{}
		if err := live.List(ctx, list, client.InNamespace(ds.Namespace), named(pod.Name)); err != nil {
			return gate.Agent{}, fmt.Errorf("reading Pod %s/%s: %w", ds.Namespace, pod.Name, err)
		}
		pods = append(pods, list.Items...)
	}

	agent := gate.NewAgent(ds.DaemonSet, pods)
	agent.MinReady = ds.minReady
	if ds.csiDriver == "" {
		return agent, nil
	}

	list := &storagev1.CSINodeList{}
	if err := live.List(ctx, list, named(node)); err != nil {
		return gate.Agent{}, fmt.Errorf("reading CSINode %s: %w", node, err)
	}

	var csiNode *storagev1.CSINode
	if len(list.Items) > 0 {
		csiNode = &list.Items[0]
	}

	agent.RequireCSIDriver(ds.csiDriver, csiNode)
	return agent, nil
}

// named limits a list to one object. That is as cheap as a get request, and needs only the permissions of the watches.
func named(name string) client.MatchingFields {
	return client.MatchingFields{metav1.ObjectNameField: name}
}
