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

package scheduled

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// Zones holds the time zones of the schedules that a command has selected. The zero value has none, and uses UTC.
type Zones struct {
	// chosen has one plan for each zone. It omits on-demand schedules in UTC, because that is only the default.
	chosen []*schedule.Plan
	// unreadable explains why a zone may be missing.
	unreadable error
}

// ZoneOfTargets returns the zone in which the times of a Booking are printed.
func ZoneOfTargets(found targets.Result) *time.Location {
	var z Zones
	z.AddTargets(found, nil)
	return z.Plan().Zone()
}

// Add adds the zone of a schedule. subject names its owner in errors.
func (z *Zones) Add(subject string, plan *schedule.Plan) {
	isKnown := slices.ContainsFunc(z.chosen, func(other *schedule.Plan) bool { return other.Zone().String() == plan.Zone().String() })
	switch {
	case plan.ZoneOrigin() == schedule.ZoneUnknown:
		z.unreadable = cmp.Or(z.unreadable, errors.New("the schedule of "+subject+" is invalid or missing"))
	case plan.ZoneOrigin() == schedule.ZoneChosen && !isKnown:
		z.chosen = append(z.chosen, plan)
	}
}

// AddTargets adds the zones of the schedules that a Booking extends. readErr is the error from finding them.
func (z *Zones) AddTargets(found targets.Result, readErr error) {
	z.unreadable = cmp.Or(z.unreadable, readErr)
	for _, t := range found.Targets {
		for _, plan := range t.SelectedPlans() {
			z.Add(t.String(), plan)
		}
	}
}

// Plan returns a plan in whose zone times are printed.
func (z *Zones) Plan() *schedule.Plan {
	if len(z.chosen) > 0 {
		return z.chosen[0]
	}
	plan, _ := schedule.NewPlan(schedule.Inputs{Own: v1alpha1.Schedule{OnDemand: true}}, field.NewPath("schedule"))
	return plan
}

// Instant parses a time that a user typed, as [schedule.Plan.Instant] does. It returns an error if the result depends on
// a zone that is unknown, or on which of several zones the user means.
func (z *Zones) Instant(text string, now time.Time) (time.Time, error) {
	t, err := z.Plan().Instant(text, now)
	if _, hasOffset := schedule.ParseWithOffset(text); hasOffset || err != nil {
		return t, err
	}
	if z.unreadable != nil {
		return time.Time{}, fmt.Errorf("the time zone of %q is unknown: write the time with its offset, such as %s, or use --for. Cause: %w",
			text, t.Format("2006-01-02T15:04-07:00"), z.unreadable)
	}

	var meanings []string
	isAmbiguous := false
	for _, plan := range z.chosen {
		other, err := plan.Instant(text, now)
		if err != nil {
			return time.Time{}, err
		}
		isAmbiguous = isAmbiguous || !other.Equal(t)
		meanings = append(meanings, other.Format(schedule.OffsetLayout)+" for "+plan.Zone().String())
	}

	if isAmbiguous {
		return time.Time{}, fmt.Errorf("%q is ambiguous, because the selected schedules have different time zones: write %s",
			text, strings.Join(meanings, ", or "))
	}
	return t, nil
}
