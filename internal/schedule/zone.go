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
	"errors"
	"regexp"
	"sync"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

const utc = "UTC"

var (
	// timezonePattern matches the syntax of an IANA time zone name. It does not check that the zone exists.
	timezonePattern = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$`)
	// hostDependentPattern matches time zone names whose meaning depends on the host: aliases for the local time
	// zone, and the posix/ and right/ directories, whose layout varies.
	hostDependentPattern = regexp.MustCompile(`^(Local|localtime|posixrules)$|^(posix|right)/`)

	// zoneCache caches the results of timezone.Load, which reads and parses a file on every call. Only existing
	// zones are stored, so the size of the time zone database bounds the cache.
	zoneCache sync.Map
)

// loadZone returns the time zone with the given name. An empty name means UTC.
func loadZone(name string) (*time.Location, error) {
	if name == "" || name == utc {
		return time.UTC, nil
	}
	if cached, ok := zoneCache.Load(name); ok {
		return cached.(*time.Location), nil
	}
	if hostDependentPattern.MatchString(name) {
		return nil, errors.New("this time zone name depends on the host: use an IANA time zone name, such as Europe/Berlin or UTC")
	}
	if timezonePattern.MatchString(name) {
		if zone, err := timezone.Load(name); err == nil {
			zoneCache.Store(name, zone)
			return zone, nil
		}
	}
	return nil, errors.New("unknown time zone: use an IANA time zone name, such as Europe/Berlin, America/New_York or UTC")
}

// maxOffset is an upper bound for the UTC offset of any time zone, in seconds. See "utoff" in RFC 9636, section
// 3.2.
const maxOffset = 26 * secondsInHour

// segment is a range [start, end) of Unix seconds in which a time zone has a constant UTC offset. Adjacent
// segments may have the same offset.
type segment struct {
	start, end int64
	offset     int64
}

// segmentAt returns a period around the given Unix time in which the time zone's UTC offset is constant.
//
// It works around a bug in Go's time.Time.ZoneBounds. In the year of the last offset change that the time
// zone database lists explicitly, ZoneBounds may return a start time from before that change.
func segmentAt(zone *time.Location, unix int64) segment {
	s := zoneBounds(zone, unix)
	for s.start > -forever {
		earlier := zoneBounds(zone, s.start)
		if earlier.end > unix {
			break
		}
		s.start = earlier.end
	}
	return s
}

// zoneBounds returns the time zone's UTC offset at the given Unix time, and a period in which that offset
// applies. The start of the period may be too early; use segmentAt if the start matters.
//
// For years after the last offset change that the time zone database lists explicitly, Go's
// time.Time.ZoneBounds also ends a period at the end of each year, and assumes that a year has 365 days.
// On the last day of a leap year, it therefore returns an end in the past. zoneBounds replaces that end
// with the next midnight in UTC.
func zoneBounds(zone *time.Location, unix int64) segment {
	t := time.Unix(unix, 0).In(zone)
	_, offset := t.Zone()
	s := segment{start: -forever, end: forever, offset: int64(offset)}
	start, end := t.ZoneBounds()
	if !start.IsZero() {
		s.start = start.Unix()
	}
	if !end.IsZero() {
		s.end = end.Unix()
		if s.end <= unix {
			s.end = unix - unix%secondsInDay + secondsInDay
		}
	}
	return s
}

// offsetTable holds consecutive segments of a time zone. Searching it is much faster than querying the zone.
type offsetTable []segment

// newOffsetTable returns the segments that cover the Unix seconds from from to to.
func newOffsetTable(zone *time.Location, from, to int64) (table offsetTable) {
	for from <= to {
		seg := zoneBounds(zone, from)
		seg.start = from
		from = seg.end
		table = append(table, seg)
	}
	return table
}

// zoneConverter converts the wall-clock seconds from from to to between two time zones.
type zoneConverter struct {
	from, to       int64
	source, target offsetTable
	// constant is true if neither zone changes its offset in the range. Converting then only adds shift.
	constant bool
	shift    int64
}

func newZoneConverter(source, target *time.Location, from, to int64) *zoneConverter {
	c := &zoneConverter{
		from: from, to: to,
		source: newOffsetTable(source, from-maxOffset, to+maxOffset),
		target: newOffsetTable(target, from-maxOffset, to+maxOffset),
	}
	c.shift = c.target[0].offset - c.source[0].offset
	c.constant = len(c.source) == 1 && len(c.target) == 1 && c.shift%secondsInMinute == 0
	return c
}

// convert returns the local time in the target zone at the first instant at which the local time in the source
// zone reaches or jumps past wall. Both are whole minutes. A time outside the converter's range is only converted
// approximately.
func (c *zoneConverter) convert(wall int64) int64 {
	if c.constant {
		return wall + c.shift
	}
	return c.lookUp(wall)
}

// lookUp implements convert for a range in which an offset changes.
func (c *zoneConverter) lookUp(wall int64) int64 {
	wall = min(max(wall, c.from), c.to)
	source, target := c.source, c.target
	for wall-source[0].offset >= source[0].end {
		source = source[1:]
	}

	unix := max(source[0].start, wall-source[0].offset)
	for unix >= target[0].end {
		target = target[1:]
	}

	wall = unix + target[0].offset
	return wall - floorMod(wall, secondsInMinute)
}
