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

package schedule

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// This file implements spec.startEarly, a duration by which the schedule becomes active before each of its
// time windows. As a result, the schedule stays active between two windows that are at most startEarly
// apart.

// gapSearchLimit limits how far to search for a time at which a schedule with spec.startEarly is inactive.
// If startEarly bridges every gap between windows, there is no such time. After searching 400 days, which
// include a full year of DST changes and holidays, the schedule is treated as always active.
const gapSearchLimit = 400 * secondsInDay

// WithEarlyStart returns a plan with another value of [Inputs.Early]. The schedule is not compiled again, so the pools
// that share it can cheaply have a lead time each.
func (p *Plan) WithEarlyStart(early time.Duration) *Plan {
	if !p.hasWindows {
		return p
	}
	changed := *p
	changed.early = int64(early / time.Second)
	return &changed
}

// LeadTime returns how long before each window the schedule becomes active.
func (p *Plan) LeadTime() time.Duration { return time.Duration(p.early) * time.Second }

// IsOpen is like [Plan.Active], but does not count an early start, during which the Nodes are still booting.
func (p *Plan) IsOpen(t time.Time) bool {
	unix := t.Unix()
	if p.overrideAt(unix) != nil {
		return p.active(unix)
	}
	return p.inWindow(unix)
}

// activeOnTimeline reports whether the schedule is active at the given Unix time, ignoring Bookings, startEarly
// and overrides.
func (p *Plan) activeOnTimeline(unix int64) bool { return p.timeline.active(p.wallSeconds(unix)) }

// activeWithEarlyStart reports whether the schedule is active at the given Unix time or becomes active within
// startEarly.
func (p *Plan) activeWithEarlyStart(unix int64) bool {
	return p.inWindow(unix) || (p.early > 0 && p.nextWindowTransition(unix)-unix <= p.early)
}

// nextTransitionWithEarlyStart returns the first second after the given Unix time at which the result of
// activeWithEarlyStart changes. If it never changes, the returned time is after the year 9999.
func (p *Plan) nextTransitionWithEarlyStart(unix int64) int64 {
	closes := p.nextWindowTransition(unix)
	if p.early == 0 {
		return closes
	}
	if !p.inWindow(unix) {
		opens := closes
		if opens-unix > p.early {
			return opens - p.early
		}
		closes = p.nextWindowTransition(opens)
	}

	for last := min(closes+gapSearchLimit, lastUnix); closes <= last; {
		opens := p.nextWindowTransition(closes)
		if opens-closes > p.early {
			return closes
		}
		closes = p.nextWindowTransition(opens)
	}
	return forever
}

// previousTransitionWithEarlyStart returns the last second at or before the given Unix time at which the
// result of activeWithEarlyStart changed.
func (p *Plan) previousTransitionWithEarlyStart(unix int64) int64 {
	opened := p.previousWindowTransition(unix)
	if p.early == 0 {
		return opened
	}
	if !p.inWindow(unix) {
		closed, opens := opened, p.nextWindowTransition(unix)
		if opens-unix > p.early {
			return closed
		}
		opened = opens
	}

	for first := max(opened-gapSearchLimit, firstUnix); opened >= first; {
		closed := p.previousWindowTransition(opened - 1)
		if opened-closed > p.early {
			return opened - p.early
		}
		opened = p.previousWindowTransition(closed - 1)
	}
	return -forever
}

// describeEarlyStart returns message text such as "started 10m early for the window that opens <time>".
// The duration can be less than spec.startEarly if an override or the previous window ended shortly before
// that time.
func (p *Plan) describeEarlyStart(unix int64, state State) string {
	since, opens := max(state.Since.Unix(), p.previousWindowTransition(unix)), p.nextWindowTransition(unix)
	text := fmt.Sprintf("started %s early for the window that opens %s", formatSeconds(opens-since), timezone.Format(time.Unix(opens, 0).In(p.zone)))
	booking := p.bookingAhead(unix)
	if booking != nil {
		text += " (" + DescribeBooking(booking) + ")"
	}
	return text
}

// describeUpcomingEarlyStart returns a message suffix such as ", 10m before the window opens" if the
// schedule is inactive and will next become active because of spec.startEarly. Otherwise it returns "".
func (p *Plan) describeUpcomingEarlyStart(state State) string {
	until := state.Until.Unix()
	if state.Wants == On || state.Until.IsZero() || p.overrideAt(until) != nil || p.inWindow(until) {
		return ""
	}
	return fmt.Sprintf(", %s before the window opens", formatSeconds(p.nextWindowTransition(until)-until))
}

func formatSeconds(n int64) string { return duration.HumanDuration(time.Duration(n) * time.Second) }
