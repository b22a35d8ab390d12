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

// Package management starts management clusters into which clusterctl can install providers. Each has a real node
// that pulls images from a local registry and runs the webhook Pods, and a certificate issuer.
package management

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync/atomic"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/issuer"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

// Options describes a management cluster.
type Options struct {
	// Name is the name of the cluster and its Node.
	Name string
	// Network is the network that the node is attached to.
	Network *nodes.Network
	// Registry serves the images that the node pulls.
	Registry *images.Registry
	// Out receives the progress of building binaries.
	Out io.Writer
	// OnUnexpectedExit, if set, is called when the node exits unexpectedly.
	OnUnexpectedExit func(error)
}

// Cluster is a running management cluster.
type Cluster struct {
	*controlplane.ControlPlane
	// Client is an uncached admin client.
	Client client.WithWatch
	// Node is the cluster's only node. It registers and becomes Ready about 10 seconds after Start.
	Node *nodes.Node

	options Options
	stops   stops.Stack
}

// Start starts a management cluster without providers, which runs until Stop is called or ctx is done.
func Start(ctx context.Context, o Options) (_ *Cluster, err error) {
	c := &Cluster{options: o}
	defer func() {
		if err != nil {
			err = errors.Join(err, c.Stop())
		}
	}()
	var node atomic.Pointer[nodes.Node]
	c.ControlPlane, err = controlplane.Start(ctx, controlplane.Options{
		Name: o.Name, Address: o.Network.Address(), ControllerManager: true, Scheduler: true, Audit: true, Out: o.Out,
		Dial: func(ctx context.Context, network, address string) (net.Conn, error) {
			if n := node.Load(); n != nil {
				return n.Dial(ctx, network, address)
			}
			return nil, errors.New("the cluster has no node yet")
		},
	})
	if err != nil {
		return nil, err
	}
	c.stops.Push(c.ControlPlane.Stop)
	if c.Client, err = client.NewWithWatch(c.Config(), client.Options{Scheme: environment.NewScheme()}); err != nil {
		return nil, fmt.Errorf("creating a client: %w", err)
	}
	c.Node, err = o.Network.Start(ctx, nodes.Options{
		Name: o.Name, ProviderID: "host://management/" + o.Name, Credentials: c.NodeCredentials,
		SandboxImage: images.Pause, Registries: o.Registry.Mirrors(), OnUnexpectedExit: o.OnUnexpectedExit,
	})
	if err != nil {
		return nil, err
	}
	c.stops.Push(c.Node.Delete)
	node.Store(c.Node)
	stop, err := issuer.Start(ctx, c.ControlPlane)
	if err != nil {
		return nil, err
	}
	c.stops.Push(stop)
	return c, nil
}

// Stop stops all components in the reverse order of their start.
func (c *Cluster) Stop() error {
	return c.stops.Stop()
}
