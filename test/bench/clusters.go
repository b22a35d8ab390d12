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
	"os"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/controlplane"
)

// installInClusters connects the manager to many workload clusters and installs Aether in all of them.
func installInClusters(ctx context.Context, n int) (_ []row, err error) {
	env, manager, err := startFleet(ctx, environment.Options{CoreUnlimited: true})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	virtualClusters, stop, err := startClusters(ctx, env, n)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, stop()) }()
	registered, began := make([]*clusterv1.Cluster, n), time.Now()
	if err := each(n, "registering Clusters", func(i int) (err error) {
		registered[i], err = env.Register(ctx, virtualClusters[i].name, virtualClusters[i].config)
		return err
	}); err != nil {
		return nil, err
	}
	if err := until(ctx, 100*time.Millisecond, "the manager is connected to all Clusters", func(context.Context) (bool, error) {
		connected := 0
		for _, s := range virtualClusters {
			// The first probe validates the kubeconfig, and the second checks the established connection.
			if s.probes.Load() >= 2 {
				connected++
			}
		}
		setActivity("the manager is connected to %d of %d Clusters", connected, n)
		return connected == n, nil
	}); err != nil {
		return nil, err
	}
	connected := time.Since(began)
	sample := fmt.Sprintf("%d Clusters", n)
	before, err := peakMemory(env, manager, sample+" without Aether")
	if err != nil {
		return nil, err
	}
	for _, s := range virtualClusters {
		s.requests.Store(0)
	}
	installed, err := install(ctx, env, registered)
	if err != nil {
		return nil, err
	}
	after, err := peakMemory(env, manager, sample+" with Aether")
	if err != nil {
		return nil, err
	}
	var requests []int64
	for _, s := range virtualClusters {
		requests = append(requests, s.requests.Load())
	}
	slices.Sort(requests)
	return slices.Concat([]row{
		{"Time to connect to all Clusters", formatDuration(connected), sample},
		{"Time to install Aether in all Clusters", formatDuration(installed), sample},
		{"Requests per Cluster to install Aether", fmt.Sprint(requests[n/2]), "Median of " + sample},
	}, before, after), nil
}

// startClusters starts one API server and the given number of virtual clusters on it.
func startClusters(ctx context.Context, env *environment.Environment, size int) (_ []*virtualCluster, stop func() error, err error) {
	server, err := controlplane.Start(ctx, controlplane.Options{Name: "clusters", SharedEtcd: env.Management, Out: os.Stderr})
	if err != nil {
		return nil, nil, err
	}
	var virtualClusters []*virtualCluster
	play := func() {}
	stop = func() error {
		play()
		return errors.Join(closeAll(virtualClusters), server.Stop())
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, stop())
		}
	}()
	c, err := client.NewWithWatch(server.Config(), client.Options{Scheme: environment.NewScheme()})
	if err != nil {
		return nil, nil, err
	}
	if play, err = environment.SimulateRollouts(ctx, c, 3); err != nil {
		return nil, nil, err
	}
	for i := range size {
		s, err := startVirtualCluster(server.Config(), fmt.Sprintf("c%03d", i))
		if err != nil {
			return nil, nil, err
		}
		virtualClusters = append(virtualClusters, s)
	}
	return virtualClusters, stop, each(size, "creating Namespaces", func(i int) error {
		return c.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: metav1.NamespaceDefault + virtualClusters[i].suffix}})
	})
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
