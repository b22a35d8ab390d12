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

package convert

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// convertSchedule turns one of FINOS 5-Spot's schedule kinds into a SharedSchedule.
func (c *converter) convertSchedule(version string, spec map[string]any) error {
	kind := c.object.GetKind()
	c.object.SetKind(sharedKind)
	switch {
	case kind != timeBasedKind && kind != capitalMarketsKind:
		return fmt.Errorf("this kind is not supported: %s", otherScheduleAdvice)
	case version != "v1alpha1":
		return fmt.Errorf("API version %s is not supported: use v1alpha1", version)
	case kind == capitalMarketsKind:
		var err error
		if spec, err = c.convertCalendar(spec); err != nil {
			return err
		}
		c.object.Object["spec"] = spec
		return nil
	default:
		return c.convertDaysAndHours(spec, "spec")
	}
}

// convertDaysAndHours converts the inline schedule of a ScheduledMachine, or the spec of a TimeBasedSpotSchedule.
// path is its field path. A schedule that has already been converted stays unchanged.
func (c *converter) convertDaysAndHours(fields map[string]any, path string) error {
	if take(fields, "cron") != nil {
		return fmt.Errorf("%s.cron is not supported: use daysOfWeek with hoursOfDay, or windows", path)
	}
	if fields["whenDisabled"] == nil {
		fields["whenDisabled"] = string(v1alpha1.WhenDisabledStop)
	}

	empty := false
	for _, name := range []string{"daysOfWeek", "hoursOfDay"} {
		items, isList := fields[name].([]any)
		empty = empty || fields[name] == nil || (isList && len(items) == 0)
		for i, item := range items {
			if text, isText := item.(string); isText {
				items[i] = removeSpaces(text)
			}
		}
	}

	if !empty || slices.ContainsFunc([]string{"ref", "windows", "onDemand", "exceptions", "exceptionsFrom"}, func(name string) bool { return fields[name] != nil }) {
		return nil
	}

	// The API rejects days without hours and hours without days, even in a disabled schedule.
	delete(fields, "daysOfWeek")
	delete(fields, "hoursOfDay")
	fields["enabled"] = false
	c.warnf("%s is never active, because daysOfWeek or hoursOfDay is empty: replaced both with enabled: false", path)
	return nil
}

var spacedSeparator = regexp.MustCompile(`\s*([,-])\s*`)

// removeSpaces removes the spaces that FINOS 5-Spot allows around the items of a list such as "9 - 12, 14".
func removeSpaces(list string) string {
	return spacedSeparator.ReplaceAllString(strings.TrimSpace(list), "$1")
}

// decode copies fields into a struct. Its errors name unknown fields and fields of the wrong type.
func decode(fields map[string]any, into any) error {
	data, err := json.Marshal(fields)
	if err != nil {
		return err
	}

	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.DisallowUnknownFields()
	err = decoder.Decode(into)
	if mismatch, found := errors.AsType[*json.UnmarshalTypeError](err); found {
		expected := map[reflect.Kind]string{
			reflect.String: "a string in quotes", reflect.Int: "a whole number without quotes", reflect.Slice: "a list", reflect.Struct: "an object",
		}
		return fmt.Errorf("%s has a value of the wrong type (%s): use %s", mismatch.Field, mismatch.Value, expected[mismatch.Type.Kind()])
	}
	return err
}
