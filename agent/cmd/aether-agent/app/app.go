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

// Package app assembles the agent from its components: the CNI server, the CNI configuration keeper,
// the startup taint remover and the health probes.
package app

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cri"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/install"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/readiness"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/remover"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/server"
)

// Agent holds the configuration of the agent on one node.
type Agent struct {
	// Config is the client configuration for the API server.
	Config *rest.Config
	// Node and Pod are the names of the Node and of the agent's own Pod on it.
	Node, Pod string
	// Socket is the path of the socket for the CNI plugin. Record is the directory in which the agent
	// records the Pods that it has set up. Conflists is the node's CNI configuration directory.
	Socket, Record, Conflists string
	// Plugins is the node's CNI binary directory. Netns is the directory that holds the Pods' network
	// namespaces. If either is empty, the checks that need it are skipped.
	Plugins, Netns string
	// Runtimes is the mount point of the host's /run, which holds the container runtime's socket. If
	// it is empty, the runtime is not queried.
	Runtimes string
	// Program is the path of the aether-cni binary in the agent image. The agent copies it to the node's
	// CNI binary directory if the installed binary is deleted.
	Program string
	// NodeConflists and NodePlugins are the host paths of the CNI configuration directory and the CNI
	// binary directory. They are shown in messages and compared with the container runtime's settings.
	NodeConflists, NodePlugins string
	// Network configures each Pod's networking. It defaults to server.Verify. If it implements
	// server.NodeReadiness, the agent is Ready only while the Network is.
	Network server.Network
	// Reassert enables restoring aether-cni in the CNI configuration. If it is false, a configuration
	// without aether-cni affects neither readiness nor the startup taint.
	Reassert bool
	// HealthAddress is the listen address for /healthz and /readyz. MetricsAddress is the listen
	// address for /metrics, or "0" to disable metrics.
	HealthAddress, MetricsAddress string
	Log                           logr.Logger
}

// Run runs the agent until ctx is done or a component fails. The components start independently, so
// Pods can be created and deleted while the API server is unreachable.
func (a *Agent) Run(ctx context.Context) error {
	cni := &server.Server{Socket: a.Socket, Dir: a.Record, Network: a.Network, Log: a.Log.WithName("cni"), Observe: observeCNICall}
	keeper := &conflist.Keeper{
		Dir: a.Conflists, Bin: a.Plugins, Log: a.Log.WithName("conflist"), Reasserted: reasserts.Inc,
		Pods: a.hasPodSandboxes, Attached: cni.Attached,
		NodeDir: hostDir(a.Conflists, a.NodeConflists), NodeBin: hostDir(a.Plugins, a.NodePlugins),
	}

	if a.Runtimes != "" {
		keeper.Ask = func(ctx context.Context) (cri.Config, error) { return cri.Ask(ctx, a.Runtimes, a.Pod) }
	}

	chained := chainedGauge(keeper.Chained)
	if err := metrics.Registry.Register(chained); err != nil {
		return fmt.Errorf("registering a metric: %w", err)
	}
	defer metrics.Registry.Unregister(chained)

	ctx, stop := context.WithCancel(ctx)
	defer stop()
	mesh := readiness.WatchMesh(ctx, a.meshCheck(), a.Log.WithName("mesh"))

	gate := []remover.Condition{
		{Name: "the agent is serving CNI requests", Met: cni.Ready},
		{Name: "the mesh is ready", Met: func(context.Context) error { return mesh.Ready() }},
	}
	chain := func() error { return nil }
	if a.Reassert {
		steady := a.withHostPaths(keeper.Steady)
		gate = append(gate, remover.Condition{Name: "aether-cni is in the CNI configuration", Met: func(context.Context) error { return steady() }})
		chain = a.withHostPaths(keeper.Ready)
	}

	mgr, err := a.newManager(ctx, gate, chain, mesh, cni)
	if err != nil {
		return err
	}

	health, err := reusePort.Listen(ctx, "tcp", a.HealthAddress)
	if err != nil {
		return fmt.Errorf("listening for the kubelet's probes: %w; if another process on the node uses that port, set healthPort", err)
	}

	probes := &manager.Server{Name: "probes", Listener: health, Server: &http.Server{
		Handler: readiness.Handler(cni.Ready, chain, mesh.Ready), ReadHeaderTimeout: 10 * time.Second,
	}}

	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return cni.Run(ctx) })
	group.Go(func() error { return probes.Start(ctx) })
	group.Go(func() error { return mgr.Start(ctx) })
	if a.Reassert {
		group.Go(func() error { return keeper.Run(ctx) })
		if !conflist.Missing(a.Plugins) { // A patch can remove the mount of the CNI binary directory.
			group.Go(func() error {
				return install.Keep(ctx, install.Options{Plugin: a.Program, BinDir: a.Plugins, ConfDir: a.Conflists, Log: a.Log.WithName("install")})
			})
		}
	}
	return group.Wait()
}

// meshCheck returns the Network's own check, or nil if it has none. An uninstall does not wait for a mesh that it removes.
func (a *Agent) meshCheck() func(context.Context) error {
	network, hasCheck := a.Network.(server.NodeReadiness)
	if !hasCheck || os.Getenv(agent.UninstallVariable) == "true" {
		return nil
	}
	return network.NodeReady
}

// newManager creates the manager that removes the startup taint, emits Events and serves metrics.
func (a *Agent) newManager(ctx context.Context, gate []remover.Condition, chain func() error, mesh *readiness.Mesh, cni *server.Server) (ctrl.Manager, error) {
	options := remover.ManagerOptions(a.Node, a.Pod)
	options.Logger = a.Log
	options.Metrics = metricsserver.Options{BindAddress: a.metricsAddress(ctx), ListenConfig: reusePort}
	mgr, err := ctrl.NewManager(a.Config, options)
	if err != nil {
		return nil, fmt.Errorf("creating the manager: %w", err)
	}

	// Use the core Events API. The events.k8s.io recorder merges a Node's Events into a series and
	// keeps only the first message.
	recorder := mgr.GetEventRecorderFor(agent.Name)
	newTeller := func(reason string, look func() string) *remover.Teller {
		return &remover.Teller{Client: mgr.GetClient(), Node: a.Node, Recorder: recorder, Clock: clock.RealClock{}, Reason: reason, Look: look}
	}
	unchained := newTeller(agent.AgentUnchainedEvent, func() string {
		if err := chain(); err != nil {
			return "Pods on this Node do not go through Aether: " + err.Error()
		}
		return ""
	})
	unreadyMesh := newTeller(agent.MeshNotReadyEvent, mesh.Warning)
	bypassed := &bypassReporter{client: mgr.GetClient(), node: a.Node, log: a.Log, find: func(ctx context.Context) bypassedPods {
		return a.findBypassedPods(ctx, cni)
	}}
	for _, reporter := range []manager.Runnable{unchained, unreadyMesh, bypassed} {
		if err := mgr.Add(reporter); err != nil {
			return nil, fmt.Errorf("setting up Node Event reporting: %w", err)
		}
	}

	r := &remover.Reconciler{
		Client:    mgr.GetClient(),
		APIReader: mgr.GetAPIReader(),
		Node:      a.Node,
		Pod:       a.Pod,
		Gate:      gate,
		Recorder:  recorder,
		Clock:     clock.RealClock{},
	}
	return mgr, r.SetupWithManager(mgr)
}
