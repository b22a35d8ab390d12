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
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

const (
	// wholeCluster is the item of the queue that stands for a review. No Node can have that name.
	wholeCluster = "/cluster"
	// reviewDelay lets the changes of many Nodes share one review.
	reviewDelay = time.Second
)

var longestGated = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Namespace: "caap5spot", Name: "aether_longest_gated_seconds",
	Help: "Age of the oldest startup taint of Aether in a Cluster that has no available guard, and otherwise 0. A Node counts only since it was last unreachable.",
}, []string{"object_namespace", "cluster_name"})

func init() { metrics.Registry.MustRegister(longestGated) }

// review holds the findings of the last review.
type review struct {
	inputs sharedInputs
	// replacesGuard and isKnown are the results of [Standby.ReplacesGuard].
	replacesGuard, isKnown bool
	// isHistoryLoaded is true once the stored history has been read. savedHistory is its size at the last write.
	isHistoryLoaded bool
	savedHistory    int
}

// sharedInputs holds the inputs whose change can affect the taints of all Nodes.
type sharedInputs struct {
	agentsUID          types.UID
	agentsGeneration   int64
	maxClosed          intstr.IntOrString
	mayWrite, isLeader bool
	historySize        int
}

// review does the work that concerns the whole cluster. It sends a request only for the history of Nodes that are older than Aether.
func (s *Standby) review(ctx context.Context) (requeueAfter time.Duration, err error) {
	s.notifyOfChange()
	if !s.isCurrent() {
		return gate.RecheckInterval, nil
	}

	// The history only affects older Nodes, so its failure must not leave the others unguarded.
	historyErr := s.syncHistory(ctx)

	inputs := s.sharedInputs()
	isInitialized := s.replica.Store.Initialized.Load()
	if !isInitialized {
		if err := s.replica.Initialize(ctx, host{s}, s.nodes.Store.ListKeys(), s.options.Clock.Now()); err != nil {
			return 0, err
		}
	}
	if !isInitialized || inputs != s.reviewed.inputs {
		s.reviewed.inputs = inputs
		for _, name := range s.nodes.Store.ListKeys() {
			s.queue.Add(name)
		}
	}
	return s.exportLongestGated(), historyErr
}

func (s *Standby) notifyOfChange() {
	replacesGuard, isKnown := s.ReplacesGuard()
	if replacesGuard == s.reviewed.replacesGuard && isKnown == s.reviewed.isKnown {
		return
	}

	s.reviewed.replacesGuard = replacesGuard
	s.reviewed.isKnown = isKnown
	s.options.OnChange()
}

func (s *Standby) sharedInputs() sharedInputs {
	inputs := sharedInputs{maxClosed: host{s}.Limit(), mayWrite: s.mayWrite(), isLeader: host{s}.IsLeader(), historySize: s.replica.History.Size()}
	applied, _ := s.options.Applied()
	if applied.Agents != nil {
		inputs.agentsUID = applied.Agents.UID
		inputs.agentsGeneration = applied.Agents.Generation
	}
	return inputs
}

// syncHistory reads once which of the older Nodes have had a Ready agent. It saves new entries only while no guard does that.
func (s *Standby) syncHistory(ctx context.Context) error {
	history := &s.replica.History
	size := history.Size()
	needsSave := size > s.reviewed.savedHistory && host{s}.IsLeader()
	needsLoad := !s.reviewed.isHistoryLoaded && s.hasNodesOlderThanAgents()
	if !needsSave && !needsLoad {
		return nil
	}

	err := s.options.Clusters.Do(ctx, s.options.Cluster, func(live client.Client) error {
		if !needsSave {
			return history.Load(ctx, live)
		}
		nodes := lists.Map(s.cachedNodes(), func(node *corev1.Node) corev1.Node { return *node })
		return history.Sync(ctx, live, live, nodes)
	})
	if err != nil {
		return err
	}

	s.reviewed.isHistoryLoaded = true
	if needsSave {
		s.reviewed.savedHistory = size
	}
	return nil
}

func (s *Standby) hasNodesOlderThanAgents() bool {
	applied, _ := s.options.Applied()
	return applied.Agents != nil && slices.ContainsFunc(s.cachedNodes(), func(node *corev1.Node) bool {
		return node.CreationTimestamp.Before(&applied.Agents.CreationTimestamp)
	})
}

// exportLongestGated sets the metric that an available guard would export, and returns when to update it.
func (s *Standby) exportLongestGated() (requeueAfter time.Duration) {
	gauge := longestGated.WithLabelValues(s.options.Cluster.Namespace, s.options.Cluster.Name)
	gated, longest, _ := s.replica.Store.GatedStats(s.options.Clock.Now())
	isLeader := host{s}.IsLeader()
	if gated == 0 || !isLeader {
		gauge.Set(0)
		return 0
	}

	gauge.Set(longest.Seconds())
	return gate.RecheckInterval
}
