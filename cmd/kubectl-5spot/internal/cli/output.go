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
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/printers"
)

// OutputFlag is the value of -o. An unsupported format is rejected when the flags are parsed, before a command
// changes anything.
type OutputFlag struct {
	Format string
	// custom lists the formats that the command writes itself.
	custom []string
	// printer is kubectl's printer for the format. It is nil for the default format and for custom formats.
	printer printers.ResourcePrinter
}

// AddOutputFlag adds -o to a command. The flag accepts kubectl's machine-readable formats, and the given formats that
// the command writes itself.
func AddOutputFlag(cmd *cobra.Command, custom ...string) *OutputFlag {
	o := &OutputFlag{custom: custom}
	cmd.Flags().VarP(o, "output", "o", "Output format: "+o.choices())
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(o.formats(), cobra.ShellCompDirectiveNoFileComp)))
	return o
}

// formats returns the formats that need no template.
func (o *OutputFlag) formats() []string {
	return slices.Compact(slices.Sorted(slices.Values(append([]string{"json", "yaml"}, o.custom...))))
}

func (o *OutputFlag) choices() string {
	return strings.Join(o.formats(), ", ") + ", jsonpath=TEMPLATE or go-template=TEMPLATE"
}

func (o *OutputFlag) String() string { return o.Format }

// Type returns the name of the flag's value in the help.
func (*OutputFlag) Type() string { return "string" }

// Set selects a format, or returns an error if it is not supported.
func (o *OutputFlag) Set(format string) (err error) {
	o.Format = format
	o.printer = nil
	if format == "" || slices.Contains(o.custom, format) {
		return nil
	}
	flags := genericclioptions.NewPrintFlags("").WithDefaultOutput(format)
	flags.NamePrintFlags = nil // Most commands print reports, which have no resource name.
	if o.printer, err = flags.ToPrinter(); genericclioptions.IsNoCompatiblePrinterError(err) {
		return fmt.Errorf("use %s", o.choices())
	}
	return err
}

// Structured reports whether the command must write its output with [OutputFlag.Print] or [PrintItems].
func (o *OutputFlag) Structured() bool { return o.printer != nil }

// Messages returns the writer for text that is meant for people. With -o, standard output is reserved for objects.
func (o *OutputFlag) Messages(cmd *cobra.Command) io.Writer {
	if o.Format != "" {
		return cmd.ErrOrStderr()
	}
	return cmd.OutOrStdout()
}

// Print writes a value that can be encoded as a JSON object.
func (o *OutputFlag) Print(w io.Writer, value any) error {
	data, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return o.printer.PrintObj(&runtime.Unknown{Raw: data, ContentType: runtime.ContentTypeJSON}, w)
}

// PrintItems writes items as a List. If the user asked for a single object, it writes only that item, as kubectl
// does.
func PrintItems[T any](o *OutputFlag, w io.Writer, items []T, single bool) error {
	if single && len(items) == 1 {
		return o.Print(w, items[0])
	}
	return o.Print(w, map[string]any{"apiVersion": "v1", "kind": "List", "items": append([]T{}, items...)})
}

// PrintResults writes the items that a command collected, and returns the command's error. It writes nothing if
// the command failed without any result.
func PrintResults[T any](o *OutputFlag, w io.Writer, items []T, single bool, commandErr error) error {
	if commandErr != nil && len(items) == 0 {
		return commandErr
	}
	return errors.Join(PrintItems(o, w, items, single), commandErr)
}
