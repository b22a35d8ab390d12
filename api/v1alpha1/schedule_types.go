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

// Schedule defines when the Machine exists, in wall-clock time in one time zone. Use one of four forms:
// daysOfWeek together with hoursOfDay, windows, ref, or onDemand. Exceptions take precedence over all four.
// +kubebuilder:validation:XValidation:rule=`!(has(self.daysOfWeek) && size(self.daysOfWeek) > 0) || (has(self.hoursOfDay) && size(self.hoursOfDay) > 0)`,message=`hoursOfDay is required when daysOfWeek is set: use 0-23 for the whole day`,fieldPath=.hoursOfDay
// +kubebuilder:validation:XValidation:rule=`!(has(self.hoursOfDay) && size(self.hoursOfDay) > 0) || (has(self.daysOfWeek) && size(self.daysOfWeek) > 0)`,message=`daysOfWeek is required when hoursOfDay is set: use mon-sun for every day`,fieldPath=.daysOfWeek
// +kubebuilder:validation:XValidation:rule=`(!has(self.windows) || size(self.windows) == 0) || ((!has(self.daysOfWeek) || size(self.daysOfWeek) == 0) && (!has(self.hoursOfDay) || size(self.hoursOfDay) == 0))`,message=`set either windows or daysOfWeek with hoursOfDay, not both`,fieldPath=.windows
// +kubebuilder:validation:XValidation:rule=`(has(self.enabled) && !self.enabled) || has(self.ref) || (has(self.daysOfWeek) && size(self.daysOfWeek) > 0) || (has(self.hoursOfDay) && size(self.hoursOfDay) > 0) || (has(self.windows) && size(self.windows) > 0) || (has(self.exceptions) && size(self.exceptions) > 0) || (has(self.exceptionsFrom) && size(self.exceptionsFrom) > 0) || (has(self.onDemand) && self.onDemand)`,message=`this schedule is never active: set daysOfWeek with hoursOfDay, or windows, or exceptions, or ref; or set onDemand to true to run only when started`
// +kubebuilder:validation:XValidation:rule=`!has(self.onDemand) || !self.onDemand || (!has(self.ref) && (!has(self.daysOfWeek) || size(self.daysOfWeek) == 0) && (!has(self.windows) || size(self.windows) == 0))`,message=`onDemand cannot be combined with daysOfWeek, windows or ref: remove either onDemand or those fields`,fieldPath=.onDemand
// +kubebuilder:validation:XValidation:rule=`!has(self.ref) || ((!has(self.daysOfWeek) || size(self.daysOfWeek) == 0) && (!has(self.hoursOfDay) || size(self.hoursOfDay) == 0) && (!has(self.windows) || size(self.windows) == 0))`,message=`ref cannot be combined with daysOfWeek, hoursOfDay or windows: remove either ref or those fields`,fieldPath=.ref
// +kubebuilder:validation:XValidation:rule=`!has(self.ref) || !has(self.timezone) || self.timezone == 'UTC'`,message=`the time zone comes from the SharedSchedule in ref: remove the timezone field`,fieldPath=.timezone
type Schedule struct {
	// daysOfWeek lists the days on which the schedule is active. Each entry is a weekday (mon to sun), a range
	// (mon-fri) or a comma-separated list (mon-wed,fri). A range can wrap around the weekend (fri-mon).
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	// +kubebuilder:validation:items:MaxLength=128
	// +kubebuilder:validation:items:XValidation:rule=`self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')`,messageExpression=`self.matches(r'[\x{2010}-\x{2014}\x{2212}]') ? "contains a typographic dash: use an ASCII hyphen, as in mon-fri" : self.contains('#') ? "days have no cron syntax: use repeat.nthOfMonth, such as repeat: {days: [sun], nthOfMonth: [3]} for the third Sunday of each month" : "must be weekdays in lower case (mon, tue, wed, thu, fri, sat, sun), ranges such as mon-fri, or comma-separated lists such as mon-wed,fri"`
	// +nullable
	DaysOfWeek []string `json:"daysOfWeek,omitempty"`

	// hoursOfDay lists the hours in which the schedule is active. Each entry is an hour (0 to 23), a range or
	// a comma-separated list. Ranges include both ends, so 9-17 means 09:00 to 18:00, and can wrap around
	// midnight (22-6). The schedule is active when the current day is in daysOfWeek and the current hour is in
	// hoursOfDay.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	// +kubebuilder:validation:items:MaxLength=128
	// +kubebuilder:validation:items:XValidation:rule=`self.matches(r'^([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?(,([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)*$')`,messageExpression=`self.matches(r'[\x{2010}-\x{2014}\x{2212}]') ? "contains a typographic dash: use an ASCII hyphen, as in 9-17" : "must be hours from 0 to 23, ranges such as 9-17 (both ends included), or comma-separated lists such as 0-9,18-23"`
	// +nullable
	HoursOfDay []string `json:"hoursOfDay,omitempty"`

	// windows lists the time ranges in which the schedule is active, with minute precision. It cannot be
	// combined with daysOfWeek or hoursOfDay.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	Windows []Window `json:"windows,omitempty"`

	// exceptions make the schedule active or inactive on specific dates, in the schedule's time zone. If
	// exceptions overlap, the later entry takes precedence.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	Exceptions []Exception `json:"exceptions,omitempty"`

	// timezone is the IANA time zone in which the schedule is evaluated, such as Europe/Berlin. Defaults to
	// UTC.
	// +optional
	// +kubebuilder:default="UTC"
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$')`,message=`must be an IANA time zone, such as UTC or Europe/Berlin`
	// +kubebuilder:validation:XValidation:rule=`!self.matches(r'^(Local|localtime|posixrules|(posix|right)/.*)$')`,message=`this time zone name depends on the host: use an IANA time zone, such as UTC or Europe/Berlin`
	Timezone string `json:"timezone,omitempty"`

	// enabled can be set to false to disable the schedule. No new Machine is then created, and an existing one
	// keeps running unless whenDisabled is Stop. Defaults to true.
	// +optional
	// +default=true
	// +kubebuilder:default=true
	Enabled *bool `json:"enabled,omitempty"`

	// whenDisabled determines what happens while enabled is false. With Keep, an existing Machine keeps running,
	// and a pool wakes and does not shrink. With Stop, they shut down as at the end of a
	// window. If both this schedule and the SharedSchedule in ref are disabled, Stop on either takes precedence.
	// Defaults to Keep.
	// +optional
	WhenDisabled DisabledPolicy `json:"whenDisabled,omitempty"`

	// ref refers to a SharedSchedule that provides the active times and the time zone. Dates and times in the
	// exceptions field are then interpreted in the SharedSchedule's time zone. ref cannot be combined with
	// daysOfWeek, hoursOfDay, windows or a timezone other than UTC.
	// +optional
	Ref *ScheduleReference `json:"ref,omitempty"`

	// exceptionsFrom lists SharedSchedules whose exceptions are imported into this schedule. Imports are not
	// transitive. If exceptions overlap, this schedule's own exceptions take precedence, followed by the
	// entries of this list from last to first, followed by the exceptions of ref.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	ExceptionsFrom []ScheduleReference `json:"exceptionsFrom,omitempty"`

	// onDemand declares that the schedule has no regular hours. It is inactive unless a Booking, a ScheduleOverride
	// (kubectl 5spot start) or an exception makes it active. It cannot be combined with daysOfWeek, windows or
	// ref. Defaults to false.
	// +optional
	OnDemand bool `json:"onDemand,omitempty"`

	// coversUntil is the last day for which the list of exceptions is complete, as YYYY-MM-DD. It is used to warn
	// before a holiday list runs out, and does not change when the schedule is active. In a schedule that has only
	// exceptions, it defaults to the last date in the list. Use 9999-12-31 for a list that needs no renewal.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$') || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')`,messageExpression=`self.matches(r'[\x{2010}-\x{2014}\x{2212}]') ? "contains a typographic dash: use an ASCII hyphen, as in 2026-12-24" : "must be a valid date as YYYY-MM-DD, such as 2026-12-24"`
	CoversUntil string `json:"coversUntil,omitempty"`
}

// DisabledPolicy determines what happens to running Machines while a schedule is disabled.
// +kubebuilder:validation:Enum=Keep;Stop
type DisabledPolicy string

const (
	// WhenDisabledKeep leaves existing Machines running.
	WhenDisabledKeep DisabledPolicy = "Keep"
	// WhenDisabledStop deletes existing Machines after their grace period.
	WhenDisabledStop DisabledPolicy = "Stop"
)

// ScheduleReference refers to a SharedSchedule.
type ScheduleReference struct {
	// name of the SharedSchedule.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')`,message=`must be the name of a SharedSchedule: lower case letters, digits, '-' or '.', beginning and ending with a letter or digit`
	Name string `json:"name,omitempty"`

	// namespace of the SharedSchedule. Defaults to the namespace of the referring object. To refer to another
	// namespace, you need permission to get the SharedSchedule there.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message=`must be the name of a namespace: lower case letters, digits or '-', beginning and ending with a letter or digit`
	Namespace string `json:"namespace,omitempty"`

	// keepTimezone selects the time zone of exceptions that are imported with exceptionsFrom. If true, their dates
	// and times are in the time zone of the SharedSchedule that lists them. If false, they are in the time zone of the
	// importing schedule. By default, exceptions with a start or an end keep the SharedSchedule's time zone unless
	// that is UTC, and whole days are dates of the importing schedule. It has no effect in ref, which always
	// uses the SharedSchedule's time zone. Business days and onDayOff: Skip always use the dates as written.
	// +optional
	KeepTimezone *bool `json:"keepTimezone,omitempty"`
}

// Window is a time range, in the schedule's time zone, that repeats on days of the week or on recurring dates.
// +kubebuilder:validation:XValidation:rule=`has(self.days) || has(self.repeat)`,message=`list the days on which the window starts, such as mon-fri, or set repeat`,fieldPath=.days,reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.repeat) || !has(self.days)`,message=`days cannot be combined with repeat: move the days to repeat.days`,fieldPath=.days
type Window struct {
	// days lists the days on which the window starts, in the same format as daysOfWeek. Set either days or repeat.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=7
	// +kubebuilder:validation:items:MaxLength=128
	// +kubebuilder:validation:items:XValidation:rule=`self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')`,messageExpression=`self.matches(r'[\x{2010}-\x{2014}\x{2212}]') ? "contains a typographic dash: use an ASCII hyphen, as in mon-fri" : self.contains('#') ? "days have no cron syntax: use repeat.nthOfMonth, such as repeat: {days: [sun], nthOfMonth: [3]} for the third Sunday of each month" : "must be weekdays in lower case (mon, tue, wed, thu, fri, sat, sun), ranges such as mon-fri, or comma-separated lists such as mon-wed,fri"`
	Days []string `json:"days,omitempty"`

	// start is the time at which the window opens (inclusive), as HH:MM.
	// +required
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')`,message=`must be a time of day as HH:MM, from 00:00 to 23:59; midnight is 00:00`
	Start string `json:"start,omitempty"`

	// end is the time at which the window closes (exclusive), as HH:MM. If end is not later than start, the
	// window closes on the following day. If a window or the next day starts one minute after end, this
	// window lasts until then.
	// +required
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')`,message=`must be a time of day as HH:MM, from 00:00 to 23:59; midnight is 00:00`
	End string `json:"end,omitempty"`

	// repeat selects the dates on which the window starts, such as the last business day of each month. Set either
	// days or repeat.
	// +optional
	Repeat *Recurrence `json:"repeat,omitempty"`

	// onDayOff specifies how a day off (an inactive exception without start and end) affects a window that crosses
	// midnight. With Trim, the hours that fall on the day off are removed. With Skip, a window that starts on the
	// day off is skipped entirely, and a window that started the day before runs to its end. Defaults to Trim.
	// +optional
	OnDayOff DayOffPolicy `json:"onDayOff,omitempty"`
}

// DayOffPolicy specifies how a day off affects a window that crosses midnight.
// +kubebuilder:validation:Enum=Trim;Skip
type DayOffPolicy string

const (
	// DayOffTrim removes the hours of a window that fall on a day off.
	DayOffTrim DayOffPolicy = "Trim"
	// DayOffSkip skips the windows that start on a day off, and does not shorten other windows.
	DayOffSkip DayOffPolicy = "Skip"
)

// Exception makes a schedule active or inactive for a range of dates, or on recurring dates. Without repeat, the
// exception covers one continuous period, from the start time on the first day to the end time on the last
// day.
// +kubebuilder:validation:XValidation:rule=`has(self.from) || has(self.repeat)`,message=`set 'from' to the first day of the exception, or set repeat`,fieldPath=.from,reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.to) || has(self.repeat) || !has(self.end) || self.end > (has(self.start) ? self.start : '00:00')`,message=`the exception ends before it begins: omit 'end' to include the rest of the day, or set 'to' to a later date`,fieldPath=.end
// +kubebuilder:validation:XValidation:rule=`!has(self.end) || !has(self.from) || !has(self.to) || self.from != self.to || self.end > (has(self.start) ? self.start : '00:00') || has(self.repeat)`,message=`the exception ends before it begins: omit 'end' to include the rest of the day, or set 'to' to a later date`,fieldPath=.end
// +kubebuilder:validation:XValidation:rule=`!has(self.from) || !has(self.to) || size(self.from) != 10 || size(self.to) != 10 || self.from <= self.to`,message=`'to' must not be before 'from': use the same date or a later one`,fieldPath=.to
type Exception struct {
	// from is the first day of the exception (inclusive), as YYYY-MM-DD. It is required unless repeat is set.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$') || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')`,messageExpression=`self.matches(r'[\x{2010}-\x{2014}\x{2212}]') ? "contains a typographic dash: use an ASCII hyphen, as in 2026-12-24" : "must be a valid date as YYYY-MM-DD, such as 2026-12-24"`
	From string `json:"from,omitempty"`

	// to is the last day of the exception (inclusive), as YYYY-MM-DD. Defaults to from. With repeat, the default is
	// to repeat indefinitely.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$') || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')`,messageExpression=`self.matches(r'[\x{2010}-\x{2014}\x{2212}]') ? "contains a typographic dash: use an ASCII hyphen, as in 2026-12-24" : "must be a valid date as YYYY-MM-DD, such as 2026-12-24"`
	To string `json:"to,omitempty"`

	// active specifies whether the schedule is active (true) or inactive (false) during the exception.
	// +required
	Active *bool `json:"active,omitempty"`

	// start is the time on the first day at which the exception begins (inclusive), as HH:MM. Defaults to the
	// beginning of that day.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')`,message=`must be a time of day as HH:MM, from 00:00 to 23:59`
	Start string `json:"start,omitempty"`

	// end is the time on the last day at which the exception ends (exclusive), as HH:MM. Defaults to the end
	// of that day. An exception that ends at 23:59 also lasts until then.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')`,message=`must be a time of day as HH:MM, from 00:00 to 23:59; omit 'end' to include the rest of the day`
	End string `json:"end,omitempty"`

	// name describes the exception, such as Christmas Day. It appears in conditions and in the output of the
	// kubectl plugin.
	// +optional
	// +kubebuilder:validation:MaxLength=100
	Name string `json:"name,omitempty"`

	// repeat applies the exception on recurring dates, such as 25 December of every year. from and to optionally
	// limit those dates. start and end apply on each date. If end is not later than start, each occurrence ends on
	// the following day.
	// +optional
	Repeat *Recurrence `json:"repeat,omitempty"`
}
