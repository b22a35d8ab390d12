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
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// finePollInterval is the polling interval for measurements that need a resolution of 10 ms.
const finePollInterval = 5 * time.Millisecond

// starter is a function that starts a cluster without nodes.
type starter func(context.Context, controlplane.Options) (*cluster.Cluster, error)

// startAether starts a cluster with real nodes and installs Aether. managerArgs are passed to
// kube-controller-manager.
func startAether(ctx context.Context, start starter, managerArgs []string, names ...string) (_ *cluster.Cluster, _ []*nodes.Node, err error) {
	setActivity("starting a cluster")
	c, err := start(ctx, controlplane.Options{Name: "bench", Out: os.Stderr, ControllerManagerArgs: managerArgs})
	if err != nil {
		return nil, nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, c.Stop())
		}
	}()
	var all []*nodes.Node
	for _, name := range names {
		setActivity("starting node %s", name)
		node, err := c.AddNode(ctx, name, func(o *nodes.Options) { o.Containerd = runtimes })
		if err != nil {
			return nil, nil, err
		}
		all = append(all, node)
	}
	// Wait for all Nodes first, so that the guard replicas are scheduled on different Nodes.
	for _, name := range names {
		setActivity("waiting for node %s", name)
		if err := untilNode(ctx, c.Client, name, "is Ready", util.IsNodeReady); err != nil {
			return nil, nil, err
		}
	}
	if err := c.Apply(ctx, manifests.Base); err != nil {
		return nil, nil, err
	}
	for _, name := range names {
		setActivity("waiting for Aether on node %s", name)
		if err := untilNode(ctx, c.Client, name, "has no taints", isUntainted); err != nil {
			return nil, nil, err
		}
	}
	return c, all, nil
}

// untilNode waits until a Node exists and meets the condition.
func untilNode(ctx context.Context, c client.Client, name, what string, condition func(*corev1.Node) bool) error {
	return until(ctx, finePollInterval, "Node "+name+" "+what, func(ctx context.Context) (bool, error) {
		node := &corev1.Node{}
		if err := c.Get(ctx, client.ObjectKey{Name: name}, node); err != nil {
			return false, client.IgnoreNotFound(err)
		}
		return condition(node), nil
	})
}

// isUntainted reports whether a Node has no taints.
func isUntainted(node *corev1.Node) bool { return len(node.Spec.Taints) == 0 }
