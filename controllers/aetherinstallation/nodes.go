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
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/pages"
)

const (
	// installedNodesKey is the key in the ApplySet parent ConfigMap that lists the UIDs of the Nodes on which
	// the CNI plugin's installer has started. The list is stored because the plugin stays on a Node even after
	// the agent Pod has been evicted.
	installedNodesKey = "nodes"
	// installedNodesManager is the field manager for the list of Nodes with the CNI plugin. With the usual
	// field manager, an older provider release would delete the list by server-side apply after a rollback.
	installedNodesManager = v1alpha1.AetherFieldManager + "-nodes"

	// evictsSinceAnnotation on that ConfigMap holds the time from which the manager evicts the Pods that start without Aether.
	// It is the first time at which a release that evicts them has seen the installation.
	evictsSinceAnnotation = "5spot.finos.org/evicts-since"

	// nodeRecheckInterval is how often Nodes are listed during an update, or while some have lost or would lose their agent.
	// Polling is needed because this controller does not watch Nodes.
	nodeRecheckInterval = 30 * time.Second
	// snapshotNodesPerSecond limits how often a cluster's Nodes and agent Pods are listed. For example, a
	// cluster of 1000 Nodes is listed at most every 20 seconds, unless the controller is about to write to it.
	snapshotNodesPerSecond = 50
)

// nodeSnapshot holds the Nodes and agent Pods of a workload cluster for the duration of one reconcile.
type nodeSnapshot struct {
	nodes []corev1.Node
	pods  []corev1.Pod
	// installed holds the UIDs of the Nodes that are known to have the CNI plugin.
	installed sets.Set[string]
	// evictsSince is the time in evictsSinceAnnotation. It is zero without the ConfigMap.
	evictsSince time.Time
}

// nodeSummary is the small part of a nodeSnapshot that is kept between reconciles.
type nodeSummary struct {
	// resourceVersion is the version of the agent DaemonSet at the time of the snapshot.
	resourceVersion string
	// takenAt is the time of the snapshot, and notBefore is the earliest time for the next one.
	takenAt, notBefore time.Time
	// boots maps the name of each Node to a text that changes when the Node reboots or is replaced.
	boots map[string]string
	// installedAt is when the agent DaemonSet was created. evictsSince is copied from the snapshot.
	installedAt, evictsSince time.Time
	// lostAgent names the Nodes that have the CNI plugin but can no longer run an agent.
	lostAgent []string
	// canaryNodes are the Nodes on which a test Pod can verify the agents. canaryHash identifies the version
	// of the agent DaemonSet for which they were selected.
	canaryNodes []string
	canaryHash  string
}

// refreshNodesIfDue lists the Nodes and agent Pods again if the agent DaemonSet has changed. The
// DaemonSet's status changes whenever a Node gains or loses an agent, so Nodes and Pods need no watches of
// their own.
func (r *Reconciler) refreshNodesIfDue(ctx context.Context, s *scope, inv *inventory) error {
	if !s.deleting {
		healthy := !r.Clusters.Health(s.key).IsDown
		last, ds := s.state.nodes, inv.members[agentsID]
		dependsOnNodes := len(last.lostAgent) > 0 || isUpdating(inv.agents())
		recheck := dependsOnNodes && time.Since(last.takenAt) >= nodeRecheckInterval
		if ds == nil || (ds.GetResourceVersion() == last.resourceVersion && !recheck) {
			return nil
		}
		if !healthy && last.takenAt.IsZero() {
			return errUnreachable // Until the Nodes have been listed once, it is unknown whether any lost its agent.
		}
		delay := time.Until(last.notBefore)
		if !healthy {
			delay = max(delay, workload.RetryInterval)
		}
		if delay > 0 {
			s.requeueAfter(delay)
			return nil
		}
	}
	return r.Clusters.Do(ctx, s.key, func(live client.Client) error { return s.refreshNodes(ctx, live, inv) })
}

// refreshNodes lists the Nodes and agent Pods, and updates the cluster's nodeSummary. It does nothing if
// this reconcile has already listed them for the same version of the agent DaemonSet.
func (s *scope) refreshNodes(ctx context.Context, live client.Client, inv *inventory) (err error) {
	ds, summary := inv.agents(), &s.state.nodes
	if (ds == nil && !s.deleting) || (ds != nil && s.snapshot != nil && ds.ResourceVersion == summary.resourceVersion) {
		return nil
	}
	if s.snapshot, err = takeSnapshot(ctx, live); err != nil || ds == nil {
		return err
	}

	summary.resourceVersion = ds.ResourceVersion
	summary.takenAt = time.Now()
	summary.notBefore = summary.takenAt.Add(time.Duration(len(s.snapshot.nodes)/snapshotNodesPerSecond) * time.Second)
	summary.installedAt = ds.CreationTimestamp.Time
	summary.evictsSince = s.snapshot.evictsSince
	summary.boots = map[string]string{}
	for i := range s.snapshot.nodes {
		node := &s.snapshot.nodes[i]
		summary.boots[node.Name] = string(node.UID) + "/" + node.Status.NodeInfo.BootID
	}

	summary.lostAgent = s.snapshot.nodesThatLostAgent(ds)

	// If the only updated agent is broken, the canary must not test the old agent of another Node.
	canaryNodes := selectCanaryNodes(s.snapshot.pods)
	if daemonSetProblem(ds) == "" || (fewNodesMissing(ds) && len(canaryNodes) > 0) {
		summary.canaryNodes = canaryNodes
		summary.canaryHash = sourceHash(ds)
	}
	return nil
}

// takeSnapshot lists the Nodes and agent Pods, and updates the record of Nodes that have the CNI plugin.
func takeSnapshot(ctx context.Context, live client.Client) (*nodeSnapshot, error) {
	snapshot := &nodeSnapshot{installed: sets.New[string]()}
	for page, err := range pages.List[corev1.PodList](ctx, live, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: agent.Name}) {
		if err != nil {
			return nil, fmt.Errorf("listing agent Pods: %w", err)
		}
		for _, pod := range page.Items {
			pod.ManagedFields = nil
			snapshot.pods = append(snapshot.pods, pod)
		}
	}

	for page, err := range pages.List[corev1.NodeList](ctx, live) {
		if err != nil {
			return nil, fmt.Errorf("listing Nodes: %w", err)
		}
		for _, node := range page.Items {
			node.ManagedFields = nil
			node.Status = corev1.NodeStatus{NodeInfo: corev1.NodeSystemInfo{BootID: node.Status.NodeInfo.BootID}}
			snapshot.nodes = append(snapshot.nodes, node)
		}
	}

	// Read the list of Nodes with the CNI plugin from the API server. Updating a stale cached copy could drop
	// Nodes from the list.
	stored, err := getParent(ctx, live)
	if err != nil {
		return nil, err
	}

	recorded := sets.New[string]()
	if stored != nil {
		recorded.Insert(splitList(stored.Data[installedNodesKey])...)
	}

	started := nodesWithPod(snapshot.pods, func(pod *corev1.Pod) bool { return installerStarted(pod) && !isUninstaller(pod) })
	for i := range snapshot.nodes {
		if node := &snapshot.nodes[i]; started.Has(node.Name) || recorded.Has(string(node.UID)) {
			snapshot.installed.Insert(string(node.UID))
		}
	}

	if stored == nil {
		return snapshot, nil
	}

	storedSince, _ := time.Parse(time.RFC3339, stored.Annotations[evictsSinceAnnotation]) // An invalid time is replaced.
	snapshot.evictsSince = cmp.Or(storedSince, time.Now().Truncate(time.Second))
	if storedSince.IsZero() || !snapshot.installed.Equal(recorded) {
		record := parentData(installedNodesKey, strings.Join(sets.List(snapshot.installed), ",")).
			WithAnnotations(map[string]string{evictsSinceAnnotation: snapshot.evictsSince.UTC().Format(time.RFC3339)})
		_, err = writeParent(ctx, live, record, installedNodesManager)
	}
	return snapshot, err
}

func (n *nodeSnapshot) hasPlugin(node *corev1.Node) bool { return n.installed.Has(string(node.UID)) }

// nodesThatLostAgent returns the Nodes that have the CNI plugin but no agent, and that the DaemonSet
// no longer targets. The plugin blocks all new Pods on these Nodes.
func (n *nodeSnapshot) nodesThatLostAgent(ds *appsv1.DaemonSet) []string {
	hasAgent := nodesWithPod(n.pods, func(pod *corev1.Pod) bool { return pod.DeletionTimestamp.IsZero() })
	return nodeNames(n.nodes, func(node *corev1.Node) bool {
		lacksAgent := n.hasPlugin(node) && !hasAgent.Has(node.Name)
		return lacksAgent && isExcluded(ds, node)
	})
}

// nodeNames returns the names of the matching Nodes, in order.
func nodeNames(nodes []corev1.Node, matches func(*corev1.Node) bool) (names []string) {
	for i := range nodes {
		if matches(&nodes[i]) {
			names = append(names, nodes[i].Name)
		}
	}
	return names
}

// nodesWithPod returns the names of the Nodes that have at least one matching Pod.
func nodesWithPod(pods []corev1.Pod, matches func(*corev1.Pod) bool) sets.Set[string] {
	names := sets.New[string]()
	for i := range pods {
		if matches(&pods[i]) {
			names.Insert(pods[i].Spec.NodeName)
		}
	}
	return names
}

// installerStarted reports whether an agent Pod's init container has started, and so may have written
// the CNI plugin to the Node.
func installerStarted(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodRunning || slices.ContainsFunc(pod.Status.InitContainerStatuses, func(c corev1.ContainerStatus) bool {
		// When a Pod is deleted, the kubelet reports containers that never started as terminated, without an ID.
		neverStarted := c.State.Waiting != nil || (c.State.Terminated != nil && c.State.Terminated.Reason == "ContainerStatusUnknown")
		return !neverStarted || c.RestartCount > 0 || c.ContainerID != ""
	})
}

// isUninstaller reports whether an agent Pod removes the CNI plugin instead of installing it.
func isUninstaller(pod *corev1.Pod) bool {
	return gate.UninstallsAether(&pod.Spec)
}

func hasTerminated(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}
