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

package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

// installInClusters installs Aether in many workload clusters.
func installInClusters(ctx context.Context, n int) (_ []row, err error) {
	env, manager, err := startFleet(ctx, environment.Options{CoreUnlimited: true})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	workloads, err := startVirtualClusters(ctx, env, n)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, workloads.stop()) }()
	registered, err := workloads.register(ctx, env)
	if err != nil {
		return nil, err
	}
	if err := untilWritesStop(ctx, env); err != nil {
		return nil, err
	}
	for _, s := range workloads.all {
		s.requests.Store(0)
	}
	installed, err := install(ctx, env, registered)
	if err != nil {
		return nil, err
	}
	sample := fmt.Sprintf("%d Clusters with Aether", n)
	memory, err := peakMemory(env, manager, sample)
	var requests []int64
	for _, s := range workloads.all {
		requests = append(requests, s.requests.Load())
	}
	slices.Sort(requests)
	return append([]row{
		{"Time to install Aether in all Clusters", formatDuration(installed), sample},
		{"Requests per Cluster to install Aether", fmt.Sprint(requests[n/2]), "Median of " + sample},
	}, memory...), err
}

// install labels all Clusters and waits until Aether runs in them.
func install(ctx context.Context, env *environment.Environment, clusters []*clusterv1.Cluster) (time.Duration, error) {
	selected := map[string]string{"aether": "yes"}
	addon := &v1alpha1.AetherAddon{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "aether"},
		Spec: v1alpha1.AetherAddonSpec{
			ClusterSelector: metav1.LabelSelector{MatchLabels: selected},
			Rollout:         v1alpha1.Rollout{MaxClusters: 1000},
		},
	}
	if err := env.Client.Create(ctx, addon); err != nil {
		return 0, err
	}
	began := time.Now()
	if err := each(len(clusters), "labeling Clusters", func(i int) error {
		return environment.Edit(ctx, env.Client, clusters[i], func(c *clusterv1.Cluster) { c.Labels = selected })
	}); err != nil {
		return 0, err
	}
	err := until(ctx, 100*time.Millisecond, "Aether runs in all clusters", func(ctx context.Context) (bool, error) {
		err := env.Client.Get(ctx, client.ObjectKeyFromObject(addon), addon)
		ready := int(ptr.Deref(addon.Status.ReadyClusters, 0))
		setActivity("Aether runs in %d of %d clusters", ready, len(clusters))
		return ready == len(clusters) && conditions.IsTrue(addon, v1alpha1.ReadyCondition), err
	})
	if err != nil {
		err = fmt.Errorf("%w; the AetherAddon reports: %s", err, conditions.GetMessage(addon, v1alpha1.ReadyCondition))
	}
	return time.Since(began), err
}
