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

package forecast

import (
	"fmt"
	"io"
	"slices"
	"strings"
)

// anyName stands for the name of each ScheduledMachine in a preview that several of them share.
const anyName = "NAME"

// maxLineLength is the length at which a list of names continues on the next line.
const maxLineLength = 120

// WriteAll writes several previews as plain text. ScheduledMachines whose previews differ only in their names share one
// preview, and each of their calendars is written once.
func WriteAll(w io.Writer, previews []*Preview, color bool) {
	calendarOwners := map[string]*Preview{}
	for i, group := range groupEqual(previews) {
		if i > 0 {
			fmt.Fprintln(w)
		}
		p := group[0]
		if len(p.Creates) == 0 {
			p.Text(w, color)
			continue
		}
		var calendar strings.Builder
		p.writeCalendar(&calendar, color)
		if len(group) > 1 {
			fmt.Fprintf(w, "%d ScheduledMachines in namespace %s, Cluster %s\n", len(group), p.Namespace, p.Cluster)
			writeNames(w, group)
			p = p.anonymous()
		} else {
			p.writeTitle(w)
		}
		p.writeState(w, color)
		owner, isRepeated := calendarOwners[calendar.String()]
		if isRepeated {
			fmt.Fprintf(w, "\nThe calendar is the same as for %s/%s.\n", owner.Namespace, owner.Name)
		} else {
			calendarOwners[calendar.String()] = group[0]
			fmt.Fprint(w, calendar.String())
		}
		p.writeDetails(w, color)
	}
}

// groupEqual groups the ScheduledMachines whose previews differ only in their names. It keeps the order of the first
// members. Each preview of another kind has its own group.
func groupEqual(previews []*Preview) (groups [][]*Preview) {
	indexOf := map[string]int{}
	for _, p := range previews {
		var text strings.Builder
		p.anonymous().Text(&text, false)
		i, found := indexOf[text.String()]
		if found && len(p.Creates) > 0 {
			groups[i] = append(groups[i], p)
			continue
		}
		indexOf[text.String()] = len(groups)
		groups = append(groups, []*Preview{p})
	}
	return groups
}

// anonymous returns a copy of the preview without the names of the ScheduledMachine and its Node.
func (p *Preview) anonymous() *Preview {
	copied := *p
	copied.Name = anyName
	copied.Creates = slices.Clone(p.Creates)
	for i := range copied.Creates {
		copied.Creates[i].Name = anyName
	}
	if p.Node != "" {
		copied.Node = "of " + anyName
	}
	return &copied
}

func writeNames(w io.Writer, previews []*Preview) {
	line := " "
	for _, p := range previews {
		if len(line)+len(p.Name) >= maxLineLength {
			fmt.Fprintln(w, line)
			line = " "
		}
		line += " " + p.Name
	}
	fmt.Fprintln(w, line)
}
