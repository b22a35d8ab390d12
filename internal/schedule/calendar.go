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
	"math/bits"
	"slices"
	"sync"
)

// searchYears limits how far a calendar searches for a transition in each direction. Recurring rules can cancel each
// other out, so there may be none. The limit includes the longest gap between two leap days, which is 8 years.
const searchYears = 10

// maxCalendarSize limits the memory of a calendar, which can stay in the cache of compiled schedules for a long time.
// It is more than the transitions of any single month.
const maxCalendarSize = 50_000

// calendar evaluates a schedule that is more than a weekly pattern with fixed exceptions. It computes the
// transitions of a month when that month is first needed.
type calendar struct {
	rules *rules
	// week holds the days, hours and windows that are the same every week.
	week week

	lock sync.Mutex
	// months caches the computed months by their start.
	months map[int64]monthPattern
	// size is the number of cached months plus the number of their transitions.
	size int
}

// monthPattern holds the sorted wall-clock times within a month at which the schedule becomes active or inactive.
type monthPattern struct {
	activeAtStart bool
	transitions   []int64
}

// intervalInMonth returns the period around a local time in which the state stays the same, clipped to the month.
func (c *calendar) intervalInMonth(wall int64) interval {
	m := monthAt(wall)
	pattern := c.cachedPattern(m)
	passed, _ := slices.BinarySearch(pattern.transitions, wall+1)
	current := interval{active: pattern.activeAtStart != (passed%2 == 1), start: m.start, end: m.end}
	if passed > 0 {
		current.start = pattern.transitions[passed-1]
	}
	if passed < len(pattern.transitions) {
		current.end = pattern.transitions[passed]
	}
	return current
}

func (c *calendar) cachedPattern(m month) monthPattern {
	c.lock.Lock()
	defer c.lock.Unlock()
	pattern, found := c.months[m.start]
	if !found {
		pattern = c.computePattern(m)
		if c.size > maxCalendarSize {
			clear(c.months)
			c.size = 0
		}
		c.months[m.start] = pattern
		c.size += 1 + len(pattern.transitions)
	}
	return pattern
}

// computePattern applies the windows and then the exceptions to the minutes of a month.
func (c *calendar) computePattern(m month) monthPattern {
	x, active := c.rules.expand(m.start, m.end), &minuteSet{month: m}
	for wall := m.start; wall < m.end; {
		weekly := c.week.intervalAt(wall)
		if weekly.active {
			active.set(wall, weekly.end, true, nil)
		}
		wall = weekly.end
	}

	// protected holds the minutes of windows with onDayOff: Skip, which a day off does not shorten.
	protected := &minuteSet{month: m}
	for _, w := range c.rules.windows {
		if w.isWeekly() {
			continue
		}
		x.eachWindowOccurrence(w, func(from, to int64, skipped bool) {
			if skipped {
				return
			}
			active.set(from, to, true, nil)
			if w.skipsDaysOff() {
				protected.set(from, to, true, nil)
			}
		})
	}

	for i := range c.rules.exceptions {
		e := &c.rules.exceptions[i]
		var keep *minuteSet
		if e.isDayOff() {
			keep = protected
		}
		x.eachExceptionOccurrence(e, func(from, to int64) { active.set(from, to, e.active, keep) })
	}
	return active.pattern()
}

const (
	bitsInWord = 64
	allBits    = ^uint64(0)
)

// minuteSet has one bit for each minute of a month. Unlike with a list of periods, the cost of applying a rule does
// not depend on how many rules were applied before.
type minuteSet struct {
	month month
	words [maxDaysInMonth*minutesInDay/bitsInWord + 1]uint64
	// All words outside [usedFrom, usedTo) are zero. For a monthly window, that is nearly all of them.
	usedFrom, usedTo int64
}

// set adds or removes the minutes in the wall-clock seconds [from, to), which must overlap the month. It does not
// remove the minutes in keep, which may be nil.
func (s *minuteSet) set(from, to int64, value bool, keep *minuteSet) {
	first, last := max(from-s.month.start, 0)/secondsInMinute, (min(to, s.month.end)-s.month.start)/secondsInMinute-1
	firstWord, lastWord := first/bitsInWord, last/bitsInWord
	if value {
		if s.usedTo == 0 {
			s.usedFrom = firstWord
		}
		s.usedFrom = min(s.usedFrom, firstWord)
		s.usedTo = max(s.usedTo, lastWord+1)
	}

	firstMask, lastMask := allBits<<(first%bitsInWord), allBits>>(bitsInWord-1-last%bitsInWord)
	// Change whole words, and then restore the minutes that the first and the last word have outside the period.
	oldFirst, oldLast := s.words[firstWord], s.words[lastWord]
	switch words := s.words[firstWord : lastWord+1]; {
	case value:
		for i := range words {
			words[i] = allBits
		}
	case keep == nil || keep.usedTo == 0:
		clear(words)
	default:
		for i, kept := range keep.words[firstWord : lastWord+1] {
			words[i] &= kept
		}
	}

	s.words[firstWord] = s.words[firstWord]&firstMask | oldFirst&^firstMask
	s.words[lastWord] = s.words[lastWord]&lastMask | oldLast&^lastMask
}

// pattern returns the times at which a minute differs from the minute before. If the last minute is in the set,
// these include the end of the month.
func (s *minuteSet) pattern() monthPattern {
	previous := s.words[0] & 1
	pattern := monthPattern{activeAtStart: previous == 1}
	for i := s.usedFrom; i < min(s.usedTo+1, int64(len(s.words))); i++ {
		word := s.words[i]
		for changes := word ^ (word<<1 | previous); changes != 0; changes &= changes - 1 {
			minute := i*bitsInWord + int64(bits.TrailingZeros64(changes))
			pattern.transitions = append(pattern.transitions, s.month.start+minute*secondsInMinute)
		}
		previous = word >> (bitsInWord - 1)
	}
	return pattern
}

// intervalAt implements [timeline.intervalAt]. It searches at most searchYears in each direction.
func (c *calendar) intervalAt(wall, back, ahead int64) interval {
	const limit = searchYears * 366 * secondsInDay
	if wall < firstUnix-limit || wall > lastUnix+limit {
		return interval{start: -forever, end: forever}
	}
	return mergeIntervals(c.intervalInMonth, wall, wall-min(back, limit), wall+min(ahead, limit))
}
