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
		Short: "Makes a SharedSchedule of the holidays in an iCalendar file",
		Long: "Prints a SharedSchedule that forces off the days of an iCalendar file (.ics), to be read over and applied;\n" +
			"`exceptionsFrom: [{name: holidays}]` has a schedule heed it. FILE may be -, for standard input. What is past\n" +
			"is left out, and what is not understood is told beside it, as are times that are no whole days.",
		Example: `  # Read it over before you apply it
  kubectl 5spot holidays public.ics --years 3 --without Halloween > holidays.yaml

  # From where it is published, for all teams
  curl --location https://example.com/public.ics | kubectl 5spot holidays - --name public -n platform`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 {
				return errors.New("name one iCalendar file, or - for standard input")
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
	cmd.Flags().StringVar(&name, "name", "holidays", "name of the SharedSchedule")
	cmd.Flags().IntVar(&years, "years", 3, "how many years after this one")
	cmd.Flags().StringArrayVar(&without, "without", nil, "leave out what has this `text` in its name; may be repeated")
	return cmd
}
