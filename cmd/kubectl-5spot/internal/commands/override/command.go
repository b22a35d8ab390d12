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

// Package override implements `kubectl 5spot start`, `stop` and `resume`, which write and remove ScheduleOverrides.
package override

import (
	"errors"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
)

// targetsHelp describes the arguments of start, stop and resume.
const targetsHelp = "NAME is a ScheduledMachine, or else a ScheduledPool. -l and --all select only ScheduledMachines, unless you add a TYPE\n" +
	"such as sm,sp. cluster/NAME, md/NAME and mp/NAME select all schedules of a Cluster or pool; the command fails if one of\n" +
	"them also scales other pools. The override of a SharedSchedule applies to everything that references it in\n" +
	"spec.schedule.ref and has no override of its own.\n\n" +
	"Each object has one override, so this command also replaces or removes the override of another user."

// NewStartCommand returns the start command.
func NewStartCommand(f cli.Factory) *cobra.Command {
	return timedOverrideCommand(f, v1alpha1.OverrideStarted, &cobra.Command{
		Use:   "start (NAME... | TYPE/NAME... | [TYPE] -l SELECTOR | [TYPE] --all) (--until TIME | --for DURATION)",
		Short: "Run ScheduledMachines or ScheduledPools until a given time, overriding their schedule",
		Long: "Run ScheduledMachines or ScheduledPools until a given time, overriding their schedule. The override expires\n" +
			"automatically. If it expires during a window, the Machines keep running until that window closes.\n\n" + targetsHelp,
		Example: `  # Keep the Machine running until 22:00
  kubectl 5spot start office --until 22:00 --reason "release night"

  # Run the Machine for the next two hours, and wait until its Node is usable
  kubectl 5spot start office --for 2h --wait

  # Show what starting the ScheduledMachines and ScheduledPools of a team would do
  kubectl 5spot start sm,sp -l team=a --for 2d --dry-run`,
	})
}

// NewStopCommand returns the stop command.
func NewStopCommand(f cli.Factory) *cobra.Command {
	return timedOverrideCommand(f, v1alpha1.OverrideStopped, &cobra.Command{
		Use:   "stop (NAME... | TYPE/NAME... | [TYPE] -l SELECTOR | [TYPE] --all) [--until TIME | --for DURATION]",
		Short: "Stop ScheduledMachines or ScheduledPools until a given time, overriding their schedule",
		Long: "Stop ScheduledMachines or ScheduledPools until a given time, overriding their schedule. After the grace\n" +
			"period, a running Node is drained, and its Machine is then deleted. --dry-run names the Pods that would block or lose work.\n\n" +
			"Without --until or --for, the override lasts until the current window closes, or the next window if none is open.\n" +
			"If the Machine runs only because of `kubectl 5spot start`, that override is removed instead. If the Machine is\n" +
			"already shutting down, or is already stopped for at least that long, nothing changes. If a pool is off but was\n" +
			"scaled up by hand, it returns to its scheduled size, and no window is skipped. With --excess, the command does\n" +
			"only that: it fails while the pool is active or booked, and never skips a window.\n\n" +
			"With --drain-timeout, the drain ends after that time, counted from its start, and the remaining Pods are deleted.\n" +
			"The host goes within a minute, unless a volume is still attached. The command names these Pods. Without --until or\n" +
			"--for, it fails unless a drain is running or due. It then skips no window, and an existing stop keeps its end.\n\n" + targetsHelp,
		Example: `  # Skip the current or next window
  kubectl 5spot stop nightly

  # Show which Pods are lost if a blocked drain is given up
  kubectl 5spot stop nightly --drain-timeout 1m --dry-run

  # Stop all ScheduledMachines and ScheduledPools of a Cluster for two days
  kubectl 5spot stop cluster/my-cluster --for 2d

  # Stop everything that references a SharedSchedule until 12:00
  kubectl 5spot stop sharedschedule/office-hours --until 12:00`,
	})
}

// NewResumeCommand returns the resume command.
func NewResumeCommand(f cli.Factory) *cobra.Command {
	return overrideCommand(f, &overrideOptions{}, decideResume, &cobra.Command{
		Use:   "resume (NAME... | TYPE/NAME... | [TYPE] -l SELECTOR | [TYPE] --all)",
		Short: "Remove the override created by start, stop or a reclaim, and return to the schedule",
		Long: "Remove the override created by start, stop or a reclaim, and return to the schedule. A reclaimed ScheduledMachine\n" +
			"is resumed only if you specify its name, because its host may still be in use. To end a pause, use unpause.\n\n" + targetsHelp,
		Example: "  kubectl 5spot resume office\n  kubectl 5spot resume --all",
	})
}

// timedOverrideCommand completes the start or stop command.
func timedOverrideCommand(f cli.Factory, state v1alpha1.OverrideState, cmd *cobra.Command) *cobra.Command {
	o := &overrideOptions{state: state}
	cmd.Flags().StringVar(&o.until, "until", "", "End of the override in the time zone of the schedules, such as 22:00, monday, 'tomorrow 08:00' or 2026-12-24T18:00. "+
		"If their zones differ, add an offset, as in 2026-12-24T18:00+01:00. "+
		"A day without a time means 00:00, so the override excludes that day; 2026-12-24T24:00 includes it")
	cmd.Flags().Func("for", "Length of the override as a `duration`, such as 2h, 1h30m or 2d", func(text string) (err error) {
		o.duration, err = cli.ParseDuration(text)
		return err
	})
	cmd.Flags().StringVar(&o.reason, "reason", "", "Reason to record in the ScheduleOverride")
	if state == v1alpha1.OverrideStopped {
		cmd.Flags().Func("drain-timeout", "Limit of the drain as a `duration` from 1s to 24h. It replaces nodeDrainTimeout until the override expires", o.setDrainTimeout)
		cmd.Flags().BoolVar(&o.onlyExcess, "excess", false, "Only remove the Machines above the scheduled size of a ScheduledPool that is off")
	}
	cmd.PreRunE = func(*cobra.Command, []string) error {
		switch {
		case o.until != "" && o.duration != 0:
			return errors.New("specify either --until or --for, not both")
		case o.onlyExcess && (o.hasEnd() || o.drainTimeout > 0):
			return errors.New("--excess cannot be combined with --until, --for or --drain-timeout")
		case !o.hasEnd() && state == v1alpha1.OverrideStarted:
			return cli.ErrEndRequired
		}
		return nil
	}
	return overrideCommand(f, o, o.decide, cmd)
}

// overrideCommand adds the flags that start, stop and resume share, and makes the command carry out the result of
// decide for each selected object.
func overrideCommand(f cli.Factory, o *overrideOptions, decide decideFunc, cmd *cobra.Command) *cobra.Command {
	flags := selection.AddFlags(f, cmd, slices.Concat(kinds.Schedules, kinds.Groups)...)
	run := &overrideRun{cmd: cmd, decide: decide, output: cli.AddOutputFlag(cmd, "name")}
	cli.AddDryRunFlag(cmd, &run.dryRun)
	shouldWait := cmd.Flags().Bool("wait", false, "Wait until the Nodes are usable, or the Machines have been deleted")
	timeout := cmd.Flags().Duration("timeout", 30*time.Minute, "Time after which --wait fails")
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		run.selection, err = flags.Parse(args)
		if err != nil {
			return err
		}
		if len(run.selection.Refs) == 0 && !flags.HasSelector() { // -A alone must not change everything.
			return errors.New("specify a schedule, cluster/NAME, -l or --all: list the names with `kubectl 5spot status -o wide`")
		}
		if err := cli.CheckDryRunAndTimeout(run.dryRun, *timeout); err != nil {
			return err
		}
		run.now = f.Clock.Now().Truncate(time.Second) // ScheduleOverrides store whole seconds.
		run.messages = run.output.Messages(cmd)
		run.progress = f.Progress(cmd)
		run.selection.Starts = cmd.Name() == "start"
		found, err := selection.Resolve(f, cmd, &run.selection)
		if err == nil {
			run.management = found.Management
			run.pending.Overrides = map[client.ObjectKey]*v1alpha1.ScheduleOverride{}
			err = o.checkUntil(run, found)
		}
		if err == nil {
			err = run.applyAll(found)
		}
		if len(run.pending.Overrides) > 0 {
			cli.WarnIfManagerIsDown(cmd, run.management)
		}
		if run.output.Structured() {
			err = cli.PrintResults(run.output, cmd.OutOrStdout(), run.overrides, run.selection.Single(), err)
		}
		if *shouldWait && run.dryRun == cli.DryRunNone && len(run.goals) > 0 {
			err = errors.Join(err, run.waitForGoals(cmd.Context(), *timeout))
		}
		return err
	}
	return cmd
}
