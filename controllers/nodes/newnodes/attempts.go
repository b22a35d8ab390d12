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

package newnodes

import "time"

const (
	// attemptStep is the length of the first attempt. Each further one is longer by as much, in case the scheduler is slow.
	attemptStep = 5 * time.Second
	// attemptRest is how long a Node stays closed after an attempt. Most Nodes that do not need the Pod are Ready by then.
	attemptRest = 45 * time.Second
)

// attempts limits how long a Node is open for each Pod that may never be bound. Only the scheduler knows whether it fits:
// one that lacks a volume or a free port would otherwise keep every starting Node open.
type attempts map[string]attempt

type attempt struct {
	length time.Duration
	end    time.Time
}

// firstDue returns the first of the names whose attempt is running, or "". It starts all attempts that are due, because
// an open Node lets all Pods in.
func (all attempts) firstDue(names []string, now time.Time) (first string) {
	for _, name := range names {
		a := all[name]
		if now.Sub(a.end) >= attemptRest {
			a.length += attemptStep
			a.end = now.Add(a.length)
			all[name] = a
		}
		if first == "" && now.Before(a.end) {
			first = name
		}
	}
	return first
}
