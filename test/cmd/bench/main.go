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

// Command bench runs the benchmarks and prints the figures for docs/benchmarks.md. Run it with `make bench`.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"text/tabwriter"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/pflag"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// benchmark is a scenario that produces one or more rows of the table.
type benchmark struct {
	// name selects the benchmark on the command line.
	name, description string
	// size is the number of objects or repetitions, and unit says which. A size of 0 skips the benchmark.
	size int
	unit string
	// root is true if the benchmark uses real nodes, which need root.
	root bool
	run  func(ctx context.Context, size int) ([]row, error)
}

// row is one measurement with its result and the sample that the result is based on.
type row struct{ measurement, result, sample string }

var benchmarks = []benchmark{
	{"schedule", "Compute the next schedule transition", 1_000_000, "calls per schedule", false, nextTransition},
	{"first-pod", "Time the first Pod of each new Node, compared with a taint in the bootstrap template", 200, "Nodes", false, onTestbed(timeFirstPods)},
	{"closing", "Time the closing of hosts with Pods, compared with Cluster API's drain", 200, "hosts", false, onTestbed(timeClosing)},
	{"neighbor", "Time a start and a closing in one Cluster, while hosts close in another whose API server is slow", 40, "hosts", false, timeNeighbor},
	{"machine-cost", "Count the requests and CPU time of a day of ScheduledMachines", 200, "Machines", false, measureHosts},
	{"pool-cost", "Count the requests and CPU time of a window of one pool", 200, "Machines", false, atTwoSizes(asOnePool.measureWindow)},
	{"selector", "Scale the pools of one selector", 100, "pools", false, scaleSelectedPools},
	{"manyselector", "Scale many pools of one selector", 1000, "pools", false, scaleSelectedPools},
	{"fleet", "Hibernate a fleet and a tenth of it, compared with Cluster API", 100, "Clusters", false, compareFleets},
	{"empty-fleet", "Hibernate a fleet of empty pools, with only Cluster API's webhooks", 1000, "Clusters", false, measureEmptyFleet},
	{"bookings", "Create and cancel many Bookings of one Cluster", 1000, "Bookings", false, bookCluster},
	{"metrics", "Sample and scrape the metrics of a large fleet", 5000, "ScheduledMachines and pools", false, scrapeMetrics},
	{"status", "Run kubectl 5spot status, compared with kubectl get", 5000, "objects", false, fleetStatus},
	{"plugin", "Run each command of the plugin against a distant API server, compared with kubectl", 200, "hosts", false, atTwoSizes(timePlugin)},
	{"plugin-forecast", "Foresee the closing of running hosts with 25 Pods each, compared with kubectl", 200, "hosts", false, timeForecast},
	{"plugin-offline", "Run the commands of the plugin that need no cluster, compared with kubectl", 2000, "hosts or meetings", false, atTwoSizes(timeOfflinePlugin)},
	{"taints", "Edit taints, compared with Cluster API", 60, "edits of each kind", false, editTaints},
	{"starts", "Start Pods with and without Aether's CNI plugin", 50, "Pods of each kind", true, startPods},
	{"reboots", "Reboot Nodes that run Aether", 10, "reboots of each of two Nodes", true, rebootNodes},
	{"bypassed", "Count the Pods that restart without Aether", 5, "reboots in each of eight setups", true, countBypassedPods},
	{"gate-reboots", "Reboot a Node that runs flannel", 10, "reboots in each of two setups", true, rebootGatedNode},
	{"nodes", "Measure Aether's memory in a large cluster", 5000, "Nodes", true, aetherMemory},
	{"clusters", "Install Aether in many Clusters", 200, "Clusters", false, installInClusters},
}

// timeout is the time after which a benchmark fails.
const timeout = time.Hour

func main() {
	chosen, err := parseArguments(os.Args[1:])
	if errors.Is(err, pflag.ErrHelp) {
		return
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(2)
	}
	// Configure etcd as kubeadm does. Otherwise, the API servers send no bookmarks on quiet watches.
	_ = os.Setenv("ETCD_WATCH_PROGRESS_NOTIFY_INTERVAL", "5s") // This fails only for an invalid name or value.
	ctrl.SetLogger(logr.Discard())
	klog.SetLogger(logr.Discard())
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	// Survive a closed pipe. For example, tee exits first on Ctrl-C.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	ok := run(ctx, chosen)
	stop()
	if !ok {
		os.Exit(1)
	}
}

// run runs the benchmarks in order and then prints the table, even after an interrupt. It reports whether
// all of them succeeded.
func run(ctx context.Context, chosen []benchmark) bool {
	ok := true
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 1, ' ', 0)
	printRow := func(cells ...string) { fmt.Fprintf(table, "| %s\t|\n", strings.Join(cells, "\t| ")) }
	printRow("Benchmark", "Measurement", "Result", "Sample")
	printRow("---", "---", "---", "---")
	for i, b := range chosen {
		if b.root && nodes.CheckHost() != nil {
			printRow("`"+b.name+"`", b.description, "skipped", "Real nodes need root, and a container must be privileged")
			continue
		}
		stopProgress := printProgress(fmt.Sprintf("%d of %d, %s", i+1, len(chosen), b.name))
		limited, cancel := context.WithTimeoutCause(ctx, timeout, fmt.Errorf("timed out after %s", timeout))
		rows, err := b.run(limited, b.size)
		if limited.Err() != nil {
			err = errors.Join(context.Cause(limited), err)
		}
		cancel()
		stopProgress()
		if ctx.Err() != nil && i == 0 {
			return false // There are no results to print.
		}
		if ctx.Err() != nil {
			ok = false
			break
		}
		if err != nil {
			ok = false
			fmt.Fprintf(os.Stderr, "%s failed: %v\n", b.name, err)
			rows = []row{{b.description, "failed", strings.SplitN(err.Error(), "\n", 2)[0]}}
		}
		for _, r := range rows {
			printRow("`"+b.name+"`", r.measurement, r.result, r.sample)
		}
	}
	fmt.Println()
	return table.Flush() == nil && ok
}
