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

// Command aether-agent runs on every node. It serves the chained CNI plugin, keeps the plugin in the
// CNI configuration, and removes the startup taint from its Node.
package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"log/slog"
	"net"
	"os"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cmd/aether-agent/app"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/install"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/internal/criconfig"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
)

type options struct {
	version        bool
	reassert       bool
	logLevel       slog.Level
	metricsAddress string
}

// flags returns the agent's flags. It does not use flag.CommandLine, because controller-runtime
// registers a flag of its own there.
func (o *options) flags() *flag.FlagSet {
	fs := flag.NewFlagSet(agent.Name, flag.ExitOnError)
	fs.BoolVar(&o.reassert, "cni-conflist-reassert", true, "Restore aether-cni in the CNI configuration whenever it is removed. If false, a missing entry affects neither the agent's readiness nor the Node's startup taint.")
	fs.TextVar(&o.logLevel, "log-level", slog.LevelInfo, "Minimum log `level`: debug, info, warn or error.")
	fs.StringVar(&o.metricsAddress, "metrics-bind-address", ":9442", "`Address` on the host network at which to serve /metrics. Set to 0 to disable metrics.")
	fs.BoolVar(&o.version, "version", false, "Print the version and exit.")
	return fs
}

func main() {
	var o options
	fs := o.flags()
	_ = fs.Parse(os.Args[1:]) // With flag.ExitOnError, Parse exits on invalid flags.
	if o.version {
		fmt.Print(version.Line(agent.Name))
		return
	}

	log := logr.FromSlogHandler(slog.NewJSONHandler(os.Stderr, &slog.HandlerOptions{Level: o.logLevel}))
	ctrl.SetLogger(log)
	klog.SetLogger(log)
	log.Info("Starting the Aether agent", "version", version.Get().Version)
	if err := run(ctrl.SetupSignalHandler(), o, log); err != nil {
		log.Error(err, "The agent failed")
		os.Exit(1)
	}
}

func run(ctx context.Context, o options, log logr.Logger) error {
	node := install.OnNode()
	a := app.Agent{
		// The agent records the Pods that it has set up under /run, so that a reboot clears the records along
		// with the Pod sandboxes.
		Socket: agent.Socket, Record: agent.RunDir + "/attachments", Reassert: o.reassert,
		Conflists: conflist.Dir, NodeConflists: node.Conf,
		Plugins: install.Dir, NodePlugins: node.Bin, Program: install.Program,
		// The DaemonSet mounts the host's network namespace directory and /run at these paths.
		Netns: "/var/run/netns", Runtimes: criconfig.RunDir,
		// The agent uses the host network. Listen on loopback, because only the kubelet needs the
		// probes.
		HealthAddress: net.JoinHostPort("127.0.0.1", cmp.Or(os.Getenv("HEALTH_PORT"), "9441")), MetricsAddress: o.metricsAddress, Log: log,
	}

	var err error
	if a.Node, err = requiredEnv("NODE_NAME"); err != nil {
		return err
	}
	if a.Pod, err = requiredEnv("POD_NAME"); err != nil {
		return err
	}
	if a.Config, err = ctrl.GetConfig(); err != nil {
		return fmt.Errorf("loading the Kubernetes client configuration: %w", err)
	}

	a.Config.UserAgent = version.UserAgent(agent.Name)
	return a.Run(ctx)
}

// requiredEnv returns an environment variable that the DaemonSet sets through the downward API.
func requiredEnv(name string) (string, error) {
	value := os.Getenv(name)
	if value == "" {
		return "", fmt.Errorf("the environment variable %s is not set; set it in the agent's Pod through the downward API", name)
	}
	return value, nil
}
