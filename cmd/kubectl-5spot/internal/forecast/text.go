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
	"cmp"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

// The character and the ANSI color code for each state of an hour in the text calendar.
var (
	glyphs     = map[Hour]string{Off: "·", Part: "▒", On: "█", Skipped: " ", Early: "░", Grace: "▄", bookedHour: "+"}
	hourColors = map[Hour]string{Off: "2", Part: "33", On: "32", Early: "36", Grace: "33", bookedHour: "32"}
)

const (
	warningColor     = "1;31"
	clockChangeColor = "35"
)

// roomForTimes is the width that a terminal of 80 columns leaves beside the date, the 24 hours and three gaps.
const roomForTimes = 36

// colorize makes a text printable, and wraps it in an ANSI color, if color is true and there is a code.
func colorize(color bool, text, code string) string {
	text = printable.Text(text)
	if !color || code == "" {
		return text
	}
	return "\x1b[" + code + "m" + text + "\x1b[0m"
}

// Text writes the preview as plain text, with ANSI colors if color is true.
func (p *Preview) Text(w io.Writer, color bool) {
	p.writeTitle(w)
	p.writeState(w, color)
	p.writeCalendar(w, color)
	p.writeDetails(w, color)
}

func (p *Preview) writeTitle(w io.Writer) {
	subtitle := "Cluster " + p.Cluster
	switch {
	case p.Cluster == "":
		subtitle = cmp.Or(p.Kind, sharedScheduleKind)
	case p.Pool != nil:
		subtitle = p.Kind + " for " + subtitle
	}
	fmt.Fprintf(w, "%s/%s, %s\n", p.Namespace, p.Name, subtitle)
}

func (p *Preview) writeState(w io.Writer, color bool) {
	fmt.Fprintln(w, printable.Text(p.Now()))
	for _, note := range p.Notes {
		fmt.Fprintln(w, colorize(color, note, warningColor))
	}
}

func (p *Preview) writeCalendar(w io.Writer, color bool) {
	width := utf8.RuneCountInString(p.Timezone)
	utcWidth := 0
	for _, day := range p.Days {
		width = max(width, len(day.Local()))
		utcWidth = max(utcWidth, len(day.UTC()))
	}

	// Omit the separate UTC column if the schedule is already in UTC, or if the column would wrap the lines.
	times := func(local, utc string) string {
		if p.InUTC() || width+utcWidth > roomForTimes {
			return local
		}
		return fmt.Sprintf("%-*s  %s", width, local, utc)
	}

	fmt.Fprintf(w, "\n%-14s  0     6     12    18      %s\n", "", times(p.Timezone, "UTC"))
	for i, week := range p.Weeks() {
		if i > 0 {
			fmt.Fprintln(w)
		}
		for _, day := range week {
			bar := ""
			for _, hour := range day.Hours {
				bar += colorize(color, glyphs[hour], hourColors[hour])
			}
			line := fmt.Sprintf("%-14s  %s", day.Name(), bar)
			if len(day.On) > 0 {
				line += "  " + times(day.Local(), day.UTC())
			}
			if day.Exceptions != "" {
				line += "  " + day.Exceptions
			}
			fmt.Fprintln(w, line)
			if day.ClockChange != nil {
				fmt.Fprintf(w, "%-14s  %s\n", "", colorize(color, day.ClockChange.Text, clockChangeColor))
			}
		}
	}

	fmt.Fprintf(w, "\n%s on  %s on for part of the hour  %s off",
		colorize(color, glyphs[On], hourColors[On]), colorize(color, glyphs[Part], hourColors[Part]), colorize(color, glyphs[Off], hourColors[Off]))
	if p.StartsEarly != "" {
		fmt.Fprintf(w, "  %s started %s early", colorize(color, glyphs[Early], hourColors[Early]), p.StartsEarly)
	}
	if p.ShowsGrace() {
		fmt.Fprintf(w, "  %s grace period", colorize(color, glyphs[Grace], hourColors[Grace]))
	}
	if p.showsBookedHours() {
		fmt.Fprintf(w, "  %s booked for some Clusters", colorize(color, glyphs[bookedHour], hourColors[bookedHour]))
	}

	fmt.Fprintln(w)

	writeSection(w, "Exceptions", p.Exceptions...)
}

func (p *Preview) writeDetails(w io.Writer, color bool) {
	writeSection(w, p.BookingsTitle(), p.Bookings...)
	if p.Pool != nil {
		writeSection(w, "Size of "+p.Pool.Target, p.Pool.Lines()...)
	}

	for _, s := range p.effects() {
		writeSection(w, s.Title, s.Lines...)
	}

	if len(p.Creates) > 0 {
		fmt.Fprintln(w, "\nObjects created for each window")
		for _, o := range p.Creates {
			fmt.Fprintf(w, "  %s\n", o)
		}
		fmt.Fprintf(w, "  The Node is drained %s. These objects are then deleted.\n  %s\n", p.DrainStart(), p.DrainLimit())
	}
	if len(p.Taints) > 0 {
		fmt.Fprintf(w, "\n%s\n", p.TaintsTitle())
	}

	for _, taint := range p.Taints {
		code := ""
		if taint.Conflict {
			code = warningColor
		}
		fmt.Fprintf(w, "  %s\n", colorize(color, taint.Text, code))
	}

	for _, s := range p.untolerated() {
		writeSection(w, s.Title, s.Lines...)
	}

	writeSection(w, "Shutdown notice", p.Notices...)
	writeSection(w, "Not checked", p.notChecked()...)

	fmt.Fprintf(w, "\nTime zone database: %s\n%s\n", p.Rules, p.Sum())
	if p.Money != nil {
		fmt.Fprintln(w, p.Money)
	}
}

// writeSection writes nothing if there are no lines.
func writeSection(w io.Writer, title string, lines ...string) {
	if len(lines) == 0 {
		return
	}
	fmt.Fprintln(w, printable.Text("\n"+title+"\n  "+strings.Join(lines, "\n  ")))
}
