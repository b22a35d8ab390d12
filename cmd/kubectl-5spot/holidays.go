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
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/holidays"
)

func (p plugin) holidaysCommand() *cobra.Command {
	var name string
	var years int
	var without []string
	cmd := &cobra.Command{
		Use:   "holidays FILE",
		Short: "Generate a SharedSchedule from the holidays in an iCalendar file",
		Long: "Print a SharedSchedule with an inactive exception for each holiday in an iCalendar (.ics) file.\n" +
			"Review and apply it, then add `exceptionsFrom: [{name: holidays}]` to your schedules.\n\n" +
			"Use - as FILE to read standard input. Past events are omitted. Events that are invalid or do not cover\n" +
			"whole days are skipped and reported on standard error.",
		Example: `  # Write the manifest to a file, so that you can review it before applying it
  kubectl 5spot holidays public.ics --years 3 --without Halloween > holidays.yaml

  # Convert a published calendar into a SharedSchedule in the platform namespace
  curl --location https://example.com/public.ics | kubectl 5spot holidays - --name public -n platform`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 {
				return errors.New("specify one iCalendar file, or - for standard input")
			}
			if problems := apivalidation.NameIsDNSSubdomain(name, false); len(problems) > 0 {
				return fmt.Errorf("--name %q: %s", name, problems[0])
			}
			read := os.ReadFile
			if args[0] == "-" {
				read = func(string) ([]byte, error) { return io.ReadAll(cmd.InOrStdin()) }
			}
			data, err := read(args[0])
			if err != nil {
				return err
			}
			found, err := holidays.Read(data, time.Now(), years, without)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			for _, note := range found.Notes {
				fmt.Fprintln(cmd.ErrOrStderr(), note)
			}
			manifest, err := found.Manifest(name, *p.Namespace)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			fmt.Fprint(cmd.OutOrStdout(), manifest)
			return nil
		},
	}
	cmd.Flags().StringVar(&name, "name", "holidays", "Name of the generated SharedSchedule")
	cmd.Flags().IntVar(&years, "years", 3, "Number of years to include after the current year")
	cmd.Flags().StringArrayVar(&without, "without", nil, "Skip events whose name contains this `text` (case-insensitive); can be repeated")
	return cmd
}
