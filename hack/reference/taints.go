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
	"cmp"
	"fmt"
	"os"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// nodeTaintsPage returns docs/api/node-taints.md with its table of ownership rules regenerated.
func nodeTaintsPage() (string, error) {
	const begin, end = "<!-- Generated from internal/taints by make generate. Do not edit. -->\n\n", "\n<!-- End of generated table. -->\n"
	page, err := os.ReadFile("docs/api/node-taints.md")
	if err != nil {
		return "", err
	}
	before, rest, begun := strings.Cut(string(page), begin)
	_, after, ended := strings.Cut(rest, end)
	if !begun || !ended {
		return "", fmt.Errorf("the markers of the generated table are missing; add %q before the table and %q after it", begin, end)
	}
	table := header("Rule", "Applies if", "Taint on the Node", "Ownership annotation", "Owner")
	for _, rule := range taints.Rules {
		list := string(rule.List)
		if rule.Conflict != "" {
			list = "conflict"
		}
		table += row("`"+rule.Name+"`", rule.When, list, string(rule.Record), cmp.Or(string(rule.Owner), "depends on the key"))
	}
	return before + begin + table + end + after, nil
}
