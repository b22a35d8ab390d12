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
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// rebootGatedNode reboots a node that runs flannel, first without a NodeGate and then with the example NodeGate for
// flannel.
func rebootGatedNode(ctx context.Context, n int) (_ []row, err error) {
	env, _, err := startFleet(ctx, environment.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	setActivity("starting a cluster")
	c, err := cluster.StartWithFlannel(ctx, controlplane.Options{Name: "bench", Out: os.Stderr})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	if _, err := env.Register(ctx, "bench", c.Config()); err != nil {
		return nil, err
	}
	var node *nodes.Node
	for _, name := range []string{"stable", "rebooted"} {
		if node, err = c.AddNode(ctx, name, cluster.WithTaints()); err != nil {
			return nil, err
		}
		if err := untilNode(ctx, c.Client, name, "has no taints", isUntainted); err != nil {
			return nil, err
		}
	}
	without, err := measureReboots(ctx, c, node, "", n, "without a NodeGate")
	if err != nil {
		return nil, err
	}
	g, err := flannelExample()
	if err != nil {
		return nil, err
	}
	lastBoot, settled := time.Now(), 10*time.Second
	// A new NodeGate protects an existing Node only after flannel has been Ready there for minReadySeconds.
	if err := until(ctx, 100*time.Millisecond, "flannel has been Ready for 10 seconds", func(ctx context.Context) (bool, error) {
		pods := &corev1.PodList{}
		err := c.Client.List(ctx, pods, client.InNamespace(cluster.FlannelDaemonSet().Namespace))
		return time.Since(lastBoot) > settled && !slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool {
			ready := gate.Readiness(&pod)
			return ready.Status != corev1.ConditionTrue || time.Since(ready.LastTransitionTime.Time) < settled
		}), err
	}); err != nil {
		return nil, err
	}
	if err := createGate(ctx, env, 2, g); err != nil {
		return nil, err
	}
	with, err := measureReboots(ctx, c, node, gate.Key(g.Spec.Taint.Key), n, "with the example NodeGate")
	return slices.Concat(without, with), err
}

// flannelExample returns the example NodeGate for flannel, turned on for all Clusters.
func flannelExample() (*v1alpha1.NodeGate, error) {
	example, err := doctest.Read("examples/gates/flannel.yaml")
	if err != nil {
		return nil, err
	}
	g := &v1alpha1.NodeGate{}
	err = yaml.UnmarshalStrict([]byte(example.Manifests["flannel.yaml"]), g)
	g.Namespace, g.Spec.ClusterSelector.MatchLabels, g.Spec.DryRun = environment.Namespace, nil, false
	return g, err
}

func measureReboots(ctx context.Context, c *cluster.Cluster, node *nodes.Node, key gate.Key, n int, variant string) ([]row, error) {
	pods, latest := 0, time.Duration(0)
	for i := range n {
		setActivity("reboot %d of %d %s", i+1, n, variant)
		if err := until(ctx, 100*time.Millisecond, "flannel is Ready", func(ctx context.Context) (bool, error) {
			ds := cluster.FlannelDaemonSet()
			err := c.Client.Get(ctx, client.ObjectKeyFromObject(ds), ds)
			return ds.Status.NumberReady == ds.Status.DesiredNumberScheduled, err
		}); err != nil {
			return nil, err
		}
		boot, err := cluster.RebootWithFlannel(ctx, c.Client, node, key)
		if err != nil {
			return nil, err
		}
		pods, latest = pods+boot.EarlyPods, max(latest, boot.Bound-boot.Reported)
	}
	return []row{
		{"Pods bound between the report of a reboot and flannel's start, " + variant, fmt.Sprint(pods), fmt.Sprintf("Total of %d reboots", n)},
		{"Last such Pod bound after that report, " + variant, formatDuration(latest), fmt.Sprintf("Maximum of %d", n)},
	}, nil
}

// createGate creates a NodeGate and waits until it is Ready and covers the given number of Nodes.
func createGate(ctx context.Context, env *environment.Environment, nodeCount int, g *v1alpha1.NodeGate) error {
	if err := env.Client.Create(ctx, g); err != nil {
		return err
	}
	return until(ctx, 100*time.Millisecond, "NodeGate "+g.Name+" is Ready", func(ctx context.Context) (bool, error) {
		err := env.Client.Get(ctx, client.ObjectKeyFromObject(g), g)
		return conditions.IsTrue(g, v1alpha1.ReadyCondition) && int(*g.Status.Nodes) == nodeCount && *g.Status.GatedNodes == 0, err
	})
}
