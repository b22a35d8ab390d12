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

import "time"

// RFC 3339, which status and kubectl use, can only represent the years 0 to 9999. A transition outside this range
// is ignored. An example is the end of an exception that lasts through 9999-12-31 in UTC.
const (
	firstUnix int64 = -62167219200 // 0000-01-01T00:00:00Z
	lastUnix  int64 = 253402300799 // 9999-12-31T23:59:59Z
)

// maxClockJump is the furthest that changes of the UTC offset can move local time against the direction of a search.
// The search does not need to know what lies beyond that.
const maxClockJump = 2 * maxOffset

// Next returns the first time after t at which the schedule becomes active or inactive, in UTC and to the
// second. It returns false if there is no such transition in the years 0 to 9999.
func (p *Plan) Next(t time.Time) (time.Time, bool) {
	return timeInRange(p.nextTransition(max(t.Unix(), firstUnix-1)))
}

// Previous returns the last time at or before t at which the schedule became active or inactive, in UTC and to
// the second. It returns false if there is no such transition in the years 0 to 9999.
func (p *Plan) Previous(t time.Time) (time.Time, bool) {
	return timeInRange(p.previousTransition(min(t.Unix(), lastUnix)))
}

func timeInRange(unix int64) (time.Time, bool) {
	if unix < firstUnix || unix > lastUnix {
		return time.Time{}, false
	}
	return time.Unix(unix, 0).UTC(), true
}

func (p *Plan) wallSeconds(unix int64) int64 {
	_, offset := time.Unix(unix, 0).In(p.zone).Zone()
	return unix + int64(offset)
}

// nextTimelineTransition returns the first second after the given Unix time at which the schedule becomes
// active or inactive, ignoring Bookings, startEarly and overrides. It returns the constant forever if there is none.
func (p *Plan) nextTimelineTransition(unix int64) int64 {
	seg := zoneBounds(p.zone, unix)
	current := p.timeline.intervalAt(unix+seg.offset, maxClockJump, forever)
	for unix <= lastUnix {
		// The time zone keeps the same UTC offset until seg.end. If the schedule changes state before seg.end,
		// subtracting that offset converts the local time of the change to Unix time.
		if end := current.end - seg.offset; end < seg.end {
			return end
		}
		if seg.end == forever {
			break
		}
		// At seg.end, the time zone's UTC offset may change, for example for daylight saving time. Local time then
		// jumps forward or back, which can itself make the schedule active or inactive, so evaluate the schedule
		// again there.
		unix = seg.end
		// If the schedule stays active or inactive for a long period, skip to near the end of that period instead
		// of visiting every DST change. No UTC offset exceeds maxOffset, so a DST change that is further than that
		// from both ends cannot move local time out of the period.
		if current.start+maxOffset <= unix {
			if current.end == forever {
				break
			}
			unix = max(unix, current.end-maxOffset)
		}
		seg = zoneBounds(p.zone, unix)
		adjacent := p.timeline.intervalAt(unix+seg.offset, maxClockJump, forever)
		if adjacent.active != current.active {
			return unix
		}
		current = adjacent
	}
	return forever
}

// previousTimelineTransition returns the last second at or before the given Unix time at which the schedule
// became active or inactive, or -forever if there is none. It runs the search of nextTimelineTransition
// backwards.
func (p *Plan) previousTimelineTransition(unix int64) int64 {
	seg := segmentAt(p.zone, unix)
	current := p.timeline.intervalAt(unix+seg.offset, forever, maxClockJump)
	for unix >= firstUnix {
		if start := current.start - seg.offset; start > seg.start {
			return start
		}
		if seg.start == -forever {
			break
		}
		// Continue at the last second before the UTC offset changed.
		before := seg.start - 1
		if before+maxOffset < current.end {
			if current.start == -forever {
				break
			}
			before = min(before, current.start+maxOffset)
		}
		seg = segmentAt(p.zone, before)
		adjacent := p.timeline.intervalAt(before+seg.offset, forever, maxClockJump)
		if adjacent.active != current.active {
			return before + 1
		}
		unix, current = before, adjacent
	}
	return -forever
}

// Zone returns the time zone in which the schedule is evaluated.
func (p *Plan) Zone() *time.Location { return p.zone }

// NextShift returns the first time after t at which the UTC offset of the schedule's time zone changes, for
// example for DST. The result is in UTC. It returns false if there is no such change in the years 0 to 9999.
func (p *Plan) NextShift(t time.Time) (time.Time, bool) {
	current := zoneBounds(p.zone, max(t.Unix(), firstUnix))
	for current.end <= lastUnix {
		next := zoneBounds(p.zone, current.end)
		if next.offset != current.offset {
			return timeInRange(current.end)
		}
		current = next
	}
	return time.Time{}, false
}
