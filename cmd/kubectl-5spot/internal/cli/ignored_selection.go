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
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// selectingFlags are the flags that select objects with one value. As in kubectl, the last value applies, and an empty
// one counts as unset. Scripts depend on that, but a slip can widen the selection.
var selectingFlags = []string{"cluster", "namespace", "schedule", "selector"}

// recordedValue remembers all values that a flag was given.
type recordedValue struct {
	pflag.Value
	given []string
}

func (v *recordedValue) Set(text string) error {
	v.given = append(v.given, text)
	return v.Value.Set(text)
}

func recordSelections(flags *pflag.FlagSet) {
	flags.VisitAll(func(flag *pflag.Flag) {
		if slices.Contains(selectingFlags, flag.Name) {
			flag.Value = &recordedValue{Value: flag.Value}
		}
	})
}

// describeIgnored returns a sentence for each value of a selecting flag that has no effect.
func describeIgnored(flag *pflag.Flag) (sentences []string) {
	value, isRecorded := flag.Value.(*recordedValue)
	if !isRecorded {
		return nil
	}

	for _, text := range value.given {
		if text == "" {
			sentences = append(sentences, fmt.Sprintf("--%s is ignored, because it is empty", flag.Name))
		} else if text != value.String() {
			sentences = append(sentences, fmt.Sprintf("--%s %q is ignored, because only the last value applies: %q", flag.Name, text, value))
		}
	}
	return sentences
}

// confirmIgnoredSelections warns about ignored values, and asks before a command changes objects without them.
func confirmIgnoredSelections(cmd *cobra.Command, _ []string) error {
	var ignored []string
	cmd.Flags().Visit(func(flag *pflag.Flag) { ignored = append(ignored, describeIgnored(flag)...) })
	allNamespaces, _ := cmd.Flags().GetBool("all-namespaces") // Not every command has this flag.
	if allNamespaces && cmd.Flags().Changed("namespace") {
		ignored = append(ignored, "--namespace is ignored, because --all-namespaces is set")
	}
	for _, sentence := range ignored {
		cmd.PrintErrln("Warning: " + sentence)
	}

	// Each command that changes objects calls AddDryRunFlag, except for uninstall, which has its own question.
	dryRun := cmd.Flag("dry-run")
	changesObjects := dryRun != nil && dryRun.Value.String() == DryRunNone
	if len(ignored) == 0 || !changesObjects {
		return nil
	}
	return ConfirmChange(cmd, "Change the selected objects anyway?")
}
