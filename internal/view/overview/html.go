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
	_ "embed"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview/webpage"
)

//go:embed page.html
var content string

var pageTemplate = webpage.MustParse(content)

// maxFirstLines keeps a section from pushing the table off the first screen.
const maxFirstLines = 5

// page is the data of the HTML template.
type page struct {
	*Report
	Days   []day
	Total  chart
	Groups [][]row
	// Sections holds the lists that precede the table.
	Sections []section
}

// section is a list with a title. The page shows More only on request.
type section struct {
	Title       string
	First, More []Line
}

// addSection adds a list, with its most serious lines first, unless it is empty.
func (p *page) addSection(title string, lines []Line) {
	if len(lines) == 0 {
		return
	}
	slices.SortStableFunc(lines, func(a, b Line) int { return cmp.Compare(b.Health, a.Health) })
	shown := min(len(lines), maxFirstLines)
	p.Sections = append(p.Sections, section{Title: title, First: lines[:shown], More: lines[shown:]})
}

// day is the part of a day that lies within the week. Start and Width are percentages of the week.
type day struct {
	Name         string
	Start, Width float64
}

type row struct {
	Item
	Chart *chart
}

// chart holds SVG paths for the minimum and the maximum size. x is a percentage of the week, and -y a number of Nodes.
type chart struct {
	Min, Max string
	Peak     int32
	// Label is the same information as text.
	Label string
}

// HTML writes the report as a self-contained page with the coming week.
func (r *Report) HTML(w io.Writer) error {
	p := page{Report: r, Days: r.days(), Total: r.chart(Item{week: r.totalSteps()})}
	p.addSection("Needs attention", r.Attention())
	p.addSection("Blocked drains", r.blockedDrains())
	p.addSection("Waiting for a provider", r.waiting())
	for i, item := range r.Items {
		if i == 0 || item.clusterKey() != r.Items[i-1].clusterKey() {
			p.Groups = append(p.Groups, nil)
		}
		next, group := row{Item: item}, &p.Groups[len(p.Groups)-1]
		if len(item.week) > 0 {
			next.Chart = new(r.chart(item))
		}
		*group = append(*group, next)
	}

	out := bufio.NewWriter(w)
	return cmp.Or(pageTemplate.Execute(out, p), out.Flush())
}

func (r *Report) percent(t time.Time) float64 { return min(100*t.Sub(r.At).Hours()/week.Hours(), 100) }

func (r *Report) days() (days []day) {
	const minLabelWidth = 7
	now := r.At.In(r.Zone())
	for i, start := 0, 0.0; start < 100; i++ {
		at := func(hour int) time.Time {
			return time.Date(now.Year(), now.Month(), now.Day()+i, hour, 0, 0, 0, now.Location())
		}
		end := r.percent(at(24))
		d := day{Start: start, Width: end - start}
		if d.Width >= minLabelWidth {
			d.Name = at(12).Format("Mon")
		}
		days, start = append(days, d), end
	}
	return days
}

// totalSteps returns the sum of all sizes over time.
func (r *Report) totalSteps() []step {
	var differences []step
	for _, item := range r.Items {
		var last step
		for _, s := range item.week {
			differences, last = append(differences, step{from: s.from, min: s.min - last.min, max: s.max - last.max}), s
		}
	}

	slices.SortFunc(differences, func(a, b step) int { return a.from.Compare(b.from) })
	total := []step{{from: r.At}}
	for _, d := range differences {
		last := total[len(total)-1]
		if d.from.Equal(last.from) {
			total = total[:len(total)-1]
		}
		total = append(total, step{from: d.from, min: last.min + d.min, max: last.max + d.max})
	}
	return total
}

func (r *Report) chart(item Item) (c chart) {
	var lower, upper, sizes []string
	for _, s := range item.week {
		lower, upper = append(lower, fmt.Sprintf("H%.2fV%d", r.percent(s.from), -s.min)), append(upper, fmt.Sprintf("H%.2fV%d", r.percent(s.from), -s.max))
		sizes = append(sizes, sizing.Range(s.min, s.max).String()+" from "+r.when(item, s.from))
		c.Peak = max(c.Peak, s.max)
	}
	path := func(parts []string) string { return "M0 0" + strings.Join(parts, "") + "H100V0Z" }
	c.Min = path(lower)
	c.Max = path(upper)
	c.Label = "Nodes: " + strings.Join(sizes, ", ")
	return c
}
