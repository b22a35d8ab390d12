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

// Package holidays implements `kubectl 5spot holidays`, which turns an iCalendar file into a SharedSchedule.
package holidays

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/manifest"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/shell"
)

// holidaysOptions holds the flags of the holidays command.
type holidaysOptions struct {
	Options
	name   string
	strict bool
	output *cli.OutputFlag
}

// NewCommand returns the holidays command.
func NewCommand(f cli.Factory) *cobra.Command {
	var o holidaysOptions
	cmd := &cobra.Command{
		Use:   "holidays FILE",
		Short: "Generate a SharedSchedule from the holidays in an iCalendar file",
		Long: "Print a SharedSchedule with an inactive exception for each holiday in an iCalendar (.ics) file.\n" +
			"Review and apply it, then add its name to exceptionsFrom in your schedules. Applying it replaces\n" +
			"all exceptions of that SharedSchedule, so keep your own exceptions in a separate one.\n\n" +
			"Use - as FILE to read standard input. Past events are omitted. Events that are shorter than a day are\n" +
			"skipped and reported on standard error. An event that cannot be read is an error, unless a filter leaves it out.\n\n" +
			"Filters search the name, description and categories of an event, ignore case, and can be repeated.\n" +
			"To search one field, begin the text with name:, description:, category: or label:. A filter that matches\n" +
			"nothing is an error.\n\n" +
			"An event's label consists of its categories and the short start of its description. If the labels differ,\n" +
			"choose among them with --only. The error lists them. --only \"\" imports every event.\n\n" +
			"Hourly or more frequent rules and non-Gregorian calendars cannot be read. A file can have at most\n" +
			"10 MiB, 500,000 lines and 200,000 upcoming occurrences.",
		Example: `  # Write the manifest to a file, so that you can review it before applying it
  kubectl 5spot holidays public.ics --name public-holidays > holidays.yaml

  # Import only the days off from a calendar that also has observances
  kubectl 5spot holidays usa.ics --name public-holidays --only "label:public holiday"

  # Import an exchange's calendar, in which some days end at 13:00
  kubectl 5spot holidays nyse.ics --early-close "Early Close=13:00" --timezone America/New_York

  # Convert a published calendar into a SharedSchedule in the platform namespace
  curl --location https://example.com/public.ics | kubectl 5spot holidays - --name public -n platform`,
		ValidArgsFunction: cobra.FixedCompletions([]string{"ics"}, cobra.ShellCompDirectiveFilterFileExt),
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 {
				return errors.New("specify one iCalendar file, or - for standard input")
			}
			return o.run(cmd, args[0], *f.Namespace)
		},
	}

	flags := cmd.Flags()
	flags.StringVar(&o.name, "name", "holidays", "Name of the generated SharedSchedule")
	flags.IntVar(&o.Years, "years", 3, "Number of years to include after the current year, at most 100")
	flags.StringArrayVar(&o.Only, "only", nil, "Import only the events that contain this `text` as days off")
	flags.StringArrayVar(&o.Without, "without", nil, "Skip events whose name contains this `text`; if no name does, search the other fields")
	flags.StringArrayVar(&o.Active, "active", nil, "Make matching events active, optionally for the given hours: `text[=HH:MM-HH:MM]`")
	flags.StringArrayVar(&o.EarlyClose, "early-close", nil, "Make matching days inactive only from the given time: `text=HH:MM`")
	flags.BoolVar(&o.ShortEvents, "short-events", false, "Also import events that last less than a day")
	flags.StringVar(&o.Timezone, "timezone", "", "Time zone to convert times to; defaults to the zone of the calendar or of its events")
	flags.BoolVar(&o.strict, "strict", false, "Fail if an event is skipped because it is shorter than a day")
	o.output = cli.AddOutputFlag(cmd, "yaml")
	return cmd
}

func (o holidaysOptions) run(cmd *cobra.Command, file, namespace string) error {
	if problems := apivalidation.NameIsDNSSubdomain(o.name, false); len(problems) > 0 {
		return fmt.Errorf("--name %q: %s", o.name, problems[0])
	}

	data, err := manifest.ReadInput(cmd, file)
	if err != nil {
		return err
	}

	o.Command = commandLine(cmd, file)
	found, err := Import(data, time.Now(), o.Options)
	if err != nil {
		return fmt.Errorf("%s: %w", manifest.InputName(file), err)
	}

	for _, note := range slices.Concat(found.Notes, found.Summary()) {
		fmt.Fprintln(cmd.ErrOrStderr(), note)
	}

	if o.strict && found.Skipped > 0 {
		return fmt.Errorf("%s: some events were skipped: add --short-events, exclude them with --without, or omit --strict", manifest.InputName(file))
	}

	document, err := found.Manifest(o.name, namespace)
	if err != nil {
		return fmt.Errorf("%s: %w", manifest.InputName(file), err)
	}
	if !o.output.Structured() {
		_, err = fmt.Fprint(cmd.OutOrStdout(), document)
		return err
	}

	var object map[string]any
	if err := yaml.Unmarshal([]byte(document), &object); err != nil {
		return err
	}
	return o.output.Print(cmd.OutOrStdout(), object)
}

// commandLine returns the command as the user typed it, without the flags that only concern a cluster.
func commandLine(cmd *cobra.Command, file string) string {
	words := []string{cmd.CommandPath(), shell.Quote(file)}
	cmd.Flags().Visit(func(flag *pflag.Flag) {
		if cmd.InheritedFlags().Lookup(flag.Name) != nil && flag.Name != "namespace" {
			return
		}
		values := []string{flag.Value.String()}
		if list, isList := flag.Value.(pflag.SliceValue); isList {
			values = list.GetSlice()
		}
		for _, value := range values {
			words = append(words, "--"+flag.Name+"="+shell.Quote(value))
		}
	})
	return strings.Join(words, " ")
}
