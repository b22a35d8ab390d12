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

package guard

import (
	"cmp"
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// nodeNameField is the field selector for the Pods on a Node. The cache has an index with the same
// name, so one List call works against both the cache and the API server.
const nodeNameField = "spec.nodeName"

// host is the [replica.Host] of a guard Pod.
type host struct{ *Reconciler }

func (h host) ReadCached(ctx context.Context, node string) (replica.Objects, error) {
	return h.read(ctx, h.client, node)
}

func (h host) ReadLive(ctx context.Context, node string) (replica.Objects, error) {
	return h.read(ctx, h.live, node)
}

// read reads a Node and then its Pods. The DaemonSet always comes from the cache.
func (h host) read(ctx context.Context, reader client.Reader, name string) (replica.Objects, error) {
	objects := replica.Objects{Node: &corev1.Node{}}
	if err := reader.Get(ctx, client.ObjectKey{Name: name}, objects.Node); err != nil {
		return objects, fmt.Errorf("reading Node %s: %w", name, err)
	}

	pods := &corev1.PodList{}
	if err := reader.List(ctx, pods, client.InNamespace(agent.Namespace), client.MatchingFields{nodeNameField: name}); err != nil {
		return objects, fmt.Errorf("reading the agent's Pods on Node %s: %w", name, err)
	}

	ds := &appsv1.DaemonSet{}
	err := h.client.Get(ctx, gate.AetherDaemonSet, ds)
	switch {
	case err == nil:
		objects.Agents = []gate.Agent{gate.NewAgent(ds, pods.Items)}
	case !apierrors.IsNotFound(err):
		return objects, fmt.Errorf("reading the agent's DaemonSet: %w", err)
	}
	return objects, nil
}

func (h host) Write(ctx context.Context, node *corev1.Node, change func(*corev1.Node)) (*corev1.Node, error) {
	return taints.Write(ctx, h.client, node, agent.GuardName, change)
}

func (h host) Limit() intstr.IntOrString {
	return cmp.Or(h.MaxClosed, &replica.DefaultMaxClosed).IntOrString
}

func (h host) Emit(report replica.Report) {
	if report.AddReason != "" {
		taintsAdded.WithLabelValues(string(report.AddReason)).Inc()
	}
	h.recorder.Event(report.Node, report.Type, report.Reason, report.Message)
}

func (h host) IsLeader() bool {
	select {
	case <-h.elected:
		return true
	default:
		return false
	}
}

func (h host) WriteDelay(in gate.Input, d gate.Decision) time.Duration {
	if h.IsLeader() {
		return 0
	}
	return standbyWait(d, in.Now)
}

// standbyDelay is how long a non-leader replica waits for the leader to taint a new or rebooted Node
// before adding the taint itself. The leader may have gone down with the rebooted Node, and waiting for
// its lease to expire would take too long.
const standbyDelay = 900 * time.Millisecond // The goal is to taint within 1s; this leaves 100ms for the API call.

// standbyWait returns how long a non-leader replica should wait for the leader to change the Node's taint.
// The wait ends only for new and rebooted Nodes. Removing a taint is left to the leader. So is tainting a
// Node for a missing agent, because replicas that count tainted Nodes separately could exceed maxClosed.
func standbyWait(d gate.Decision, now time.Time) time.Duration {
	if d.AddReason == gate.ReasonAgentMissing || d.Remove {
		return gate.RecheckInterval
	}
	return d.State.Startup.At.Add(standbyDelay).Sub(now)
}
