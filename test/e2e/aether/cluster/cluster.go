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

// Package cluster starts workload clusters for Aether's tests. Their real nodes register with the startup taint
// and have Aether's images preloaded.
package cluster

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

// Cluster is a running cluster.
type Cluster struct {
	*controlplane.ControlPlane
	// Client is an uncached admin client.
	Client client.WithWatch

	network *nodes.Network
	options controlplane.Options
	// work holds the image archives and third-party manifests.
	work   *workdir.Dir
	images []string
	// flannel is true if flannel replaces the nodes' default CNI configuration.
	flannel bool
	stops   stops.Stack
}

// Start starts a cluster with kube-controller-manager and kube-scheduler, but no nodes. It runs until Stop is
// called or ctx is done.
func Start(ctx context.Context, options controlplane.Options) (_ *Cluster, err error) {
	c := &Cluster{options: options}
	defer func() {
		if err != nil {
			err = errors.Join(err, c.Stop())
		}
	}()
	if c.network, err = nodes.NewNetwork(ctx, options.Out); err != nil {
		return nil, err
	}
	c.stops.Push(c.network.Close)
	if c.work, err = workdir.New("images"); err != nil {
		return nil, err
	}
	c.stops.Push(c.work.Close)
	built, err := images.Build(ctx, agent.Name, agent.GuardName)
	if err != nil {
		return nil, err
	}
	if c.images, err = images.Write(c.work.Path(), built); err != nil {
		return nil, err
	}
	options.Address, options.ControllerManager, options.Scheduler = c.network.Address(), true, true
	if c.ControlPlane, err = controlplane.Start(ctx, options); err != nil {
		return nil, err
	}
	c.stops.Push(c.ControlPlane.Stop)
	if c.Client, err = client.NewWithWatch(c.Config(), client.Options{}); err != nil {
		return nil, fmt.Errorf("creating a client: %w", err)
	}
	return c, nil
}

// Stop stops all components in the reverse order of their start.
func (c *Cluster) Stop() error {
	return c.stops.Stop()
}

// AddNode starts a node, which registers and becomes Ready about 10 seconds later. An unexpected exit is reported
// to Options.Out.
func (c *Cluster) AddNode(ctx context.Context, name string, changes ...func(*nodes.Options)) (*nodes.Node, error) {
	options := nodes.Options{
		Name: name, ProviderID: "host://default/" + name,
		Taints:      []corev1.Taint{{Key: gate.TaintKey, Effect: gate.TaintEffect}},
		Credentials: c.NodeCredentials, Images: c.images, SandboxImage: images.Pause, WithoutCNI: c.flannel,
		OnUnexpectedExit: func(err error) { fmt.Fprintf(c.options.Out, "node %s exited unexpectedly: %v\n", name, err) },
	}
	for _, change := range changes {
		change(&options)
	}
	return c.network.Start(ctx, options)
}

// Apply applies a kustomization from agent/manifests without changes.
func (c *Cluster) Apply(ctx context.Context, dir string) error {
	return c.apply(ctx, filepath.Join("agent/manifests", dir))
}

func (c *Cluster) apply(ctx context.Context, dir string) error {
	objects, err := environment.Kustomize(dir)
	if err != nil {
		return err
	}
	for _, o := range objects {
		if err := c.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("test")); err != nil {
			return fmt.Errorf("applying %s %s: %w", o.GetKind(), o.GetName(), err)
		}
	}
	return nil
}
