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

	"golang.org/x/sync/errgroup"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

const podsPerReboot = 4

// countBypassedPods counts the Pods that restart without Aether, for two programs that rewrite the CNI configuration.
func countBypassedPods(ctx context.Context, reboots int) ([]row, error) {
	withFlannel, err := rebootBothRuntimes(ctx, cluster.StartWithFlannel, "flannel", reboots)
	if err != nil {
		return nil, err
	}
	withEarlyWriter, err := rebootBothRuntimes(ctx, cluster.Start, "a rewrite before the kubelet", reboots)
	return append(withFlannel, withEarlyWriter...), err
}

// rebootBothRuntimes reboots a node with Debian's containerd and one with containerd 2 at the same time.
func rebootBothRuntimes(ctx context.Context, start starter, writer string, reboots int) (rows []row, err error) {
	containerd2, err := binaries.EnsureRuntimes(ctx, os.Stderr)
	if err != nil {
		return nil, err
	}
	c, err := start(ctx, controlplane.Options{Name: "bench", Out: os.Stderr})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	if err := c.Apply(ctx, manifests.Base); err != nil {
		return nil, err
	}
	var all []*nodes.Node
	for i, runtime := range []string{"", containerd2} {
		node, err := c.AddNode(ctx, fmt.Sprintf("containerd-%d", i+1), func(o *nodes.Options) { o.Runtime = runtime })
		if err != nil {
			return nil, err
		}
		all = append(all, node)
	}

	for _, timing := range []string{"prompt", "late"} {
		setup := fmt.Sprintf("%s and a %s agent", writer, timing)
		bypassed := make([]int, len(all))
		for reboot := range reboots {
			setActivity("reboot %d of %d with %s", reboot+1, reboots, setup)
			var group errgroup.Group
			for i, node := range all {
				group.Go(func() error {
					count, err := c.CountBypassed(ctx, node, podsPerReboot, timing == "late")
					bypassed[i] += count
					return err
				})
			}
			if err := group.Wait(); err != nil {
				return nil, err
			}
		}
		for i, node := range all {
			rows = append(rows, row{
				"Pods without Aether on " + node.Name() + ", with " + setup,
				fmt.Sprintf("%d of %d", bypassed[i], reboots*podsPerReboot), fmt.Sprintf("%d reboots", reboots),
			})
		}
	}
	return rows, nil
}
