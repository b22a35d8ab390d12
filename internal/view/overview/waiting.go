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
	"fmt"
	"io"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

// maxWaiting keeps the list short while a whole fleet starts.
const maxWaiting = 5

// waiting describes the starts and stops that are still in time, but about which a provider has something to say. An
// error such as missing capacity would otherwise stay hidden until the deadline.
func (r *Report) waiting() (lines []Line) {
	for _, i := range r.Items {
		if i.Health == health.Progressing && i.providerReports {
			lines = append(lines, Line{i.Health, describe(i)})
		}
	}
	return lines
}

// blockedDrains describes the drains that are still in time, but in which an eviction was refused.
func (r *Report) blockedDrains() (lines []Line) {
	for _, i := range r.Items {
		if i.Health == health.Progressing && i.Reason == v1alpha1.DrainBlockedReason {
			lines = append(lines, Line{i.Health, describe(i)})
		}
	}
	return lines
}

func writeWaiting(out io.Writer, title string, lines []Line) {
	if len(lines) > maxWaiting {
		more := fmt.Sprintf("And %d more. For all messages, add -o wide.", len(lines)-maxWaiting)
		lines = append(lines[:maxWaiting], Line{Text: more})
	}
	writeSection(out, title, lines)
}
