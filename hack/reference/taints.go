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
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// taintOwnershipIntro is the text above the table of rules.
const taintOwnershipIntro = "# Taint ownership\n\n" +
	"The manager applies the first matching rule below to each taint of a Node. [Node taints](../api/node-taints.md#resolve-a-conflict)\n" +
	"explains how to resolve a conflict.\n\n" +
	"A declared taint is one that you list in `nodeTaints`. The ownership annotation is the Node annotation `5spot.finos.org/applied-taints`,\n" +
	"which lists the taints that the manager applied. If it is malformed, all taints count as set by others.\n\n" +
	"Cluster API owns the taints that it propagates from a Machine's `spec.taints`, and lists them in the Node annotation\n" +
	"`cluster.x-k8s.io/taints-from-machine`.\n\n" +
	"In the Owner column, \"5-Spot\" means this provider, and \"admin\" means any other user or controller.\n\n"

// taintOwnershipPage returns docs/reference/taint-ownership.md.
func taintOwnershipPage() (string, error) {
	var page strings.Builder
	page.WriteString(taintOwnershipIntro)
	page.WriteString(header("Rule", "Applies if", "Taint on the Node", "Ownership annotation", "Owner"))
	for _, rule := range taints.Rules {
		list := string(rule.List)
		if rule.Conflict != "" {
			list = "conflict"
		}
		page.WriteString(row("`"+rule.Name+"`", rule.When, list, string(rule.Record), cmp.Or(string(rule.Owner), "depends on the key")))
	}
	return page.String(), nil
}
