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

package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// recordedValue remembers all values that a flag was given.
type recordedValue struct {
	pflag.Value
	given []string
}

func (v *recordedValue) Set(text string) error {
	v.given = append(v.given, text)
	return v.Value.Set(text)
}

// recordSingleValues makes each flag that takes one value remember all that it was given.
func recordSingleValues(flags *pflag.FlagSet) {
	flags.VisitAll(func(flag *pflag.Flag) {
		_, isList := flag.Value.(pflag.SliceValue)
		if !isList && flag.Value.Type() != "bool" {
			flag.Value = &recordedValue{Value: flag.Value}
		}
	})
}

// checkSingleValues returns an error for each value that the command would ignore. kubectl treats an empty value as
// unset, and keeps the last of several. An empty variable in a script would then select more objects, another cluster or
// another time.
func checkSingleValues(cmd *cobra.Command, _ []string) error {
	var errs []error
	cmd.Flags().Visit(func(flag *pflag.Flag) { errs = append(errs, checkSingleValue(flag)) })

	allNamespaces, _ := cmd.Flags().GetBool("all-namespaces") // Not every command has this flag.
	if allNamespaces && cmd.Flags().Changed("namespace") {
		errs = append(errs, errors.New("specify either --namespace or --all-namespaces, not both"))
	}
	return errors.Join(errs...)
}

func checkSingleValue(flag *pflag.Flag) error {
	value, isRecorded := flag.Value.(*recordedValue)
	if !isRecorded {
		return nil
	}

	given := slices.Compact(value.given)
	isBlank := func(text string) bool { return strings.TrimSpace(text) == "" }
	switch {
	case flag.Name != "reason" && slices.ContainsFunc(given, isBlank): // A reason is only shown to people.
		return fmt.Errorf("--%s is empty: give it a value, or omit it", flag.Name)
	case len(given) > 1 && flag.Name == "selector":
		return fmt.Errorf("--selector takes one value: to require all labels, write -l %q", strings.Join(given, ","))
	case len(given) > 1: // The values can be secret, as for --token.
		return fmt.Errorf("--%s takes one value, but is repeated: specify it once", flag.Name)
	default:
		return nil
	}
}
