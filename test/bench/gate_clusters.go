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
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
)

// gateClusters measures memory while one NodeGate watches a DaemonSet in many Clusters.
func gateClusters(ctx context.Context, n int) (_ []row, err error) {
	env, manager, err := startFleet(ctx, environment.Options{CoreUnlimited: true})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	clusters, stop, err := startClusters(ctx, env, n)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, stop()) }()
	daemonSet := environment.DaemonSet("cni")
	daemonSet.Namespace = metav1.NamespaceDefault
	if err := each(n, "registering Clusters", func(i int) error {
		cfg := rest.CopyConfig(clusters[i].config)
		cfg.ContentType = runtime.ContentTypeJSON
		c, err := client.New(cfg, client.Options{Scheme: env.Client.Scheme(), Mapper: env.Client.RESTMapper()})
		if err != nil {
			return err
		}
		_, err = env.Register(ctx, clusters[i].name, clusters[i].config)
		return errors.Join(err, c.Create(ctx, daemonSet.DeepCopy()))
	}); err != nil {
		return nil, err
	}
	gate := environment.NodeGate(daemonSet)
	if err := errors.Join(env.Client.Create(ctx, gate), until(ctx, time.Second, "the gate is Ready in all Clusters", func(ctx context.Context) (bool, error) {
		err := env.Client.Get(ctx, client.ObjectKeyFromObject(gate), gate)
		setActivity("%s", conditions.GetMessage(gate, v1alpha1.ReadyCondition))
		return int(ptr.Deref(gate.Status.Clusters, 0)) == n && conditions.IsTrue(gate, v1alpha1.ReadyCondition), err
	})); err != nil {
		return nil, err
	}
	if err := until(ctx, time.Second, "Cluster API is connected to all Clusters too", func(ctx context.Context) (bool, error) {
		list := &clusterv1.ClusterList{}
		err := env.Client.List(ctx, list)
		return !slices.ContainsFunc(list.Items, func(c clusterv1.Cluster) bool {
			return !conditions.IsTrue(&c, clusterv1.ClusterRemoteConnectionProbeCondition)
		}), err
	}); err != nil {
		return nil, err
	}
	return peakMemory(env, manager, fmt.Sprintf("One NodeGate, %d Clusters", n))
}
