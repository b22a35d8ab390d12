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

// outputFlag is the value of -o. An unsupported format is rejected when the flags are parsed, before a command
// changes anything.
type outputFlag struct {
	format string
	// custom lists the formats that the command writes itself.
	custom []string
	// printer is kubectl's printer for the format. It is nil for the default format and for custom formats.
	printer printers.ResourcePrinter
}

// addOutputFlag adds -o to a command. The flag accepts kubectl's machine-readable formats, and the given formats that
// the command writes itself.
func addOutputFlag(cmd *cobra.Command, custom ...string) *outputFlag {
	o := &outputFlag{custom: custom}
	cmd.Flags().VarP(o, "output", "o", "Output format: "+o.choices())
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(o.formats(), cobra.ShellCompDirectiveNoFileComp)))
	return o
}

// formats returns the formats that need no template.
func (o *outputFlag) formats() []string {
	return slices.Compact(slices.Sorted(slices.Values(append([]string{"json", "yaml"}, o.custom...))))
}

func (o *outputFlag) choices() string {
	return strings.Join(o.formats(), ", ") + ", jsonpath=TEMPLATE or go-template=TEMPLATE"
}

func (o *outputFlag) String() string { return o.format }

func (*outputFlag) Type() string { return "string" }

func (o *outputFlag) Set(format string) (err error) {
	o.format, o.printer = format, nil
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

// structured reports whether the command must write its output with print or printItems.
func (o *outputFlag) structured() bool { return o.printer != nil }

// print writes a value that can be encoded as a JSON object.
func (o *outputFlag) print(w io.Writer, value any) error {
	data, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return o.printer.PrintObj(&runtime.Unknown{Raw: data, ContentType: runtime.ContentTypeJSON}, w)
}

// printItems writes items as a List. If the user asked for a single object, it writes only that item, as kubectl
// does.
func printItems[T any](o *outputFlag, w io.Writer, items []T, single bool) error {
	if single && len(items) == 1 {
		return o.print(w, items[0])
	}
	return o.print(w, map[string]any{"apiVersion": "v1", "kind": "List", "items": append([]T{}, items...)})
}

// printResults writes the items that a command collected, and returns the command's error. It writes nothing if
// the command failed without any result.
func printResults[T any](o *outputFlag, w io.Writer, items []T, single bool, commandErr error) error {
	if commandErr != nil && len(items) == 0 {
		return commandErr
	}
	return errors.Join(printItems(o, w, items, single), commandErr)
}
