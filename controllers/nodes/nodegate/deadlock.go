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
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

const (
	// maxListedPods limits one request for unscheduled Pods, of which maxBlockedPods are reported.
	maxListedPods  = 500
	maxBlockedPods = 3
	// blockedPodsMaxAge is how long a search is reused for Nodes that are released together.
	blockedPodsMaxAge = time.Minute
)

// blockedPods is the result of a search for Pods that a gate's taint blocks.
type blockedPods struct {
	names string
	at    time.Time
}

// diagnoseDeadlock adds the Pods that the taint blocks to a change that releases a Node at its deadline. It must run
// before the write, after which they are scheduled. If the search fails, the Node is released anyway.
func (c *gatedCluster) diagnoseDeadlock(ctx context.Context, change *taintChange) {
	if !change.decision.Remove || change.decision.Phase != gate.PhaseExpired {
		return
	}

	g := change.owner
	isRecent := func(b blockedPods) bool { return change.in.Now.Sub(b.at) < blockedPodsMaxAge }
	c.mu.Lock()
	found := g.blocked
	c.mu.Unlock()
	if !isRecent(found) {
		found = blockedPods{at: change.in.Now}
		if err := c.withClient(ctx, func(live client.Client) (err error) {
			found.names, err = findBlockedPods(ctx, live, change.in, change.decision)
			return err
		}); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to list the Pods that the taint blocks", "NodeGate", klog.KRef(c.cluster.Namespace, change.in.Name))
		}
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	first := !isRecent(g.blocked) // Another worker may have searched at the same time.
	if first {
		g.blocked = found
	}

	change.decision.State.Startup.BlockedPods = g.blocked.names
	g.store.Update(change.in.Node, func(s *gate.NodeState) { s.Startup.BlockedPods = g.blocked.names })
	if first {
		// The status misses a deadlock that the release ends within seconds.
		c.gateEvents.Eventf(g.object, corev1.EventTypeWarning, unprotectedReason(g.policy, gate.PhaseExpired),
			"Cluster %s, Node %s: %s", c.cluster.Name, change.in.Node.Name, unprotectedMessage(change.in, change.decision))
	}
}

// findBlockedPods names the unscheduled Pods in an agent's namespace that the taint keeps off the Node, such as its
// operator. Nothing declares which of them the agent needs, so it prefers similar names, then high priorities.
func findBlockedPods(ctx context.Context, live client.Reader, in gate.Input, d gate.Decision) (string, error) {
	for _, a := range d.WaitingFor {
		agent := a.DaemonSet
		list := &corev1.PodList{}
		if err := live.List(ctx, list, client.InNamespace(agent.Namespace), client.MatchingFields{"spec.nodeName": ""}, client.Limit(maxListedPods)); err != nil {
			return "", err
		}
		pods := slices.DeleteFunc(list.Items, func(p corev1.Pod) bool { return !in.Key.Blocks(&p, in.Node) })
		slices.SortStableFunc(pods, func(a, b corev1.Pod) int {
			return cmp.Or(commonPrefix(b.Name, agent.Name)-commonPrefix(a.Name, agent.Name), cmp.Compare(ptr.Deref(b.Spec.Priority, 0), ptr.Deref(a.Spec.Priority, 0)))
		})
		var names []string
		for i := range min(len(pods), maxBlockedPods) {
			names = append(names, pods[i].Namespace+"/"+pods[i].Name)
		}
		if len(names) > 0 {
			return strings.Join(names, ", "), nil
		}
	}
	return "", nil
}

func commonPrefix(a, b string) (length int) {
	for length < min(len(a), len(b)) && a[length] == b[length] {
		length++
	}
	return length
}
