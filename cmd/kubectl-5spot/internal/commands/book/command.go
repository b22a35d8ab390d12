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

// Package book implements `kubectl 5spot book`, which creates and extends Bookings.
package book

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
)

// bookOptions holds the flags of the book command.
type bookOptions struct {
	period                 bookingPeriod
	name, reason, schedule string
	dryRun                 string
	wait, runningMachines  bool
	onlyRunning            bool
	timeout                time.Duration
	output                 *cli.OutputFlag
	selection              selection.Flags
}

// NewCommand returns the book command.
func NewCommand(f cli.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "book (CLUSTER | -l SELECTOR | --all) [--from TIME] (--until TIME | --for DURATION)",
		Short: "Keep the scheduled pools of a Cluster running for a period, now or later",
		Long: "Keep the scheduled pools of a Cluster running for a period of at most 31 days, by creating a Booking.\n" +
			"Bookings only add hours: if several users book a Cluster, it runs until the last Booking ends. Other Clusters\n" +
			"with the same schedule are not affected.\n\n" +
			"Times are in the time zone of the booked schedules. If their zones differ or cannot be read, add an offset, as in\n" +
			"2027-01-09T08:00+01:00. A day without a time means 00:00, so --until sunday excludes Sunday, and\n" +
			"--until 'sunday 24:00' includes it.\n\n" +
			"To stay longer, repeat the command with the same --name. That never moves or shortens a running Booking.\n" +
			"To cancel, run `kubectl delete booking NAME`. To shorten or move a running Booking, create another one first.\n\n" +
			"-l and --all select Clusters. Each gets its own Booking, and the output has the command that deletes them all.\n" +
			"These Bookings have the label " + groupLabel + "=NAME. --running-machines adds a Booking to this group for\n" +
			"each ScheduledMachine that has a Machine now, and for each running peak (a ScheduledPool without outside).",
		Example: `  # Use the Cluster for three hours, and wait until its Nodes are Ready
  kubectl 5spot book dev-1 --for 3h --wait

  # Book next Saturday
  kubectl 5spot book dev-1 --from 'saturday 09:00' --until 17:00 --reason "load test"

  # Book only one ScheduledPool. Repeating the command extends the Booking
  kubectl 5spot book dev-1 --schedule sp/gpu --for 2h --name training

  # Keep all pools, running peaks and running ScheduledMachines up during an incident
  kubectl 5spot book --all -A --running-machines --for 1d --name incident`,
	}

	o := &bookOptions{output: cli.AddOutputFlag(cmd, "name"), selection: selection.AddFlags(f, cmd, kinds.Cluster)}
	cmd.ValidArgsFunction = completeCluster(f)
	cmd.Flag("all").Usage = "Book all Clusters in the namespace"
	cmd.Flag("all-namespaces").Usage = "With -l or --all, book Clusters in all namespaces"
	cmd.Flag("selector").Usage = "Book the Clusters that match a label selector, such as env=dev"
	flags := cmd.Flags()
	flags.StringVar(&o.period.from, "from", "", "Start of the Booking, such as 18:00, 'saturday 09:00' or 2027-01-09T08:00. By default, it applies at once")
	flags.StringVar(&o.period.until, "until", "", "End of the Booking, in the same formats. A time of day or a weekday means its first occurrence after the start. "+
		"A day without a time is not included")
	flags.Func("for", "Length of the Booking as a `duration`, such as 2h, 1h30m or 2d", func(text string) (err error) {
		o.period.duration, err = cli.ParseDuration(text)
		return err
	})
	flags.StringVar(&o.schedule, "schedule", "", "Book only this schedule of the Cluster: sp/NAME for a ScheduledPool, or sm/NAME for a ScheduledMachine")
	flags.BoolVar(&o.runningMachines, "running-machines", false, "Also book each ScheduledMachine that has a Machine now, and each running peak")
	flags.BoolVar(&o.onlyRunning, "only-running", false, "Like --running-machines, but wake no sleeping pool")
	flags.StringVar(&o.name, "name", "", "Name of the Booking, or NAME-CLUSTER with -l, --all or --running-machines. If you have a Booking of this name, it is extended. By default, a name is generated")
	flags.StringVar(&o.reason, "reason", "", "Reason to show to other users")
	flags.BoolVar(&o.wait, "wait", false, "Wait until the booked Nodes are usable")
	flags.DurationVar(&o.timeout, "timeout", 30*time.Minute, "Time after which --wait fails")
	cli.AddDryRunFlag(cmd, &o.dryRun)

	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		run, err := o.newRun(cmd, args, f.Clock.Now())
		if err != nil {
			return err
		}
		run.progress = f.Progress(cmd)
		run.Resolved, err = selection.Resolve(f, cmd, &run.clusters)
		if err != nil {
			return err
		}
		run.spec.By, err = run.Management.UserName(cmd.Context())
		if err != nil {
			return err
		}
		cli.WarnIfManagerIsDown(cmd, run.Management)
		return run.execute(cmd.Context())
	}
	return cmd
}

// newRun checks the arguments and flags. It does not contact the cluster.
func (o *bookOptions) newRun(cmd *cobra.Command, args []string, now time.Time) (*bookRun, error) {
	o.runningMachines = o.runningMachines || o.onlyRunning
	clusters, err := o.parseClusters(args)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(o.checkName(clusters), o.period.check(), cli.CheckDryRunAndTimeout(o.dryRun, o.timeout)); err != nil {
		return nil, err
	}
	if o.runningMachines && o.schedule != "" {
		return nil, errors.New("--schedule cannot be combined with --running-machines or --only-running: remove one of the flags")
	}

	spec, err := o.parseSchedule()
	if err != nil {
		return nil, err
	}

	spec.Reason = o.reason
	clusters.Books = true
	now = now.Truncate(time.Second) // Bookings store whole seconds.
	return &bookRun{bookOptions: o, cmd: cmd, messages: o.output.Messages(cmd), clusters: clusters, spec: spec, now: now}, nil
}

// parseClusters returns a selection of one named Cluster, or a selector.
func (o *bookOptions) parseClusters(args []string) (selection.Selection, error) {
	hasSelector := o.selection.HasSelector()
	switch {
	case len(args) > 0 && (hasSelector || *o.selection.AllNamespaces):
		return selection.Selection{}, fmt.Errorf("%q cannot be combined with -l, --all or -A: remove the argument or the flag", args[0])
	case hasSelector:
		s, err := o.selection.Parse(nil)
		s.Kinds = o.selection.Kinds
		return s, err
	case len(args) != 1: // -A alone must not wake everything.
		return selection.Selection{}, errors.New("specify one Cluster, -l or --all: list them with `kubectl get clusters`")
	}

	s, err := o.selection.Parse(args)
	if err != nil {
		return s, fmt.Errorf("%q is not the name of a Cluster. To book one schedule, use CLUSTER --schedule sp/NAME or sm/NAME", args[0])
	}

	s.Refs[0].Kind = kinds.Cluster
	return s, nil
}

// isGroup reports whether the command can create several Bookings, which then share [groupLabel].
func (o *bookOptions) isGroup(clusters selection.Selection) bool {
	return clusters.Selector != nil || o.runningMachines
}

func (o *bookOptions) checkName(clusters selection.Selection) error {
	limit := validation.DNS1123SubdomainMaxLength
	if o.isGroup(clusters) { // The name is also the value of a label.
		limit = validation.LabelValueMaxLength
	}
	isValid := len(o.name) <= limit && len(validation.IsDNS1123Subdomain(o.name)) == 0
	if o.name == "" || isValid {
		return nil
	}
	return fmt.Errorf("invalid --name %q: use at most %d lower-case letters, digits, '-' or '.', such as ci-1234", o.name, limit)
}

// parseSchedule returns a spec with the field that --schedule sets.
func (o *bookOptions) parseSchedule() (v1alpha1.BookingSpec, error) {
	if o.schedule == "" {
		return v1alpha1.BookingSpec{}, nil
	}

	refs, err := selection.ParseRefs([]string{o.schedule}, kinds.ScheduledPool, kinds.ScheduledMachine)
	switch {
	case err != nil || refs[0].Kind.Empty():
		return v1alpha1.BookingSpec{}, fmt.Errorf("invalid --schedule %q: use sp/NAME for a ScheduledPool, or sm/NAME for a ScheduledMachine", o.schedule)
	case refs[0].Kind == kinds.ScheduledPool:
		return v1alpha1.BookingSpec{ScheduledPool: refs[0].Name}, nil
	default:
		return v1alpha1.BookingSpec{ScheduledMachine: refs[0].Name}, nil
	}
}

// completeCluster returns a function that completes the name of one Cluster.
func completeCluster(f cli.Factory) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return f.CompleteName(cmd.Context(), kinds.Cluster, typed)
	}
}
