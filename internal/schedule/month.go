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
	"iter"
	"math/bits"
	"time"
)

const (
	monthsInYear   = 12
	maxDaysInMonth = 31
)

// dateSet is a set of days of one month. Bit 0 is the first day.
type dateSet uint32

// everySeventh holds the days that fall on the same weekday as the first day of the month.
const everySeventh dateSet = 1 | 1<<7 | 1<<14 | 1<<21 | 1<<28

// nth returns the days at the given positions within the set. 1 is its first day and -1 is its last.
func (s dateSet) nth(positions []int32) (selected dateSet) {
	size := int32(bits.OnesCount32(uint32(s)))
	for _, position := range positions {
		if position < 0 {
			position += size + 1
		}
		if position < 1 || position > size {
			continue
		}
		rest := s
		for range position - 1 {
			rest &= rest - 1 // Remove the earliest day.
		}
		selected |= rest & -rest // Keep only the earliest day.
	}
	return selected
}

// month is a calendar month. It covers the wall-clock seconds [start, end).
type month struct {
	start, end int64
	name       time.Month
}

func monthAt(wall int64) month {
	year, name, day := time.Unix(wall, 0).UTC().Date()
	return month{
		start: startOfDay(wall) - int64(day-1)*secondsInDay,
		end:   time.Date(year, name+1, 1, 0, 0, 0, 0, time.UTC).Unix(),
		name:  name,
	}
}

// allDays returns every day of the month.
func (m month) allDays() dateSet { return m.daysWithin(m.start, m.end) }

// daysWithin returns the days of the month that lie entirely within [from, to).
func (m month) daysWithin(from, to int64) dateSet {
	from, to = max(from, m.start)-m.start, min(to, m.end)-m.start
	if to-from < secondsInDay {
		return 0
	}
	return dateSet(1)<<(to/secondsInDay) - dateSet(1)<<((from+secondsInDay-1)/secondsInDay)
}

// weekday returns the days of the month that fall on a weekday. Monday is 0.
func (m month) weekday(day int) dateSet {
	first := (int64(day) + daysInWeek - secondOfWeek(m.start)/secondsInDay) % daysInWeek
	return everySeventh << first & m.allDays()
}

// weekdays returns the days of the month that fall on one of the weekdays.
func (m month) weekdays(days daySet) (dates dateSet) {
	first := int(secondOfWeek(m.start) / secondsInDay)
	for i := range daysInWeek {
		if days[(first+i)%daysInWeek] {
			dates |= everySeventh << i
		}
	}
	return dates & m.allDays()
}

// midnights yields the start of each of the given days, in order.
func (m month) midnights(dates dateSet) iter.Seq[int64] {
	return func(yield func(int64) bool) {
		for rest := dates; rest != 0; rest &= rest - 1 {
			if !yield(m.start + int64(bits.TrailingZeros32(uint32(rest)))*secondsInDay) {
				return
			}
		}
	}
}
