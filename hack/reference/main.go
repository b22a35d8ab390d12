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

// Command reference writes the pages of docs/reference that say again what the code says:
// conditions and Events, flags, and rights, each with its reason; and who owns a taint.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

func main() {
	for _, page := range []struct {
		name  string
		write func() (string, error)
	}{
		{"conditions.md", conditions},
		{"flags.md", flags},
		{"rbac.md", rights},
		{"../api/node-taints.md", owners},
	} {
		text, err := page.write()
		if err == nil {
			err = os.WriteFile(filepath.Join("docs", "reference", page.name), []byte(text), 0o644)
		}
		if err != nil {
			fmt.Fprintf(os.Stderr, "reference: writing %s: %v\n", page.name, err)
			os.Exit(1)
		}
	}
}

// row is a line of a Markdown table.
func row(cells ...string) string {
	for i, cell := range cells {
		cells[i] = strings.ReplaceAll(cell, "|", "\\|")
	}
	return "| " + strings.Join(cells, " | ") + " |\n"
}

// sentence makes a sentence of a comment. A field's name at its beginning stays as it is.
func sentence(comment string) string {
	text := strings.TrimSuffix(strings.Join(strings.Fields(comment), " "), ".") + "."
	if first, _, _ := strings.Cut(text, " "); first == strings.ToLower(first) && !strings.Contains(strings.TrimSuffix(first, "."), ".") {
		return strings.ToUpper(text[:1]) + text[1:]
	}
	return text
}
