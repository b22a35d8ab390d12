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
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"
)

// parseArguments returns the benchmarks that the command line selects, with their sizes.
func parseArguments(arguments []string) ([]benchmark, error) {
	flags := newFlagSet()
	sizes := map[string]*int{}
	var names []string
	for _, b := range benchmarks {
		names = append(names, b.name)
		sizes[b.name] = flags.Int(b.name, b.size, b.description+": number of "+b.unit)
	}
	if err := flags.Parse(arguments); err != nil {
		return nil, err
	}

	selected := names
	if flags.NArg() > 0 {
		selected = flags.Args()
	}
	for _, name := range selected {
		if !slices.Contains(names, name) {
			return nil, fmt.Errorf("unknown benchmark %q; choose from %s", name, strings.Join(names, ", "))
		}
	}

	var chosen []benchmark
	for _, b := range benchmarks {
		b.size = *sizes[b.name]
		if b.size > 0 && slices.Contains(selected, b.name) {
			chosen = append(chosen, b)
		}
	}
	return chosen, nil
}

// newFlagSet returns the flags that all benchmarks share.
func newFlagSet() *pflag.FlagSet {
	// Use a separate flag set, because a library registers a flag in the global one.
	flags := pflag.NewFlagSet("bench", pflag.ContinueOnError)
	flags.SortFlags = false
	flags.StringVar(&managerCommit, "manager-commit", "", "Measure the manager of this Git commit instead of the current one")
	flags.StringVar(&managerBinary, "manager-binary", "", "Measure the manager at this path instead of the current one")
	flags.StringArrayVar(&managerFlags, "manager-flag", nil, "Pass a flag to the manager, such as --profiler-address=localhost:6060")
	flags.StringArrayVar(&managerEnv, "manager-env", nil, "Set an environment variable of the manager, such as GOMEMLIMIT=425MiB")
	flags.StringVar(&profileDir, "profiles", "", "Save the manager's CPU, heap and goroutine profiles for each phase of fleet, empty-fleet, machine-cost and pool-cost in this directory. This adds to the measured CPU time")
	flags.BoolVar(&singleSize, "single-size", false, "Run first-pod, closing, fleet, machine-cost, pool-cost, plugin and plugin-offline only at their full size")
	flags.DurationSliceVar(&hostStarts, "host-start", []time.Duration{0, 2 * time.Minute}, "Run machine-cost once for each of these times that a host needs to start")
	flags.BoolVar(&skipRest, "skip-rest", false, "Measure only the window in machine-cost, and not the rest of the day")
	flags.IntVar(&otherPods, "other-pods", 0, "Add this many unrelated Pods to the workload cluster of first-pod and closing")
	flags.IntVar(&otherBudgets, "other-budgets", 0, "Add this many unrelated PodDisruptionBudgets to the namespace of the Pods in closing")
	flags.IntVar(&podsPerHost, "pods-per-host", 10, "Run this many Pods on each host in closing")
	flags.IntSliceVar(&budgetShares, "budget-percent", []int{0, 50}, "Run closing once for each of these shares of a host's Pods that a budget lets go. 0 stands for no budget")
	flags.BoolVar(&closesPool, "pool", false, "Close one pool instead of ScheduledMachines in closing")
	flags.DurationVar(&workloadDelay, "workload-delay", 0, "Delay each request of both managers to the workload cluster of first-pod and closing")
	flags.Usage = func() {
		fmt.Printf(`make bench runs the benchmarks of docs/benchmarks.md and prints their results. Benchmarks with real nodes need root.

Usage: make bench [ARGS='NAME… --NAME=SIZE…']

NAME selects a benchmark. --NAME=SIZE sets its size, and a size of 0 skips it.

%s`, flags.FlagUsages())
	}
	return flags
}
