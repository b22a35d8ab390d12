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

// Command aether-guard adds the startup taint to Nodes that have no Ready Aether agent. See package guard.
package main

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"os"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
)

type options struct {
	version        bool
	logLevel       slog.Level
	metricsAddress string
	maxClosed      replica.Share
}

// flags returns the guard's command-line flags. It uses a separate FlagSet because controller-runtime
// registers a flag on flag.CommandLine that the guard does not offer.
func (o *options) flags() *flag.FlagSet {
	fs := flag.NewFlagSet(agent.GuardName, flag.ExitOnError)
	fs.TextVar(&o.logLevel, "log-level", slog.LevelInfo, "Minimum log `level`: debug, info, warn or error.")
	fs.StringVar(&o.metricsAddress, "metrics-bind-address", ":8080", "`Address` on which to serve /metrics. Set to 0 to disable metrics.")
	fs.TextVar(&o.maxClosed, replica.MaxClosedFlag, replica.DefaultMaxClosed, "Maximum `number` of Nodes to taint when agents fail, or a percentage of the Nodes that should run an agent.")
	fs.BoolVar(&o.version, "version", false, "Print the version and exit.")
	return fs
}

func main() {
	var o options
	fs := o.flags()
	_ = fs.Parse(os.Args[1:]) // With flag.ExitOnError, Parse exits instead of returning an error.
	if o.version {
		fmt.Print(version.Line(agent.GuardName))
		return
	}

	log := logr.FromSlogHandler(slog.NewJSONHandler(os.Stderr, &slog.HandlerOptions{Level: o.logLevel}))
	ctrl.SetLogger(log)
	klog.SetLogger(log)
	log.Info("Starting the Aether guard", "version", version.Get().Version)
	if err := run(ctrl.SetupSignalHandler(), o); err != nil {
		log.Error(err, "The guard exited with an error")
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) error {
	if os.Getenv(agent.CanaryEnv) == "true" {
		ctrl.LoggerFrom(ctx).Info("This is a canary Pod, which only tests that Pods can start; waiting to be deleted")
		<-ctx.Done()
		return nil
	}

	cfg, err := ctrl.GetConfig()
	if err != nil {
		return fmt.Errorf("loading the Kubernetes client configuration: %w", err)
	}

	cfg.UserAgent = version.UserAgent(agent.GuardName)
	mgr, err := ctrl.NewManager(cfg, ctrl.Options{
		Cache:                   guard.CacheOptions(),
		LeaderElection:          true,
		LeaderElectionID:        agent.GuardName,
		LeaderElectionNamespace: agent.Namespace,
		// Release the lease on a graceful shutdown, so that the standby replica takes over immediately.
		LeaderElectionReleaseOnCancel: true,
		// The guard does not use the host network, so a fixed port cannot conflict with other processes.
		HealthProbeBindAddress: ":8081",
		Metrics:                metricsserver.Options{BindAddress: o.metricsAddress},
	})
	if err != nil {
		return fmt.Errorf("creating the manager: %w", err)
	}
	if err := mgr.AddHealthzCheck("ping", healthz.Ping); err != nil {
		return err
	}

	r := &guard.Reconciler{Clock: clock.RealClock{}, MaxClosed: &o.maxClosed}
	if err := r.SetupWithManager(ctx, mgr); err != nil {
		return err
	}
	if err := metrics.Registry.Register(r); err != nil {
		return fmt.Errorf("registering the guard's metrics: %w", err)
	}
	if err := mgr.AddReadyzCheck("seen", r.Ready); err != nil {
		return err
	}
	return mgr.Start(ctx)
}
