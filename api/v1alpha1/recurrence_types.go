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

package v1alpha1

// Recurrence selects recurring dates. A date must match every field that is set. Use at most one of daysOfMonth,
// nthOfMonth, businessDaysOfMonth and everyWeeks. A rule that can never match is invalid. If a schedule has no
// transition within 10 years, its status reports it as active or inactive indefinitely.
// +kubebuilder:validation:XValidation:rule=`has(self.days) || has(self.months) || has(self.daysOfMonth) || has(self.businessDaysOfMonth)`,message=`set at least one of days, months, daysOfMonth and businessDaysOfMonth`
// +kubebuilder:validation:XValidation:rule=`[has(self.daysOfMonth), has(self.nthOfMonth), has(self.businessDaysOfMonth), has(self.everyWeeks)].filter(isSet, isSet).size() <= 1`,message=`set at most one of daysOfMonth, nthOfMonth, businessDaysOfMonth and everyWeeks`
// +kubebuilder:validation:XValidation:rule=`has(self.days) || (!has(self.nthOfMonth) && !has(self.everyWeeks))`,message=`days is required with nthOfMonth or everyWeeks: list the weekdays, such as tue`,fieldPath=.days
// +kubebuilder:validation:XValidation:rule=`has(self.everyWeeks) == has(self.startingOn)`,message=`set everyWeeks and startingOn together`,fieldPath=.startingOn
// +kubebuilder:validation:XValidation:rule=`!has(self.months) || !has(self.daysOfMonth) || self.months.exists(m, !(m in ['feb', 'apr', 'jun', 'sep', 'nov'])) || self.daysOfMonth.exists(d, d >= -29 && d <= 29) || (self.months.exists(m, m != 'feb') && self.daysOfMonth.exists(d, d == 30 || d == -30))`,message=`no date matches this rule, because the months are too short: use -1 in daysOfMonth for the last day`
type Recurrence struct {
	// days lists days of the week, in the same format as daysOfWeek. Defaults to every day. With
	// businessDaysOfMonth, it defines the working week and defaults to mon-fri.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=7
	// +kubebuilder:validation:items:MaxLength=32
	// +kubebuilder:validation:items:XValidation:rule=`self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')`,messageExpression=`self.matches(r'[\x{2010}-\x{2014}\x{2212}]') ? "contains a typographic dash: use an ASCII hyphen, as in mon-fri" : self.contains('#') ? "days have no cron syntax: use repeat.nthOfMonth, such as repeat: {days: [sun], nthOfMonth: [3]} for the third Sunday of each month" : "must be weekdays in lower case (mon, tue, wed, thu, fri, sat, sun), ranges such as mon-fri, or comma-separated lists such as mon-wed,fri"`
	Days []string `json:"days,omitempty"`

	// months lists months of the year, one per item, such as [jun, jul, aug]. Ranges are not allowed. Defaults to every month.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=12
	// +kubebuilder:validation:items:MaxLength=16
	// +kubebuilder:validation:items:Enum=jan;feb;mar;apr;may;jun;jul;aug;sep;oct;nov;dec
	Months []string `json:"months,omitempty"`

	// daysOfMonth lists days of the month, from 1 to 31. Negative numbers count from the end, so -1 is the last
	// day. A month that has no such day is skipped.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=31
	// +kubebuilder:validation:items:XValidation:rule=`self != 0 && self >= -31 && self <= 31`,message=`must be 1 to 31, or -1 to -31 to count from the end of the month`
	DaysOfMonth []int32 `json:"daysOfMonth,omitempty"`

	// nthOfMonth selects occurrences of each weekday in days, from 1 to 5. Negative numbers count from the end.
	// With days set to tue, 2 is the second Tuesday of the month and -1 is the last.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:XValidation:rule=`self != 0 && self >= -5 && self <= 5`,message=`must be 1 to 5, or -1 to -5 to count from the end of the month`
	NthOfMonth []int32 `json:"nthOfMonth,omitempty"`

	// businessDaysOfMonth selects business days by their position in the month: 1 is the first and -1 is the last.
	// A business day is a weekday in days that no exception of the schedule turns off for the whole day.
	// Exceptions that use businessDaysOfMonth themselves do not affect the count.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=31
	// +kubebuilder:validation:items:XValidation:rule=`self != 0 && self >= -31 && self <= 31`,message=`must be 1 to 31, or -1 to -31 to count from the end of the month`
	BusinessDaysOfMonth []int32 `json:"businessDaysOfMonth,omitempty"`

	// everyWeeks selects every nth week, so 2 means every other week. It requires days and startingOn.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=104
	EveryWeeks int32 `json:"everyWeeks,omitempty"`

	// startingOn is the first day of the first week that everyWeeks selects, as YYYY-MM-DD. It can be any day of
	// the week. Earlier dates never match.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$') || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')`,messageExpression=`self.matches(r'[\x{2010}-\x{2014}\x{2212}]') ? "contains a typographic dash: use an ASCII hyphen, as in 2026-12-24" : "must be a valid date as YYYY-MM-DD, such as 2026-12-24"`
	StartingOn string `json:"startingOn,omitempty"`
}
