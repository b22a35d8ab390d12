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
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func (p plugin) startCommand() *cobra.Command {
	return p.overrideCommand(v1alpha1.OverrideStarted, &cobra.Command{
		Use:   "start NAME (--until TIME | --for DURATION)",
		Short: "Run a ScheduledMachine until a given time, overriding its schedule",
		Long: "Run a ScheduledMachine until a given time, overriding its schedule. The override expires automatically.\n" +
			"If it expires during a window, the Machine keeps running until that window closes.\n\n" +
			"Use sharedschedule/NAME to start everything that references a SharedSchedule and has no override of its own.",
		Example: `  # Keep the Machine running until 22:00
  kubectl 5spot start office --until 22:00 --reason "release night"

  # Run the Machine for the next two hours
  kubectl 5spot start office --for 2h`,
	})
}

func (p plugin) stopCommand() *cobra.Command {
	return p.overrideCommand(v1alpha1.OverrideStopped, &cobra.Command{
		Use:   "stop NAME [--until TIME | --for DURATION]",
		Short: "Stop a ScheduledMachine until a given time, overriding its schedule",
		Long: "Stop a ScheduledMachine until a given time, overriding its schedule. A running Machine is deleted after its\n" +
			"grace period.\n\n" +
			"Without --until or --for, the override lasts until the current window closes, or the next window if none is open.\n" +
			"However, if the Machine runs only because of `kubectl 5spot start`, that override is removed instead.",
		Example: `  # Skip the current or next window
  kubectl 5spot stop nightly

  # Stop everything that references a SharedSchedule until 12:00
  kubectl 5spot stop sharedschedule/office-hours --until 12:00`,
	})
}

func (p plugin) resumeCommand() *cobra.Command {
	return &cobra.Command{
		Use:     "resume NAME",
		Short:   "Remove the override created by start or stop, and return to the schedule",
		Example: "  kubectl 5spot resume office",
		RunE:    p.forEachTarget(removeOverride),
	}
}

func removeOverride(ctx context.Context, management live.Reader, target overrideTarget) (string, error) {
	if err := management.Resume(ctx, target.Object); err != nil {
		return "", err
	}
	return resumeMessage(target.planWith(nil).At(time.Now())), nil
}

// resumeMessage returns the output of the resume command, given the state after the override was removed.
func resumeMessage(state schedule.State) string {
	switch {
	case schedule.Overridden(state.Reason):
		return "the referenced SharedSchedule still has an override. " + state.Message
	case schedule.IsScheduleReason(state.Reason):
		return "following the schedule. " + state.Message
	}
	return "no override remains. " + state.Message
}

// overrideOptions holds the requested state and the flags of the start and stop commands.
type overrideOptions struct {
	state         v1alpha1.OverrideState
	until, reason string
	duration      time.Duration
}

func (p plugin) overrideCommand(state v1alpha1.OverrideState, cmd *cobra.Command) *cobra.Command {
	o := &overrideOptions{state: state}
	cmd.Flags().StringVar(&o.until, "until", "", "End time of the override in the schedule's time zone, such as 22:00 or 2026-12-24T18:00")
	cmd.Flags().DurationVar(&o.duration, "for", 0, "Duration of the override, such as 2h or 1h30m")
	cmd.Flags().StringVar(&o.reason, "reason", "", "Reason to record in the ScheduleOverride")
	cmd.RunE = p.forEachTarget(o.apply)
	return cmd
}

// forEachTarget returns a cobra RunE function that calls action for each object on the command line and prints the
// returned message.
func (p plugin) forEachTarget(action func(context.Context, live.Reader, overrideTarget) (string, error)) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return errors.New("specify a ScheduledMachine: list them with `kubectl get scheduledmachines`")
		}
		refs, err := parseObjectRefs(args, scheduledMachineKind, sharedScheduleKind)
		if err != nil {
			return err
		}
		management, namespace, err := p.managementReader()
		if err != nil {
			return err
		}
		for _, ref := range refs {
			target, err := findTarget(cmd.Context(), management, ref.kind, client.ObjectKey{Namespace: namespace, Name: ref.name})
			if err != nil {
				return err
			}
			message, err := action(cmd.Context(), management, target)
			if err != nil {
				return fmt.Errorf("%s: %w", ref.name, err)
			}
			fmt.Fprintf(cmd.OutOrStdout(), "%s: %s\n", ref.name, message)
		}
		return nil
	}
}

// apply writes the requested ScheduleOverride. It returns a message that describes the resulting state and any
// override that was in effect before.
func (o *overrideOptions) apply(ctx context.Context, management live.Reader, target overrideTarget) (string, error) {
	now := time.Now().Truncate(time.Second) // ScheduleOverrides store whole seconds.
	current := target.planWith(target.override).At(now)
	if !schedule.IsScheduleReason(current.Reason) {
		return "", fmt.Errorf("the schedule cannot be overridden now: %s", current.Message)
	}
	if target.paused {
		return "", errors.New("the ScheduledMachine or its Cluster is paused, so an override would have no effect: unpause it first")
	}
	plan := target.planWith(nil)
	if o.cancelsStart(current, plan.At(now)) {
		return removeOverride(ctx, management, target)
	}
	end, err := o.endTime(plan, now)
	if err != nil {
		return "", err
	}
	spec := v1alpha1.ScheduleOverrideSpec{State: o.state, Until: metav1.NewTime(end), Reason: o.reason}
	// A ScheduledMachine with invalid Machine fields follows its schedule while it is off, but cannot be started.
	if result := target.planWith(&v1alpha1.ScheduleOverride{Spec: spec}).At(now); !schedule.IsScheduleReason(result.Reason) {
		return "", fmt.Errorf("the override would have no effect: %s", result.Message)
	}
	override, err := management.Override(ctx, target.Object, spec)
	if err != nil {
		return "", err
	}
	message := describeState(target.planWith(override), now)
	if schedule.Overridden(current.Reason) {
		message += ". Previously " + strings.ToLower(current.Message[:1]) + current.Message[1:]
	}
	return message, nil
}

// cancelsStart reports whether `kubectl 5spot stop` should only undo an earlier `kubectl 5spot start`. It
// should if the user gave no end time and the Machine runs only because of the start override. Creating a
// stop override in that case would also keep the Machine off for its whole next scheduled window.
func (o *overrideOptions) cancelsStart(current, withoutOverride schedule.State) bool {
	return o.state == v1alpha1.OverrideStopped && o.until == "" && o.duration == 0 && current.Wants == schedule.On && withoutOverride.Wants != schedule.On
}

// endTime returns the time at which the new ScheduleOverride expires. Build plan without the override that
// is being replaced, so that the default end time does not depend on that override.
func (o *overrideOptions) endTime(plan *schedule.Plan, now time.Time) (time.Time, error) {
	end, err := now.Add(o.duration), error(nil)
	switch {
	case o.until != "" && o.duration != 0:
		return end, errors.New("specify either --until or --for, not both")
	case o.until != "":
		end, err = plan.Instant(o.until, now)
	case o.duration == 0 && o.state == v1alpha1.OverrideStopped:
		if _, end = plan.Edges(now); end.IsZero() {
			return end, errors.New("the override has no default end time, because no current or future window of the schedule ends: specify an end time, such as --until 22:00 or --for 2h")
		}
	case o.duration == 0:
		return end, errors.New("specify an end time, such as --until 22:00 or --for 2h")
	}
	if err == nil && !end.After(now) {
		err = fmt.Errorf("%s is in the past: specify a future time", plan.When(end))
	}
	return end, err
}

// describeState returns a message that states whether the schedule, including overrides, is on or off now,
// and until when.
func describeState(plan *schedule.Plan, now time.Time) string {
	state, label := plan.At(now), "off"
	if state.Wants == schedule.On {
		label = "on"
	}
	if state.Until.IsZero() {
		return label + " indefinitely, according to the schedule"
	}
	return fmt.Sprintf("%s until %s, %s from now", label, plan.When(state.Until), duration.HumanDuration(state.Until.Sub(now)))
}

// overrideTarget is the ScheduledMachine or SharedSchedule that start, stop and resume act on.
type overrideTarget struct {
	client.Object
	override *v1alpha1.ScheduleOverride
	paused   bool
	// planWith compiles the object's schedule as if it had the given ScheduleOverride, which may be nil.
	planWith func(*v1alpha1.ScheduleOverride) *schedule.Plan
}

// findTarget reads the object to override. If kind is empty, it reads a ScheduledMachine.
func findTarget(ctx context.Context, management live.Reader, kind schema.GroupVersionKind, key client.ObjectKey) (overrideTarget, error) {
	if kind == sharedScheduleKind {
		objects, err := management.SharedInputs(ctx, key, schedule.Shared{})
		return overrideTarget{Object: objects.SharedSchedule, override: objects.Override, planWith: func(override *v1alpha1.ScheduleOverride) *schedule.Plan {
			objects.Override = override
			plan, _ := objects.Plan()
			return plan
		}}, err
	}
	objects, err := management.Inputs(ctx, key)
	if err == nil && objects.ScheduledMachine == nil {
		err = scheduledMachineNotFound(key)
	}
	if err != nil {
		return overrideTarget{}, err
	}
	paused := objects.Cluster != nil && annotations.IsPaused(objects.Cluster, objects.ScheduledMachine)
	return overrideTarget{Object: objects.ScheduledMachine, override: objects.Override, paused: paused, planWith: func(override *v1alpha1.ScheduleOverride) *schedule.Plan {
		objects.Override = override
		plan, _ := objects.Plan()
		return plan
	}}, nil
}
