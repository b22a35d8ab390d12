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

package nextclosing

import (
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// maxLines limits the lines about Nodes, and maxFindings those about workloads. The structured output has all of them.
const maxLines, maxFindings = 3, 10

var effectLabels = map[FindingKind]string{
	LosesData: "Loses data", Blocks: "Blocks the drain", KeepsVolumes: "Keeps volumes attached", PreventsWake: "Prevents the wake", LosesWork: "Loses work",
}

// Text returns a heading and its lines. If there is no finding, the heading usually says everything. Each string is one printable line.
func (r Report) Text() (heading string, lines []string) {
	heading = "Next closing in Cluster " + r.Cluster
	lines = lists.Map(r.describeNodes(), printable.Line)
	if len(lines) == 1 && len(r.Findings) == 0 {
		return printable.Line(heading + ": " + lines[0] + " " + r.describeRest()), nil
	}

	for _, f := range r.Findings[:min(len(r.Findings), maxFindings)] {
		lines = append(lines, f.describe()...)
	}
	if more := len(r.Findings) - maxFindings; more > 0 {
		lines = append(lines, fmt.Sprintf("And %s. `kubectl 5spot explain -o json` has all of them.", status.Count(int32(more), "more finding")))
	}
	if rest := r.describeRest(); rest != "" {
		lines = append(lines, printable.Line(rest))
	}
	return printable.Line(heading + ", with the Pods of this moment:"), lines
}

func (f Finding) describe() []string {
	summary := printable.Line(fmt.Sprintf("%s: %s (%s): %s.", effectLabels[f.Effect], f.Workload, describePods(f.Pods), f.Cause))
	if f.Command == "" {
		return []string{summary, "  " + f.Remedy + "."}
	}
	return []string{summary, "  " + f.Remedy + ":", "    " + printable.Line(f.Command)}
}

// Print writes the text of each report after an empty line.
func Print(w io.Writer, reports []Report) {
	for _, r := range reports {
		heading, lines := r.Text()
		fmt.Fprintln(w, "\n"+strings.Join(slices.Concat([]string{heading}, lines), "\n  "))
	}
}

// describeNodes returns one sentence for the Nodes that have the same times.
func (r Report) describeNodes() (lines []string) {
	var times []string
	names := map[string][]string{}
	for _, node := range r.Nodes {
		when := "drained from " + timezone.Format(node.DrainTime) + ", without a time limit."
		if !node.DeletedBy.IsZero() {
			when = "drained from " + timezone.Format(node.DrainTime) + ", and deleted by " + timezone.Format(node.DeletedBy) + "."
		}
		if names[when] == nil {
			times = append(times, when)
		}
		names[when] = append(names[when], node.Name)
	}

	for _, when := range times {
		subject := "Node " + names[when][0] + " is "
		if len(names[when]) > 1 {
			subject = "Nodes " + status.JoinTruncated(names[when]) + " are "
		}
		lines = append(lines, subject+when)
	}
	for _, u := range r.Undecided {
		lines = append(lines, fmt.Sprintf("%s loses %s from %s, and the choice is not known yet.", u.Pool, status.Count(int32(u.Nodes), "Node"), timezone.Format(u.DrainTime)))
	}

	if len(lines) > maxLines {
		lines = append(lines[:maxLines], "Further Nodes close at other times.")
	}
	return lines
}

func describePods(pods []string) string {
	names := lists.Map(pods, path.Base)
	if len(names) == 1 {
		return "Pod " + names[0]
	}
	return "Pods " + status.JoinTruncated(names)
}

// describeRest returns the last line, which is about the Pods without a finding. It can be empty if there are findings.
func (r Report) describeRest() string {
	pods := status.Count(int32(r.HarmlessPods), "Pod")
	switch {
	case r.NotChecked != "":
		return "The effect on the Pods could not be checked: " + r.NotChecked
	case len(r.Nodes) == 0:
		return "No Pod was checked."
	case len(r.Findings) == 0:
		return "That evicts " + pods + ", and nothing blocks or loses work."
	}

	var sentences []string
	if r.HarmlessPods > 0 {
		sentences = append(sentences, "Also evicted, without a loss: "+pods+".")
	}
	if slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Command != "" }) {
		sentences = append(sentences, "Run the commands in the workload cluster.")
	}
	return strings.Join(sentences, " ")
}
