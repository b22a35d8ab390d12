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

// Command demo shows the lifecycle of a ScheduledMachine on real control planes. A Machine is created and its
// Node is tainted, and an administrator's taints are preserved. The window closes, the drain waits for a protected
// Pod, and the Machine is deleted. A ScheduledPool then scales a MachineDeployment up and down, a NodeGate gates and
// releases a Node, and the plugin shows the status. On real nodes, the first step is followed by Aether, which gates
// a Node that reboots and repairs its CNI configuration.
//
// The demo verifies each step, and exits with an error that names the step if one fails.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const usage = `Show a ScheduledMachine, a ScheduledPool and a NodeGate on real control planes.

Usage: make demo [NODES=kubelet] [ARGS=--skip-tour]

`

// options are the flags of the demo.
type options struct {
	backend                 infrav1.BackendType
	exit, skipTour, verbose bool
}

func main() {
	var o options
	// Use a separate flag set, because Cluster API's packages add irrelevant flags to the global one.
	flags := flag.NewFlagSet("demo", flag.ExitOnError)
	flags.BoolVar(&o.exit, "exit", false, "Exit after the last step instead of waiting for Ctrl-C")
	flags.BoolVar(&o.skipTour, "skip-tour", false, "Only prepare the clusters for the quick start and the guides. The tour also installs Aether on real nodes")
	flags.StringVar((*string)(&o.backend), "nodes", string(infrav1.SimulatedBackend),
		"Type of Nodes: simulated (Node objects without a kubelet) or kubelet (real nodes on this host; requires root and installs missing packages with apt-get)")
	flags.BoolVar(&o.verbose, "verbose", false, "Print the logs of the controllers that run in this process")
	flags.Usage = func() {
		fmt.Fprint(flags.Output(), usage)
		flags.PrintDefaults()
	}
	_ = flags.Parse(os.Args[1:]) // Parse exits on error.
	if err := demo(o); err != nil {
		fmt.Fprintf(os.Stderr, "\ndemo: %v\n", err)
		os.Exit(1)
	}
}

// demo runs the scenario and then, unless o.exit is set, waits for an interrupt. An interrupt is not an error.
func demo(o options) (err error) {
	if o.backend != infrav1.SimulatedBackend && o.backend != infrav1.KubeletBackend {
		return fmt.Errorf("--nodes must be simulated or kubelet, not %q", o.backend)
	}
	log, err := captureLogs(o.verbose)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.remove()) }()
	ctx, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer cancel()
	// Survive SIGPIPE so that cleanup runs. A reader of the output, such as tee, can exit first on Ctrl-C.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	t := newTimeline(os.Stdout)
	defer t.heartbeat.Stop()
	err = run(ctx, t, o, log)
	if err != nil && ctx.Err() != nil {
		t.printf("interrupted")
		return nil
	}
	return err
}

// timeline prints progress messages, each prefixed with the time since the demo started.
type timeline struct {
	out   io.Writer
	start time.Time
	// heartbeat prints a progress message if a step is slow.
	heartbeat *time.Timer
}

// heartbeatInterval is the longest time that the demo runs without printing anything.
const heartbeatInterval = 8 * time.Second

func newTimeline(out io.Writer) *timeline {
	t := &timeline{out: out, start: time.Now()}
	t.heartbeat = time.AfterFunc(heartbeatInterval, func() { t.printf("still working") })
	return t
}

// printf prints a message about a step, and restarts the heartbeat.
func (t *timeline) printf(format string, args ...any) {
	t.note(fmt.Sprintf(format, args...))
	t.heartbeat.Reset(heartbeatInterval)
}

// note prints a message without restarting the heartbeat, which is off while the demo waits for Ctrl-C.
func (t *timeline) note(message string) {
	fmt.Fprintf(t.out, "%7.1fs  %s\n", time.Since(t.start).Seconds(), message)
}

// heading prints the title of a step.
func (t *timeline) heading(title string) {
	fmt.Fprintf(t.out, "\n          %s\n          %s\n", title, strings.Repeat("─", len([]rune(title))))
}

func run(ctx context.Context, t *timeline, o options, log *controllerLog) (err error) {
	fmt.Fprintln(t.out, "This demo runs a ScheduledMachine, a ScheduledPool and a NodeGate on real Kubernetes control planes.")
	t.heading("Setting up")
	realNodes := o.backend == infrav1.KubeletBackend
	required := []binaries.Name{binaries.Etcd, binaries.KubeAPIServer, binaries.KubeControllerManager, binaries.KubeScheduler, binaries.CAPICore, binaries.CAPIKubeadm, binaries.Kubectl}
	if realNodes {
		required = append(required, binaries.Kubelet, binaries.KubeProxy, binaries.Kubeadm)
	}
	bin, err := binaries.Ensure(ctx, t.out, required...)
	if err != nil {
		return err
	}
	t.printf("using %s", bin.Versions())
	e, err := environment.Start(ctx, environment.Options{
		Images: []string{agent.Name, agent.GuardName}, // The images are built only for real nodes.
		Nodes:  realNodes, Kubeadm: true, ControllerManager: true, Out: t.out, Step: func(what string) { t.printf("starting %s", what) },
		CoreFeatureGates: map[string]bool{"ClusterTopology": true, "MachineTaintPropagation": true},
	})
	if err != nil {
		return err
	}
	defer func() {
		err = errors.Join(err, e.Stop())
		if err == nil {
			t.printf("all processes stopped")
		}
	}()
	policyErr := e.InstallTakeOverPolicy(ctx)
	if errors.Is(policyErr, environment.ErrNoMutatingPolicies) {
		t.printf("the demo runs without takeOver, because %v", policyErr)
	} else if policyErr != nil {
		return policyErr
	}
	t.printf("starting workload cluster workload-1, with kube-controller-manager and kube-scheduler")
	add := e.AddWorkload
	if realNodes {
		add = e.AddNodeWorkload
	}
	w, err := add(ctx, "workload-1", controlplane.Options{ControllerManager: true, Scheduler: true})
	if err != nil {
		return err
	}
	t.printf("starting the provider's manager with the RBAC permissions of its ServiceAccount")
	metrics, err := ports.Reserve()
	if err != nil {
		return err
	}
	defer func() { _ = ports.Release(metrics) }() // The reservation also ends with the process.
	kubectl := bin.Path(binaries.Kubectl)
	s := &scenario{
		timeline: t, backend: o.backend, env: e, workload: w, clock: &environment.Clock{}, log: log, managerExited: make(chan error, 1), takeOver: policyErr == nil,
		kubectl: kubectl, path: filepath.Dir(bin.Path(binaries.Plugin)) + ":" + filepath.Dir(kubectl), metricsURL: "http://" + metrics.Address() + "/metrics",
	}
	if err := s.writeKubeconfigs(); err != nil {
		return err
	}
	if _, err := e.StartManager(environment.ManagerOptions{
		Clock: s.clock, PoolSettlingTime: sizing.DefaultSettlingTime, MetricsAddress: metrics.Address(), LeaderElection: true,
		OnUnexpectedExit: func(err error) bool { return s.handleManagerExit(ctx, err) },
	}); err != nil {
		return err
	}

	begin := s.showTour
	if o.skipTour {
		begin = s.addPoolsOfTour
	}
	if err := begin(ctx); err != nil {
		return err
	}
	if o.exit {
		return nil
	}

	if err := s.prepareGuides(ctx); err != nil {
		return err
	}
	s.printNextSteps()
	t.heartbeat.Stop()
	return s.waitForInterrupt(ctx)
}
