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

// Command reference generates documentation from the code: the references of alerts, conditions, flags, RBAC rules
// and taint ownership.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

func main() {
	for _, page := range []struct {
		name   string
		render func() (string, error)
	}{
		{"alerts.md", alertsPage},
		{"conditions.md", conditionsPage},
		{"flags.md", flagsPage},
		{"rbac.md", rbacPage},
		{"taint-ownership.md", taintOwnershipPage},
	} {
		text, err := page.render()
		if err == nil {
			err = os.WriteFile(filepath.Join("docs", "reference", page.name), []byte(text), 0o644)
		}
		if err != nil {
			fmt.Fprintf(os.Stderr, "reference: writing %s: %v\n", page.name, err)
			os.Exit(1)
		}
	}
}

// header formats the first two lines of a Markdown table.
func header(titles ...string) string {
	return row(titles...) + strings.Repeat("| --- ", len(titles)) + "|\n"
}

// row formats one line of a Markdown table.
func row(cells ...string) string {
	for i, cell := range cells {
		cells[i] = strings.ReplaceAll(cell, "|", "\\|")
	}
	return "| " + strings.Join(cells, " | ") + " |\n"
}

// sentence joins the lines of a comment and ends it with a period. It capitalizes the first word unless that
// word looks like a field name.
func sentence(comment string) string {
	text := strings.TrimSuffix(strings.Join(strings.Fields(comment), " "), ".") + "."
	if first, _, _ := strings.Cut(text, " "); first == strings.ToLower(first) && !strings.Contains(strings.TrimSuffix(first, "."), ".") {
		return strings.ToUpper(text[:1]) + text[1:]
	}
	return text
}
