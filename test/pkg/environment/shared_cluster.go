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

package environment

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync"
	"syscall"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// HostVariable is the environment variable from which Start reads the socket path of the shared cluster server
// (see Host).
const HostVariable = "FLEET"

// requestSharedCluster requests a shared management cluster. It returns nil if none is offered or the options require a
// dedicated cluster.
func requestSharedCluster(options Options) (*clusterResponse, error) {
	// Avoid os.Getenv, which would add the socket path to go test's cache key. The path does not affect the
	// result.
	socket, found := syscall.Getenv(HostVariable)
	if !found || !options.Shared || options.Kubeadm {
		return nil, nil
	}
	connection, err := net.Dial("unix", socket)
	if err != nil {
		return nil, fmt.Errorf("connecting to the shared management cluster in $%s: %w; unset the variable to start a dedicated cluster", HostVariable, err)
	}
	defer func() { _ = connection.Close() }()
	var a clusterResponse
	if err := errors.Join(json.NewEncoder(connection).Encode(clusterRequest{CoreUnlimited: options.CoreUnlimited}), json.NewDecoder(connection).Decode(&a)); err != nil {
		return nil, fmt.Errorf("requesting the shared management cluster in $%s: %w", HostVariable, err)
	}
	if a.Error != "" {
		return nil, errors.New(a.Error)
	}
	return &a, nil
}

// clusterRequest holds the settings that a shared management cluster must have.
type clusterRequest struct {
	CoreUnlimited bool
}

// clusterResponse describes how to access a shared management cluster.
type clusterResponse struct {
	JoinInfo controlplane.JoinInfo
	// CoreLog is the log of Cluster API's core manager.
	CoreLog string
	// Error is set if the cluster failed to start.
	Error string
}

// join connects to a shared management cluster. It creates a unique namespace and restricts this environment's
// controllers to it.
func (e *Environment) join(ctx context.Context, shared clusterResponse) error {
	coreLog = shared.CoreLog
	bin, err := binaries.Ensure(ctx, e.options.Out)
	if err != nil {
		return err
	}
	if e.Management, err = controlplane.Join(shared.JoinInfo, bin); err != nil {
		return err
	}
	e.onStop(e.Management.Stop)
	if e.Client, err = client.NewWithWatch(e.Management.Config(), client.Options{Scheme: NewScheme()}); err != nil {
		return fmt.Errorf("creating the client of the management cluster: %w", err)
	}
	e.options.ControllerManager = true
	e.watchNamespace = fmt.Sprintf("fleet-%d", os.Getpid())
	Namespace = e.watchNamespace
	if err := e.ensureNamespace(ctx, e.watchNamespace); err != nil {
		return err
	}
	return e.startHostProvider(e.watchNamespace)
}

// Host serves shared management clusters to other test processes, and starts each cluster on its first request.
// Pass the returned socket path to those processes in HostVariable.
func Host(ctx context.Context, out io.Writer) (socket string, stop func() error, err error) {
	work, err := workdir.NewForSockets()
	if err != nil {
		return "", nil, err
	}
	socket = work.Path("socket")
	listener, err := net.Listen("unix", socket)
	if err != nil {
		return "", nil, errors.Join(err, work.Close())
	}
	clusters := map[clusterRequest]func() clusterResponse{}
	var closers stops.Stack
	closers.Push(work.Close)
	for _, w := range []clusterRequest{{CoreUnlimited: true}, {}} {
		e := &Environment{ctx: ctx}
		clusters[w] = e.sharedClusterStarter(out, w)
		closers.Push(e.Stop)
	}
	closers.Push(listener.Close)
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return // The listener was closed.
			}
			go func() {
				defer func() { _ = connection.Close() }()
				var w clusterRequest
				if json.NewDecoder(connection).Decode(&w) == nil {
					// An error means that the client has disconnected.
					_ = json.NewEncoder(connection).Encode(clusters[w]())
				}
			}()
		}
	}()
	return socket, closers.Stop, nil
}

// sharedClusterStarter returns a function that starts a shared management cluster on its first call, and returns the
// same response on later calls. The cluster has all the feature gates that tests need.
func (e *Environment) sharedClusterStarter(out io.Writer, w clusterRequest) func() clusterResponse {
	return sync.OnceValue(func() clusterResponse {
		e.options = Options{Out: out, ControllerManager: true, CoreLean: true, CoreUnlimited: w.CoreUnlimited, CoreFeatureGates: map[string]bool{
			"ClusterTopology": true, "RuntimeSDK": true, "MachineTaintPropagation": true,
		}, Step: func(string) {}}
		if err := e.startManagement(e.ctx, e.options); err != nil {
			return clusterResponse{Error: err.Error()}
		}
		return clusterResponse{JoinInfo: e.Management.JoinInfo(), CoreLog: e.Core.Process().LogPath()}
	})
}
