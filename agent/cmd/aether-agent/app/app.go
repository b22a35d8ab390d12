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

// Package app makes one agent of its parts: the CNI server, the keeper of the CNI
// configuration, the remover of the startup taint, and what the kubelet probes.
package app

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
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

// Agent is the agent of one node.
type Agent struct {
	// Config reaches the API server.
	Config *rest.Config
	// Node and Pod are the names of the Node and of the agent's own Pod on it.
	Node, Pod string
	// Socket is where the CNI plugin is answered, Record the folder in which attachments
	// are kept, and Conflists that of the node's CNI configurations.
	Socket, Record, Conflists string
	// Plugins is the folder of the node's CNI plugins, Netns that of its Pods' networks. What
	// is left out is not looked at.
	Plugins, Netns string
	// Runtimes is the node's /run, where container runtimes have their sockets. None is asked
	// where it is left out.
	Runtimes string
	// Program is our plugin's, to be put back into Plugins where it vanishes.
	Program string
	// NodeConflists and NodePlugins are what the node calls these folders, for people.
	NodeConflists, NodePlugins string
	// Network is what is done for each Pod; nil means server.Verify.
	Network server.Network
	// Reassert keeps our plugin in the CNI configuration. Without it nothing goes by
	// whether the plugin is there.
	Reassert bool
	// HealthAddress serves /healthz and /readyz, MetricsAddress /metrics; "0" serves none
	// of the latter.
	HealthAddress, MetricsAddress string
	Log                           logr.Logger
}

// Run serves until ctx ends or a part of the agent fails. No part waits for another:
// Pods start and end also while the API server cannot be reached.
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

	gate := []remover.Condition{{Name: "the agent answers the CNI plugin", Met: cni.Ready}}
	chain := func() error { return nil }
	if a.Reassert {
		steady := a.withHostPaths(keeper.Steady)
		gate = append(gate, remover.Condition{Name: "our plugin is in the CNI configuration", Met: func(context.Context) error { return steady() }})
		chain = a.withHostPaths(keeper.Ready)
	}
	mgr, err := a.newManager(ctx, gate, chain, func() int { return cni.Bypassed(a.Netns) })
	if err != nil {
		return err
	}
	health, err := reusePort.Listen(ctx, "tcp", a.HealthAddress)
	if err != nil {
		return fmt.Errorf("listening for the kubelet's probes: %w; if another program of the node has that port, set healthPort", err)
	}
	probes := &manager.Server{Name: "probes", Listener: health, Server: &http.Server{
		Handler: readiness.Handler(cni.Ready, chain), ReadHeaderTimeout: 10 * time.Second,
	}}

	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return cni.Run(ctx) })
	group.Go(func() error { return probes.Start(ctx) })
	group.Go(func() error { return mgr.Start(ctx) })
	if a.Reassert {
		group.Go(func() error { return keeper.Run(ctx) })
		if !conflist.Missing(a.Plugins) { // Manifests of earlier releases do not mount it.
			group.Go(func() error {
				return install.Keep(ctx, install.Options{Plugin: a.Program, BinDir: a.Plugins, ConfDir: a.Conflists, Log: a.Log.WithName("install")})
			})
		}
	}
	return group.Wait()
}

// manager runs what writes to the Node, and serves the metrics.
func (a *Agent) newManager(ctx context.Context, gate []remover.Condition, chain func() error, bypassed func() int) (ctrl.Manager, error) {
	options := remover.ManagerOptions(a.Node, a.Pod)
	options.Logger = a.Log
	options.Metrics = metricsserver.Options{BindAddress: a.metricsAddress(ctx), ListenConfig: reusePort}
	mgr, err := ctrl.NewManager(a.Config, options)
	if err != nil {
		return nil, fmt.Errorf("creating the manager: %w", err)
	}
	// The newer API makes a series of a Node's Events and loses all notes but the first.
	recorder := mgr.GetEventRecorderFor(agent.Name)
	unchained := remover.Teller{Tell: remover.Unchained, Look: func() string {
		if err := chain(); err != nil {
			return err.Error()
		}
		return ""
	}}
	bypassedPods := remover.Teller{Tell: remover.Bypassed, Every: 3 * time.Second, Look: func() string {
		if n := bypassed(); n > 0 {
			return strconv.Itoa(n)
		}
		return ""
	}}
	for _, teller := range []*remover.Teller{&unchained, &bypassedPods} {
		teller.Client, teller.Node, teller.Recorder, teller.Clock = mgr.GetClient(), a.Node, recorder, clock.RealClock{}
		if err := mgr.Add(teller); err != nil {
			return nil, fmt.Errorf("setting up what tells on the Node: %w", err)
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
