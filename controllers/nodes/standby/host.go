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

package standby

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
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

// host is the [replica.Host] of the manager.
type host struct{ *Standby }

func (h host) ReadCached(_ context.Context, name string) (replica.Objects, error) {
	objects := replica.Objects{Node: h.cachedNode(name)}
	if objects.Node == nil {
		return objects, apierrors.NewNotFound(corev1.Resource("nodes"), name)
	}

	applied, _ := h.options.Applied()
	if applied.Agents != nil {
		objects.Agents = []gate.Agent{gate.NewAgent(applied.Agents, h.cachedPods(name))}
	}
	return objects, nil
}

// ReadLive reads the DaemonSet beside the other objects, because the scheduler does not wait for the taint.
func (h host) ReadLive(ctx context.Context, name string) (objects replica.Objects, err error) {
	err = h.options.Clusters.Do(ctx, h.options.Cluster, func(live client.Client) error {
		node, pods, ds := &corev1.Node{}, &corev1.PodList{}, &appsv1.DaemonSet{}

		var requests errgroup.Group
		requests.Go(func() error { return client.IgnoreNotFound(live.Get(ctx, gate.AetherDaemonSet, ds)) })
		requests.Go(func() error {
			if err := live.Get(ctx, client.ObjectKey{Name: name}, node); err != nil {
				return err
			}
			return live.List(ctx, pods, client.InNamespace(agent.Namespace), client.MatchingFields{"spec.nodeName": name})
		})
		if err := requests.Wait(); err != nil {
			return fmt.Errorf("reading Node %s and its agent: %w", name, err)
		}

		objects.Node = node
		if ds.Name != "" {
			objects.Agents = []gate.Agent{gate.NewAgent(ds, pods.Items)}
		}
		return nil
	})
	return objects, err
}

func (h host) Write(ctx context.Context, node *corev1.Node, change func(*corev1.Node)) (written *corev1.Node, err error) {
	err = h.options.Clusters.Do(ctx, h.options.Cluster, func(live client.Client) (err error) {
		written, err = taints.Swap(ctx, live, node, fieldManager, change)
		return err
	})
	return written, err
}

func (h host) Limit() intstr.IntOrString {
	applied, _ := h.options.Applied()
	return maxClosedOf(applied.Guard)
}

// WriteDelay applies the rules in the package comment. The first case that matches wins.
func (h host) WriteDelay(in gate.Input, d gate.Decision) time.Duration {
	switch {
	case !h.mayWrite():
		return gate.RecheckInterval
	case d.Remove:
		return 0
	case taints.IsHeld(in.Node):
		return gate.RecheckInterval
	case d.AddReason == gate.ReasonAgentMissing && h.isGuardAvailable():
		return gate.RecheckInterval
	default:
		return 0
	}
}

func (h host) IsLeader() bool { return h.mayWrite() && !h.isGuardAvailable() }

// Emit reports the taint of a start as a Normal Event, because every wake causes it.
func (h host) Emit(report replica.Report) {
	if report.AddReason == gate.ReasonNewNode || report.AddReason == gate.ReasonReboot {
		report.Type = corev1.EventTypeNormal
	}
	h.recorder.Event(report.Node, report.Type, report.Reason, report.Message)
}

// mayWrite is also false in a cluster that has none of the manager's workloads. A taint there belongs to someone else.
func (s *Standby) mayWrite() bool {
	applied, _ := s.options.Applied()
	return applied != Applied{} && s.options.MayWrite()
}
