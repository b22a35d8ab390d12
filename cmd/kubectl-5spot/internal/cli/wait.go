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

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

const (
	pollInterval = time.Second
	// reportInterval is the least time between two lists of several awaited objects, and maxReported is their length.
	reportInterval = 10 * time.Second
	maxReported    = 10
)

// TimeoutError describes what was still pending at the end of a wait.
type TimeoutError string

func (e TimeoutError) Error() string { return string(e) }

// IsTimeout reports whether a wait has reached its deadline.
func IsTimeout(err error) bool { return errors.As(err, new(TimeoutError)) }

// Wait calls attempt until nothing is pending, and at least once. It prints what is still pending at the second attempt,
// and whenever that changes. It polls, so that users need no watch permission.
func Wait(ctx context.Context, w io.Writer, deadline time.Time, attempt func() (pending []string, err error)) error {
	var reported string
	var nextList time.Time
	for isFirst := true; ; isFirst = false {
		pending, err := attempt()
		if err != nil || len(pending) == 0 {
			return err
		}

		text := describePending(pending)
		if !time.Now().Before(deadline) {
			return TimeoutError(text)
		}

		isNews := !isFirst && text != reported
		if isNews && (len(pending) == 1 || time.Now().After(nextList)) {
			fmt.Fprintln(w, text)
			reported = text
			nextList = time.Now().Add(reportInterval)
		}

		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(min(pollInterval, time.Until(deadline))):
		}
	}
}

// describePending gives each awaited object one line.
func describePending(pending []string) string {
	const prefix = "  Waiting for "
	var lines []string
	for _, awaited := range pending[:min(len(pending), maxReported)] {
		lines = append(lines, prefix+printable.Line(awaited))
	}
	if len(pending) > maxReported {
		lines = append(lines, fmt.Sprintf("%s%d more", prefix, len(pending)-maxReported))
	}
	return strings.Join(lines, "\n")
}

// WaitForEach is like [Wait] for objects that succeed or fail on their own, and returns the error of each. check gets a
// new snapshot for each attempt. It returns what an object waits for, or "" if it is done.
func WaitForEach[T any](ctx context.Context, w io.Writer, deadline time.Time, management live.Reader, objects []T, check func(live.Reader, T) (string, error)) []error {
	errs := make([]error, len(objects))
	isOver := make([]bool, len(objects))
	waitErr := Wait(ctx, w, deadline, func() (pending []string, _ error) {
		current := management.Refresh()
		for i, o := range objects {
			if isOver[i] {
				continue
			}
			var awaited string
			awaited, errs[i] = check(current, o)
			isOver[i] = awaited == "" || errs[i] != nil
			if !isOver[i] {
				pending = append(pending, awaited)
			}
		}
		return pending, nil
	})

	for i := range errs {
		if !isOver[i] {
			errs[i] = waitErr
		}
	}
	return errs
}
