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
	"math"
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// Totals divides the time that the calendar covers. OnHours and OffHours add up to its length.
type Totals struct {
	// OnHours is the time for which Machines exist, including early starts and whole grace periods. It excludes the
	// time that Cluster API needs to drain and delete them.
	OnHours float64 `json:"onHours"`
	// GraceHours is the part of OnHours in grace periods. shutdownWhenIdle can save up to this much.
	GraceHours float64 `json:"graceHours"`
	OffHours   float64 `json:"offHours"`
}

// addGracePeriods computes the grace periods within the calendar, and marks their hours.
func (p *Preview) addGracePeriods(plan *schedule.Plan) {
	p.GracePeriods = nil
	// A window that closed before the calendar begins can have its grace period inside the calendar.
	spans := plan.Spans(p.From.Add(-p.gracePeriod), p.To)
	for i, span := range spans {
		limit := p.To
		if i+1 < len(spans) {
			limit = spans[i+1].From
		}
		if grace := (Span{From: span.To, To: span.To.Add(p.gracePeriod)}).clip(p.From, limit); grace.To.After(grace.From) {
			p.GracePeriods = append(p.GracePeriods, grace)
		}
	}
	for i := range p.Days {
		day := &p.Days[i]
		var minutes [24]int
		for _, grace := range p.GracePeriods {
			grace = grace.clip(day.Start, day.End)
			for t := grace.From; t.Before(grace.To); t = t.Add(time.Minute) {
				if minutes[t.Hour()]++; minutes[t.Hour()] >= 30 && day.Hours[t.Hour()] == Off {
					day.Hours[t.Hour()] = Grace
				}
			}
		}
	}
}

// clip returns the part of the span between from and to. If there is none, the result does not end after it begins.
func (s Span) clip(from, to time.Time) Span {
	s.From = instants.Latest(s.From, from)
	s.To = instants.Earliest(s.To, to)
	return s
}

// ShowsGrace reports whether any hour of the calendar is marked as part of a grace period.
func (p *Preview) ShowsGrace() bool {
	return slices.ContainsFunc(p.Days, func(day Day) bool { return slices.Contains(day.Hours[:], Grace) })
}

// gracePeriodWarnings warns if the next window opens before the grace period ends, within the next year.
func (p *Preview) gracePeriodWarnings(plan *schedule.Plan) []string {
	if p.WhenIdle {
		return nil
	}

	end := p.At.AddDate(1, 0, 0)
	spans := plan.Spans(p.At, end)
	var covered []time.Time
	for i := 1; i < len(spans); i++ {
		if spans[i].From.Sub(spans[i-1].To) <= p.gracePeriod {
			covered = append(covered, spans[i-1].To)
		}
	}

	if len(covered) == 0 {
		return nil
	}

	problem := fmt.Sprintf("The grace period of %s covers some gaps between windows, for example from %s, so no Machine is deleted then.", p.Grace, timezone.Format(covered[0]))
	if len(covered) == len(spans)-1 && end.Sub(spans[len(spans)-1].To) <= p.gracePeriod {
		problem = fmt.Sprintf("The grace period of %s covers every gap between windows, so no Machine is ever deleted.", p.Grace)
	}
	return []string{problem + " If that is not intended, shorten gracefulShutdownTimeout or set shutdownWhenIdle."}
}

// durations divides the calendar into the time in which the schedule is active, grace periods, and the rest.
func (p *Preview) durations() (active, grace, off time.Duration) {
	active, grace = totalDuration(p.On), totalDuration(p.GracePeriods)
	return active, grace, p.To.Sub(p.From) - active - grace
}

func (p *Preview) addTotals() {
	active, grace, off := p.durations()
	p.Totals = Totals{OnHours: roundHours((active + grace).Hours()), GraceHours: roundHours(grace.Hours()), OffHours: roundHours(off.Hours())}
}

func roundHours(hours float64) float64 { return math.Round(hours*100) / 100 }

// Sum returns a summary line with the total time for which Machines exist and do not exist.
func (p *Preview) Sum() string {
	active, grace, off := p.durations()
	switch {
	case grace == 0:
		return fmt.Sprintf("%d days: on for %s, off for %s", len(p.Days), formatHours(active), formatHours(off))
	case p.WhenIdle:
		return fmt.Sprintf("%d days: on for %s to %s, off for %s to %s, depending on when the work ends",
			len(p.Days), formatHours(active), formatHours(active+grace), formatHours(off), formatHours(off+grace))
	}
	return fmt.Sprintf("%d days: on for %s (including %s of grace periods), off for %s", len(p.Days), formatHours(active+grace), formatHours(grace), formatHours(off))
}
