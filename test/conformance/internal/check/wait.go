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

package check

import (
	"context"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
)

const (
	pollInterval = 500 * time.Millisecond
	// heartbeatInterval is the longest time that a wait prints nothing.
	heartbeatInterval = 30 * time.Second
)

func (r *Run) wait(ctx context.Context, what string, subject kind, expectations ...expectation) error {
	return r.waitAtMost(ctx, r.options.Timeout, what, subject, expectations...)
}

// waitAtMost polls until all expectations are met at once. Meanwhile, it prints each change of the Ready condition of
// the run's object of the given kind. After the timeout, its error has the status of all objects of the run.
func (r *Run) waitAtMost(ctx context.Context, timeout time.Duration, what string, subject kind, expectations ...expectation) error {
	r.printf("Waiting for %s", what)
	deadline := time.Now().Add(timeout)
	nextHeartbeat := time.Now().Add(heartbeatInterval)
	// The deadline does not cancel requests, so that the last state is never just "deadline exceeded".
	return wait.PollUntilContextCancel(ctx, pollInterval, true, func(ctx context.Context) (bool, error) {
		unmet := firstUnmet(ctx, expectations)
		if unmet == nil {
			return true, nil
		}
		if time.Now().After(deadline) {
			return false, fmt.Errorf("waited %s for %s, but %w\n%s", timeout, what, unmet, r.describe(ctx))
		}
		r.printReadiness(ctx, subject)
		if time.Now().After(nextHeartbeat) {
			r.printf("  Still waiting: %v", unmet)
			nextHeartbeat = time.Now().Add(heartbeatInterval)
		}
		return false, nil
	})
}

func firstUnmet(ctx context.Context, expectations []expectation) error {
	for _, expect := range expectations {
		if err := expect(ctx); err != nil {
			return err
		}
	}
	return nil
}

// printReadiness prints the Ready condition of the run's object if it has changed.
func (r *Run) printReadiness(ctx context.Context, k kind) {
	object, err := r.management.get(ctx, k, r.name)
	if err != nil {
		return // If the error persists, the step's expectations report it.
	}
	ready := condition(object, "Ready")
	if ready == nil {
		return
	}
	line := k.name + ": " + formatCondition(ready)
	if line != r.lastReadiness {
		r.printf("  %s", line)
		r.lastReadiness = line
	}
}

// describe returns the conditions that have a message, for each object of the run.
func (r *Run) describe(ctx context.Context) string {
	var lines []string
	for _, k := range []kind{scheduledMachineKind, scheduledPoolKind, bookingKind, machineKind} {
		objects, err := r.management.list(ctx, k, r.selector())
		if err != nil {
			lines = append(lines, err.Error())
		}
		for _, object := range objects {
			lines = append(lines, k.name+" "+object.GetName()+":")
			conditions := items(object.Object, "status", "conditions")
			if len(conditions) == 0 {
				lines = append(lines, "  It has no status. Check that its manager runs and watches this namespace.")
			}
			for _, c := range conditions {
				if text(c, "message") != "" {
					lines = append(lines, "  "+formatCondition(c))
				}
			}
		}
	}
	return strings.Join(lines, "\n")
}

// condition returns the object's condition of the given type, or nil.
func condition(object *unstructured.Unstructured, conditionType string) fields {
	for _, c := range items(object.Object, "status", "conditions") {
		if text(c, "type") == conditionType {
			return c
		}
	}
	return nil
}

// formatCondition formats a condition on a single line.
func formatCondition(c fields) string {
	line := fmt.Sprintf("%s=%s (%s) %s", text(c, "type"), text(c, "status"), text(c, "reason"), text(c, "message"))
	return strings.Join(strings.Fields(line), " ")
}
