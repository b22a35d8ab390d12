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

package book

import (
	"errors"
	"fmt"
	"strings"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// bookingPeriod holds the values of --from, --until and --for.
type bookingPeriod struct {
	from, until string
	duration    time.Duration
	// extended is the running or upcoming Booking that the command repeats, or nil.
	extended *v1alpha1.Booking
}

func (p bookingPeriod) check() error {
	switch {
	case p.until != "" && p.duration != 0:
		return errors.New("specify either --until or --for, not both")
	case p.until == "" && p.duration == 0:
		return cli.ErrEndRequired
	default:
		return nil
	}
}

// hasTypedTime reports whether the period depends on a time zone.
func (p bookingPeriod) hasTypedTime() bool { return p.from != "" || p.until != "" }

// resolve parses the period in the time zone of the booked schedules. from is zero if the user specified no start.
func (p bookingPeriod) resolve(zones *scheduled.Zones, now time.Time) (from, until time.Time, err error) {
	if p.from != "" {
		from, err = zones.Instant(p.from, now)
		if err != nil {
			return from, until, fmt.Errorf("--from: %w", err)
		}
	}

	start := p.countsFrom(from, now)
	flag := "--for"
	until = start.Add(p.duration)
	if p.until != "" {
		flag = "--until"
		until, err = zones.Instant(p.until, p.untilCountsFrom(start, now))
	}

	plan := zones.Plan()
	switch {
	case err != nil:
		err = fmt.Errorf("%s: %w", flag, err)
	case !until.After(now):
		err = fmt.Errorf("%s: the end, %s, is in the past: specify a future time", flag, plan.When(until))
	case !until.After(start):
		err = fmt.Errorf("%s: the end, %s, must be later than --from, %s", flag, plan.When(until), plan.When(start))
	case until.Sub(start) > bookings.MaxDuration:
		err = fmt.Errorf("%s: a Booking lasts at most 31 days, so it must end by %s", flag, plan.When(start.Add(bookings.MaxDuration)))
	}
	return from, until, err
}

// countsFrom returns the time to which --for and --until are relative.
func (p bookingPeriod) countsFrom(from, now time.Time) time.Time {
	isRunning := p.extended != nil && bookings.IsRunning(p.extended, now)
	switch {
	case from.IsZero() && p.extended != nil:
		return bookings.StartAfter(p.extended, now)
	case from.IsZero():
		return now
	case isRunning && from.After(now): // If --from 09:00 is repeated after 09:00, it resolves to tomorrow.
		return now
	default:
		return from
	}
}

// untilCountsFrom returns the time to which --until is relative. "17:00" follows the start, but "tomorrow" does not.
func (p bookingPeriod) untilCountsFrom(start, now time.Time) time.Time {
	text := strings.ToLower(p.until)
	if strings.HasPrefix(text, "today") || strings.HasPrefix(text, "tomorrow") {
		return now
	}
	return start
}

// describeBookedPeriod returns the first line of the command's output.
func describeBookedPeriod(b *v1alpha1.Booking, plan *schedule.Plan, now time.Time) string {
	start := bookings.StartAfter(b, now)
	from := "now"
	if start.After(now) {
		from = timezone.Format(start.In(plan.Zone()))
	}

	subject := "booking/" + b.Name
	if b.Name == "" { // The API server has not generated it.
		subject = "New Booking"
	}
	return fmt.Sprintf("%s: Cluster %s is booked for %s, from %s until %s",
		subject, b.Spec.ClusterName, timezone.FormatDuration(b.Spec.Until.Sub(start)), from, plan.When(b.Spec.Until.Time))
}

// describeKeptPeriod returns a warning for each time that the user requested, but the stored Booking does not have.
func describeKeptPeriod(requested, stored *v1alpha1.Booking, now time.Time) []string {
	var warnings []string
	if requested.Spec.From.After(now) && bookings.IsRunning(stored, now) {
		warnings = append(warnings, fmt.Sprintf("Booking %s has begun, so --from does not move it. To book another period, choose another --name", stored.Name))
	}
	if stored.Spec.Until.After(requested.Spec.Until.Time) {
		warnings = append(warnings, fmt.Sprintf("Booking %s keeps its later end. To leave earlier, book with another --name, and then delete this Booking", stored.Name))
	}
	return warnings
}

// describeExcludedDay explains an --until that is a day without a time. For any other end, it returns "".
func (p bookingPeriod) describeExcludedDay(plan *schedule.Plan, until time.Time) string {
	if p.until == "" || strings.Contains(p.until, ":") {
		return ""
	}
	return fmt.Sprintf("%s is not included, because a day without a time means 00:00. To book until the end of a day, use --until '%s 24:00'",
		until.In(plan.Zone()).Format("Mon 2006-01-02"), p.until)
}
