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

package main

import (
	"fmt"
	"slices"
	"time"
)

// durations holds the results of repeated measurements.
type durations []time.Duration

func (d durations) median() time.Duration {
	sorted := slices.Sorted(slices.Values(d))
	return sorted[len(sorted)/2]
}

// p95 returns the 95th percentile by the nearest rank, which is the maximum for fewer than 20 results.
func (d durations) p95() time.Duration {
	sorted := slices.Sorted(slices.Values(d))
	return sorted[len(sorted)-1-len(sorted)/20]
}

func (d durations) describe() string {
	return fmt.Sprintf("median %s, 95th percentile %s", formatDuration(d.median()), formatDuration(d.p95()))
}

// medianRow returns a row with the median as its result, and the count and range as its sample.
func (d durations) medianRow(measurement string) row {
	return row{measurement, formatDuration(d.median()), fmt.Sprintf("Median of %d; %s to %s", len(d), formatDuration(slices.Min(d)), formatDuration(slices.Max(d)))}
}

// formatDuration formats a duration with three significant digits in a suitable unit.
func formatDuration(d time.Duration) string {
	switch size := d.Abs(); {
	case size < time.Microsecond:
		return fmt.Sprintf("%d ns", d)
	case size < time.Millisecond:
		return fmt.Sprintf("%.3g µs", d.Seconds()*1e6)
	case size < time.Second:
		return fmt.Sprintf("%.3g ms", d.Seconds()*1e3)
	}
	return fmt.Sprintf("%.3g s", d.Seconds())
}
