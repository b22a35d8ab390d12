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

// Package uninstall implements `kubectl 5spot uninstall`. It removes this provider's objects, and everything on other
// objects that needs the manager, so that an installer can delete the provider without harm.
//
// It computes a plan from the objects, and then runs the steps in steps.go. Each step can be repeated, and the only
// state is an annotation with the final size of each pool. A second run therefore finishes an interrupted one.
package uninstall

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

// Options holds the choices of the user.
type Options struct {
	// DryRun ends the command after the plan.
	DryRun bool
	// KeepMachines keeps the running Machines of ScheduledMachines.
	KeepMachines bool
	// IgnoreGitOps skips the check for tools that would recreate objects.
	IgnoreGitOps bool
	// GiveUp names the Clusters whose Machines and Nodes are left as they are, as NAMESPACE/NAME or NAME.
	GiveUp []string
	// Timeout limits the time from the first change to the last.
	Timeout time.Duration
}

// Command is one run of the uninstall.
type Command struct {
	Options
	// Management is a client without a cache that has the kinds of kinds.NewScheme.
	Management client.Client
	// Connect returns a client for a workload cluster.
	Connect func(ctx context.Context, cluster client.ObjectKey) (client.Client, error)
	// Confirm returns nil if the user accepts the plan. If it is nil, the plan counts as accepted.
	Confirm func() error
	// Out receives the plan and the steps, and Progress the lines about long work.
	Out      io.Writer
	Progress cli.Progress

	// clients holds the result of Connect for each Cluster that answered its last request.
	clients memo.Cache[client.ObjectKey, client.Client]
}

var errBlocked = errors.New("nothing was changed: fix the problems above, and run the command again")

// Run prints the plan, and carries it out unless something blocks it.
func (c *Command) Run(ctx context.Context) error {
	fmt.Fprintln(c.Progress.Out, "Reading the objects of all namespaces, and the Nodes of all Clusters")
	p, err := c.readPlan(ctx)
	if err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}

	p.print(c.Out)
	if len(p.blockers) > 0 {
		return errBlocked
	}
	if c.DryRun {
		return nil
	}
	if c.Confirm != nil {
		p, err = c.confirm(ctx, p)
		if err != nil {
			return fmt.Errorf("nothing was changed: %w", err)
		}
	}

	err = c.execute(ctx, p)
	if err != nil {
		return fmt.Errorf("%w\nThe uninstall is incomplete, so keep the provider installed. Run the same command again to finish it", err)
	}

	fmt.Fprint(c.Out, "\n"+p.lastCommands)
	return nil
}

// confirm asks the user, and returns the current plan, because the answer can take any time.
func (c *Command) confirm(ctx context.Context, shown *plan) (*plan, error) {
	if err := c.Confirm(); err != nil {
		return nil, err
	}

	current, err := c.readPlan(ctx)
	if err != nil {
		return nil, err
	}
	if len(current.blockers) > 0 || !shown.includesRemovalsOf(current) {
		return nil, errors.New("the plan has changed since it was printed: run the command again to review it")
	}
	return current, nil
}
