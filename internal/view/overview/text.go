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

package overview

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

var shortNames = map[string]string{"ScheduledMachine": "sm", "ScheduledPool": "sp", "MachineDeployment": "md", "MachinePool": "mp"}

// Ref returns the object as an argument for kubectl, such as md/workers.
func (i Item) Ref() string { return cmp.Or(shortNames[i.Kind], strings.ToLower(i.Kind)) + "/" + i.Name }

// Place names the item's Cluster, or its namespace if it has none.
func (i Item) Place() string {
	if i.Cluster == "" {
		return "Namespace " + i.Namespace
	}
	return "Cluster " + i.clusterKey().String()
}

// describe returns the places and the names of items that have the same message, and that message, on one line.
func describe(items ...Item) string {
	var names, sentences []string
	for n, i := range items {
		name := i.Ref()
		if n == 0 || i.Place() != items[n-1].Place() {
			name = i.Place() + ", " + name
		}
		names = append(names, name)
	}

	for line := range strings.Lines(cmp.Or(items[0].Message, items[0].Reason)) { // Cluster API's messages are lists.
		sentences = append(sentences, strings.Trim(line, "*.: \n"))
	}
	return status.JoinTruncated(names) + ": " + strings.Join(sentences, ". ")
}

// linesOf returns one line for each common cause, and one for each distinct message of the other items.
func linesOf(items []Item) (lines []Line) {
	var order []Line
	groups := map[Line][]Item{}
	for _, i := range items {
		key := Line{i.Health, cmp.Or(i.Message, i.Reason)}
		if i.Cause != "" {
			key = Line{Text: i.Cause}
		}
		if groups[key] == nil {
			order = append(order, key)
		}
		groups[key] = append(groups[key], i)
	}

	for _, key := range order {
		group := groups[key]
		text := describe(group...)
		if group[0].Cause != "" {
			text = fmt.Sprintf("%s. Affected objects: %d", strings.TrimSuffix(key.Text, "."), len(group))
		}
		lines = append(lines, Line{group[0].Health, text})
	}
	return lines
}

// Size formats the wanted Nodes, such as "3" or "2-20".
func (n Nodes) Size() string { return sizing.Range(n.Wanted, n.Max).String() }

// DescribeChange formats the next change of an item, or returns "".
func (r *Report) DescribeChange(i Item) string {
	if i.NextChange == nil {
		return ""
	}
	text := i.NextChange.To + " at " + r.when(i, i.NextChange.At)
	if i.NextChange.Edit {
		text += " (edit)"
	}
	return text
}

// DescribeOverrides says who has overridden or booked the schedules of an item, and until when.
func (r *Report) DescribeOverrides(i Item, withDetails bool) string {
	var all []string
	for _, o := range i.Overrides {
		text := strings.ToLower(string(o.State)) + " by " + o.By
		if !o.Until.IsZero() {
			text += " until " + r.when(i, o.Until.Time)
		}
		if withDetails && o.Reason != "" {
			text += " (" + o.Reason + ")"
		}
		all = append(all, text)
	}
	return strings.Join(append(all, r.describeBookings(i, withDetails)...), ", ")
}

// Line describes one thing that needs attention.
type Line struct {
	Health health.Health
	Text   string
}

func (l Line) String() string { return l.Text }

// Attention returns lines about a stopped manager and the kinds that could not be listed, then about the pauses, and then
// about the other items that need attention.
func (r *Report) Attention() (lines []Line) {
	if r.Manager != "" {
		lines = append(lines, Line{health.Problem, r.Manager})
	}
	if len(r.Forbidden) > 0 {
		lines = append(lines, Line{health.Unknown, "You may not list " + strings.Join(r.Forbidden, "s, ") + "s, so this report is incomplete. Ask for that RBAC permission."})
	}
	others := slices.DeleteFunc(slices.Clone(r.Items), func(i Item) bool { return !i.NeedsAttention() || i.IsPause() })
	return append(lines, linesOf(append(r.pausedItems(), others...))...)
}

// Summary returns the lines about the schedules, and one about the pools that have none.
func (r *Report) Summary() (lines []string) {
	if !r.IsEmpty() || len(r.UnscheduledPools) == 0 {
		lines = r.summarizeSchedules()
	}
	if r.mentionsUnscheduled() {
		lines = append(lines, r.describeUnscheduled())
	}
	return lines
}

// mentionsUnscheduled reports whether the summary counts the pools without a schedule. Empty pools cost nothing, so they
// get that line only if the report has nothing else.
func (r *Report) mentionsUnscheduled() bool {
	hasOnlyUnscheduled := r.IsEmpty() && len(r.UnscheduledPools) > 0
	return hasOnlyUnscheduled || r.Totals.UnscheduledMachines > 0
}

// summarizeSchedules returns one line about the present, one about the coming week, and one about its cost.
func (r *Report) summarizeSchedules() []string {
	var counts [health.Problem + 1]int
	for _, i := range r.Items {
		counts[i.Health]++
	}

	var parts []string
	for level, n := range slices.Backward(counts[:]) {
		if n > 0 {
			parts = append(parts, fmt.Sprint(n, " ", health.Health(level)))
		}
	}

	if len(r.Forbidden) > 0 {
		parts = append(parts, "some not listed")
	}

	var note string
	if counts[health.Problem]+counts[health.Unknown] > 0 {
		note = " Objects with Problem or Unknown save nothing."
	}

	t := r.Totals
	lines := []string{
		fmt.Sprintf("%s: %d of %d wanted Nodes are Ready. Objects: %s.", r.At.In(r.Zone()).Format("Mon 2006-01-02 15:04 MST"), t.ReadyNodes, t.WantedNodes, cmp.Or(strings.Join(parts, ", "), "none")),
		fmt.Sprintf("Next 7 days: %.0f machine-hours scheduled, %.0f saved compared with always on.%s", t.MachineHours, t.SavedMachineHours, note),
	}

	if m := r.Money; m != nil {
		lines = append(lines, fmt.Sprintf("At %s per machine-hour: %s spent, %s saved.", m.Price, m.Spent, m.Saved))
	}
	return lines
}

// TextOptions selects the optional parts of the text.
type TextOptions struct {
	Namespaces bool
	// Wide adds the schedules and the message of each item.
	Wide bool
	// UnscheduledPools adds a table of the pools without a schedule.
	UnscheduledPools bool
}

// screenRows is the length from which a table pushes the lines above it off the screen.
const screenRows = 40

// Text writes the problems, the tables and the summary. The problems follow a long table, so that they stay visible.
func (r *Report) Text(w io.Writer, options TextOptions) error {
	out := bufio.NewWriter(w) // It keeps the first error until it is flushed.
	isLong := len(r.Items) >= screenRows
	if !isLong {
		r.writeProblems(out, options)
	}
	if !r.IsEmpty() {
		writeTable(out, r.itemRows(options.Wide), options.Namespaces)
	}
	if isLong {
		r.writeProblems(out, options)
	}

	summary := strings.Join(r.Summary(), "\n")
	switch {
	case len(r.UnscheduledPools) == 0:
	case options.UnscheduledPools:
		writeTable(out, r.unscheduledRows(), options.Namespaces)
	case r.mentionsUnscheduled():
		summary += " For a list, add -o wide."
	}

	fmt.Fprintln(out, summary)
	return out.Flush()
}

func (r *Report) writeProblems(out io.Writer, options TextOptions) {
	writeSection(out, "Needs attention", r.Attention())
	if !options.Wide {
		writeWaiting(out, "Blocked drains", r.blockedDrains())
		writeWaiting(out, "Waiting for a provider", r.waiting())
	}
}

// writeSection writes nothing if there are no lines.
func writeSection(out io.Writer, title string, lines []Line) {
	if len(lines) == 0 {
		return
	}
	fmt.Fprintln(out, title)
	for _, line := range lines {
		fmt.Fprintln(out, "  "+printable.Line(line.Text))
	}
	fmt.Fprintln(out)
}

func (r *Report) itemRows(wide bool) [][]string {
	rows := [][]string{{"NAMESPACE", "CLUSTER", "NAME", "STATUS", "WANTED", "READY", "NEXT CHANGE", "OVERRIDE"}}
	if wide {
		rows[0] = append(rows[0], "SCHEDULES", "MESSAGE")
	}

	for _, i := range r.Items {
		var wanted, ready string
		if i.Nodes != nil {
			wanted, ready = i.Nodes.Size(), fmt.Sprint(i.Nodes.Ready)
		}
		cells := []string{i.Namespace, i.Cluster, i.Ref(), i.State(), wanted, ready, r.DescribeChange(i), r.DescribeOverrides(i, wide)}
		if wide {
			cells = append(cells, strings.Join(i.Schedules, ","), i.Message)
		}
		rows = append(rows, cells)
	}
	return rows
}

func (r *Report) unscheduledRows() [][]string {
	rows := [][]string{{"NAMESPACE", "CLUSTER", "POOL WITHOUT A SCHEDULE", "MACHINES"}}
	for _, p := range r.UnscheduledPools {
		rows = append(rows, []string{p.Namespace, p.Cluster, p.Item().Ref(), fmt.Sprint(p.Machines)})
	}
	return rows
}

// writeTable writes rows that begin with a namespace, and an empty line.
func writeTable(out *bufio.Writer, rows [][]string, withNamespace bool) {
	table := tabwriter.NewWriter(out, 0, 0, 3, ' ', 0)
	for _, cells := range rows {
		if !withNamespace {
			cells = cells[1:]
		}
		for i := range cells {
			cells[i] = cmp.Or(printable.Line(cells[i]), "-")
		}
		fmt.Fprintln(table, strings.Join(cells, "\t"))
	}

	_ = table.Flush() // The caller gets the error when it flushes out.
	fmt.Fprintln(out)
}
