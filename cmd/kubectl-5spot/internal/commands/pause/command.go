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

// Package pause implements `kubectl 5spot pause` and `unpause`.
package pause

import (
	"cmp"
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
)

// pauseTargetsHelp describes the arguments of pause and unpause.
const pauseTargetsHelp = "NAME is a ScheduledMachine, or else a ScheduledPool. Without a TYPE, -l and --all select ScheduledMachines,\n" +
	"ScheduledPools, and the pools that have only the ClusterClass variable schedule. cluster/NAME, md/NAME and mp/NAME\n" +
	"select all schedules of a Cluster or pool; the command fails if one of them also scales other pools.\n" +
	"sharedschedule/NAME selects everything that references it in spec.schedule.ref."

// NewPauseCommand returns the pause command.
func NewPauseCommand(f cli.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "pause (NAME... | TYPE/NAME... | [TYPE] -l SELECTOR | [TYPE] --all)",
		Short: "Keep schedules from starting or removing any Machine, until you unpause them",
		Long: "Keep schedules from starting or removing any Machine, until you run `kubectl 5spot unpause`. A pause does not\n" +
			"expire, and outlasts a sync of Flux, Argo CD or Helm. Bookings, overrides, killSwitch and reclaims wait for its end.\n" +
			"The Nodes keep working: they get their declared taints, and a notice, a grace period or a drain by the manager is\n" +
			"cancelled. A Machine that is already being deleted is not restored.\n\n" +
			"If a pool has only the ClusterClass variable, the pool itself is paused. Scaling, rollouts, and the deletion of the\n" +
			"pool or its Cluster then wait too.\n\n" + pauseTargetsHelp,
		Example: `  # Pause the whole fleet
  kubectl 5spot pause --all -A --reason "suspected bug"

  # Pause the schedules of one Cluster
  kubectl 5spot pause cluster/my-cluster`,
	}

	reason := cmd.Flags().String("reason", "", "Reason to show to other users")
	return withPauseFlags(f, cmd, func(r *pauseRun) error { return r.pause(cmd.Context(), *reason) })
}

// NewUnpauseCommand returns the unpause command.
func NewUnpauseCommand(f cli.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "unpause (NAME... | TYPE/NAME... | [TYPE] -l SELECTOR | [TYPE] --all)",
		Short: "End the pauses that the pause command has set, and return to the schedules",
		Long: "End the pauses that `kubectl 5spot pause` has set, for any user. Other pauses stay, such as that of a Cluster.\n" +
			"The command first prints the Machines that the schedules will then remove or start. A shutdown that is overdue\n" +
			"gets its whole grace period again, but does not wait for a notice.\n\n" + pauseTargetsHelp,
		Example: `  # Show what the schedules would do
  kubectl 5spot unpause --all -A --dry-run

  # Return the whole fleet to its schedules
  kubectl 5spot unpause --all -A`,
	}
	return withPauseFlags(f, cmd, func(r *pauseRun) error { return r.unpause(cmd.Context()) })
}

// withPauseFlags adds the flags that pause and unpause share, and makes the command call act with the selected objects.
func withPauseFlags(f cli.Factory, cmd *cobra.Command, act func(*pauseRun) error) *cobra.Command {
	flags := selection.AddFlags(f, cmd, slices.Concat(kinds.Schedules, kinds.Groups)...)
	run := &pauseRun{cmd: cmd}
	cli.AddDryRunFlag(cmd, &run.dryRun)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		s, err := flags.Parse(args)
		if err != nil {
			return err
		}
		if len(s.Refs) == 0 && !flags.HasSelector() { // -A alone must not change everything.
			return errors.New("specify a schedule, cluster/NAME, -l or --all: list the schedules with `kubectl 5spot status -o wide`")
		}
		if err := cli.CheckDryRun(run.dryRun); err != nil {
			return err
		}
		run.progress = f.Progress(cmd)
		run.allNamespaces = s.AllNamespaces
		err = run.readPausable(f, s)
		if len(run.objects) == 0 {
			return cmp.Or(err, errors.New("no schedule is selected, so nothing was changed: list the schedules with `kubectl 5spot status -A -o wide`"))
		}
		cli.WarnIfManagerIsDown(cmd, run.management)
		if run.dryRun == cli.DryRunServer {
			run.management = run.management.DryRun()
		}
		return errors.Join(err, act(run))
	}
	return cmd
}
