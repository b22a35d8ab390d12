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

// Command prebuild builds the programs and images that suites need. A suite builds whatever is missing, but the
// compiler then slows down the specs of other suites until they time out.
package main

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// groups maps each command-line argument to the function that builds it.
var groups = map[string]func(context.Context) error{
	"latest-release": func(ctx context.Context) error {
		if _, err := released.Plugin(ctx, os.Stderr, released.Latest); err != nil {
			return err
		}
		return buildManagers(ctx, released.Latest)
	},
	"earlier-releases": func(ctx context.Context) error {
		return buildManagers(ctx, "v0.1.0", "v0.1.1")
	},
	"flux": func(ctx context.Context) error {
		_, err := binaries.EnsureGitOps(ctx, os.Stderr, binaries.Flux)
		return err
	},
	"neighbors": buildNeighbors,
	"nodes":     buildForNodes,
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, os.Args[1:])
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "prebuild:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, names []string) error {
	for _, name := range names {
		build, known := groups[name]
		if !known {
			return fmt.Errorf("unknown group %q; choose from %v", name, slices.Sorted(maps.Keys(groups)))
		}
		if err := build(ctx); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

func buildManagers(ctx context.Context, versions ...string) error {
	for _, version := range versions {
		if _, err := released.Manager(ctx, os.Stderr, version); err != nil {
			return err
		}
	}
	return nil
}

// buildNeighbors builds the programs that run beside the manager in a management cluster.
func buildNeighbors(ctx context.Context) error {
	for _, name := range []binaries.Name{binaries.Flux, binaries.ArgoCD} {
		if _, err := binaries.EnsureGitOps(ctx, os.Stderr, name); err != nil {
			return err
		}
	}
	for _, version := range binaries.HelmVersions {
		if _, err := binaries.EnsureHelm(ctx, os.Stderr, version); err != nil {
			return err
		}
	}
	_, err := binaries.EnsureKubeStateMetrics(ctx, os.Stderr)
	return err
}

// buildForNodes builds the programs that run on real nodes. Suites assemble this tree's images themselves, from the
// packages that this function leaves in Go's build cache.
func buildForNodes(ctx context.Context) error {
	bin, err := binaries.Ensure(ctx, os.Stderr)
	if err != nil {
		return err
	}
	fmt.Fprintln(os.Stderr, "real nodes use", bin.Versions())

	if _, err := binaries.EnsureRuntimes(ctx, os.Stderr); err != nil {
		return err
	}
	if _, err := binaries.EnsureFlannel(ctx, os.Stderr); err != nil {
		return err
	}
	fmt.Fprintln(os.Stderr, "compiling the programs of the images")
	if _, err := images.Build(ctx, release.ImageName, agent.Name, agent.GuardName); err != nil {
		return err
	}
	work, err := workdir.New("prebuild")
	if err != nil {
		return err
	}
	defer func() { _ = work.Close() }()
	sources := work.Path("released")
	if err := released.Unpack(ctx, released.Latest, sources); err != nil {
		return err
	}
	_, err = released.Images(ctx, os.Stderr, sources)
	return err
}
