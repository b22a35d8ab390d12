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

package expectations

// InvalidSchedule is a schedule that breaks a validation rule.
type InvalidSchedule struct {
	// Fields holds the schedule's fields in YAML flow style, without the enclosing braces.
	Fields string
	// Path is the rejected field, relative to the schedule. Message is part of the error.
	Path, Message string
}

// InvalidDateRules returns one schedule for each validation rule on recurring dates, single days and onDemand. The
// CRDs, the ClusterClass variable and the controller must all reject them.
func InvalidDateRules() []InvalidSchedule {
	const times = `start: "09:00", end: "10:00"`
	all := []InvalidSchedule{
		{`windows: [{` + times + `}]`, ".windows[0].days", "list the days on which the window starts"},
		{`windows: [{days: [mon], repeat: {months: [jan]}, ` + times + `}]`, ".windows[0].days", "move the days to repeat.days"},
		{`onDemand: true, windows: [{days: [mon], ` + times + `}]`, ".onDemand", "onDemand cannot be combined"},
		{`onDemand: true, coversUntil: "2027"`, ".coversUntil", "must be a valid date"},
		{`exceptions: [{active: false}]`, ".exceptions[0].from", "set 'from' to the first day"},
		{`exceptions: [{from: "2027-01-01", start: "10:00", end: "09:00", active: false}]`, ".exceptions[0].end", "the exception ends before it begins"},
	}
	for _, repeat := range []InvalidSchedule{
		{``, "", "set at least one of"},
		{`daysOfMonth: [1], businessDaysOfMonth: [1]`, "", "set at most one of"},
		{`months: [feb, apr], daysOfMonth: [31]`, "", "no date matches this rule"},
		{`nthOfMonth: [2]`, ".days", "days is required"},
		{`days: ["sun#3"]`, ".days[0]", "nthOfMonth: [3]"},
		{`days: [Sunday]`, ".days[0]", "must be weekdays in lower case"},
		{`months: [december]`, ".months[0]", `supported values: "jan"`},
		{`daysOfMonth: [0]`, ".daysOfMonth[0]", "must be 1 to 31"},
		{`businessDaysOfMonth: [-32]`, ".businessDaysOfMonth[0]", "must be 1 to 31"},
		{`days: [tue], nthOfMonth: [6]`, ".nthOfMonth[0]", "must be 1 to 5"},
		{`days: [tue], everyWeeks: 2`, ".startingOn", "set everyWeeks and startingOn together"},
		{`days: [tue], everyWeeks: 2, startingOn: "12-25"`, ".startingOn", "must be a valid date"},
	} {
		all = append(all,
			InvalidSchedule{`windows: [{repeat: {` + repeat.Fields + `}, ` + times + `}]`, ".windows[0].repeat" + repeat.Path, repeat.Message},
			InvalidSchedule{`exceptions: [{repeat: {` + repeat.Fields + `}, active: true}]`, ".exceptions[0].repeat" + repeat.Path, repeat.Message})
	}
	return all
}

// ValidDateRules holds the fields of a schedule that uses every kind of recurring date.
const ValidDateRules = `coversUntil: "2030-12-31", windows: [
	{repeat: {businessDaysOfMonth: [1, -1]}, start: "22:00", end: "06:00", onDayOff: Skip},
	{repeat: {days: [tue], nthOfMonth: [2]}, start: "09:00", end: "10:00"},
	{repeat: {days: [fri], everyWeeks: 2, startingOn: "2027-01-04"}, start: "09:00", end: "10:00"}], exceptions: [
	{name: Inventory, repeat: {months: [feb, apr], daysOfMonth: [30]}, start: "22:00", end: "02:00", active: true},
	{from: "2027-03-26", active: false}]`
