---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
    clusterctl.cluster.x-k8s.io: ""
    clusterctl.cluster.x-k8s.io/move: ""
  name: sharedschedules.5spot.finos.org
spec:
  group: 5spot.finos.org
  names:
    categories:
    - cluster-api
    kind: SharedSchedule
    listKind: SharedScheduleList
    plural: sharedschedules
    singular: sharedschedule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.verdict.severity
      name: Severity
      type: string
    - jsonPath: .status.verdict.reason
      name: Verdict
      type: string
    - jsonPath: .status.active
      name: Active
      type: boolean
    - jsonPath: .status.users
      name: Users
      type: integer
    - jsonPath: .status.coversUntil
      name: Covers Until
      type: string
    - jsonPath: .status.nextTransitionTime
      name: Next Change
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.timezone
      name: Time Zone
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Why
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          SharedSchedule is a schedule that many ScheduledMachines and ScheduledPools can use. Each of them uses the whole
          schedule with schedule.ref, or imports only its exceptions, such as holidays, with
          schedule.exceptionsFrom.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: |-
              spec is the schedule. It has the same fields as the schedule of a ScheduledMachine, except that ref is
              not allowed.
            properties:
              coversUntil:
                description: |-
                  coversUntil is the last day for which the list of exceptions is complete, as YYYY-MM-DD. It is used to warn
                  before a holiday list runs out, and does not change when the schedule is active. In a schedule that has only
                  exceptions, it defaults to the last date in the list. Use 9999-12-31 for a list that needs no renewal.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                    ? "contains a typographic dash: use an ASCII hyphen, as in 2026-12-24"
                    : "must be a valid date as YYYY-MM-DD, such as 2026-12-24"'
                  rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                    || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
              daysOfWeek:
                description: |-
                  daysOfWeek lists the days on which the schedule is active. Each entry is a weekday (mon to sun), a range
                  (mon-fri) or a comma-separated list (mon-wed,fri). A range can wrap around the weekend (fri-mon).
                items:
                  maxLength: 128
                  type: string
                  x-kubernetes-validations:
                  - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                      ? "contains a typographic dash: use an ASCII hyphen, as in mon-fri"
                      : self.contains(''#'') ? "days have no cron syntax: use repeat.nthOfMonth,
                      such as repeat: {days: [sun], nthOfMonth: [3]} for the third
                      Sunday of each month" : "must be weekdays in lower case (mon,
                      tue, wed, thu, fri, sat, sun), ranges such as mon-fri, or comma-separated
                      lists such as mon-wed,fri"'
                    rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                maxItems: 50
                nullable: true
                type: array
                x-kubernetes-list-type: atomic
              enabled:
                default: true
                description: |-
                  enabled can be set to false to disable the schedule. No new Machine is then created, and an existing one
                  keeps running unless whenDisabled is Stop. Defaults to true.
                type: boolean
              exceptions:
                description: |-
                  exceptions make the schedule active or inactive on specific dates, in the schedule's time zone. If
                  exceptions overlap, the later entry takes precedence.
                items:
                  description: |-
                    Exception makes a schedule active or inactive for a range of dates, or on recurring dates. Without repeat, the
                    exception covers one continuous period, from the start time on the first day to the end time on the last
                    day.
                  properties:
                    active:
                      description: active specifies whether the schedule is active
                        (true) or inactive (false) during the exception.
                      type: boolean
                    end:
                      description: |-
                        end is the time on the last day at which the exception ends (exclusive), as HH:MM. Defaults to the end
                        of that day. An exception that ends at 23:59 also lasts until then.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: must be a time of day as HH:MM, from 00:00 to 23:59;
                          omit 'end' to include the rest of the day
                        rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                    from:
                      description: from is the first day of the exception (inclusive),
                        as YYYY-MM-DD. It is required unless repeat is set.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                          ? "contains a typographic dash: use an ASCII hyphen, as
                          in 2026-12-24" : "must be a valid date as YYYY-MM-DD, such
                          as 2026-12-24"'
                        rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                          || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                    name:
                      description: |-
                        name describes the exception, such as Christmas Day. It appears in conditions and in the output of the
                        kubectl plugin.
                      maxLength: 100
                      type: string
                    repeat:
                      description: |-
                        repeat applies the exception on recurring dates, such as 25 December of every year. from and to optionally
                        limit those dates. start and end apply on each date. If end is not later than start, each occurrence ends on
                        the following day.
                      properties:
                        businessDaysOfMonth:
                          description: |-
                            businessDaysOfMonth selects business days by their position in the month: 1 is the first and -1 is the last.
                            A business day is a weekday in days that no exception of the schedule turns off for the whole day.
                            Exceptions that use businessDaysOfMonth themselves do not affect the count.
                          items:
                            format: int32
                            type: integer
                            x-kubernetes-validations:
                            - message: must be 1 to 31, or -1 to -31 to count from
                                the end of the month
                              rule: self != 0 && self >= -31 && self <= 31
                          maxItems: 31
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        days:
                          description: |-
                            days lists days of the week, in the same format as daysOfWeek. Defaults to every day. With
                            businessDaysOfMonth, it defines the working week and defaults to mon-fri.
                          items:
                            maxLength: 32
                            type: string
                            x-kubernetes-validations:
                            - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                                ? "contains a typographic dash: use an ASCII hyphen,
                                as in mon-fri" : self.contains(''#'') ? "days have
                                no cron syntax: use repeat.nthOfMonth, such as repeat:
                                {days: [sun], nthOfMonth: [3]} for the third Sunday
                                of each month" : "must be weekdays in lower case (mon,
                                tue, wed, thu, fri, sat, sun), ranges such as mon-fri,
                                or comma-separated lists such as mon-wed,fri"'
                              rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                          maxItems: 7
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        daysOfMonth:
                          description: |-
                            daysOfMonth lists days of the month, from 1 to 31. Negative numbers count from the end, so -1 is the last
                            day. A month that has no such day is skipped.
                          items:
                            format: int32
                            type: integer
                            x-kubernetes-validations:
                            - message: must be 1 to 31, or -1 to -31 to count from
                                the end of the month
                              rule: self != 0 && self >= -31 && self <= 31
                          maxItems: 31
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        everyWeeks:
                          description: everyWeeks selects every nth week, so 2 means
                            every other week. It requires days and startingOn.
                          format: int32
                          maximum: 104
                          minimum: 1
                          type: integer
                        months:
                          description: months lists months of the year, one per item,
                            such as [jun, jul, aug]. Ranges are not allowed. Defaults
                            to every month.
                          items:
                            enum:
                            - jan
                            - feb
                            - mar
                            - apr
                            - may
                            - jun
                            - jul
                            - aug
                            - sep
                            - oct
                            - nov
                            - dec
                            maxLength: 16
                            type: string
                          maxItems: 12
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        nthOfMonth:
                          description: |-
                            nthOfMonth selects occurrences of each weekday in days, from 1 to 5. Negative numbers count from the end.
                            With days set to tue, 2 is the second Tuesday of the month and -1 is the last.
                          items:
                            format: int32
                            type: integer
                            x-kubernetes-validations:
                            - message: must be 1 to 5, or -1 to -5 to count from the
                                end of the month
                              rule: self != 0 && self >= -5 && self <= 5
                          maxItems: 5
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        startingOn:
                          description: |-
                            startingOn is the first day of the first week that everyWeeks selects, as YYYY-MM-DD. It can be any day of
                            the week. Earlier dates never match.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                              ? "contains a typographic dash: use an ASCII hyphen,
                              as in 2026-12-24" : "must be a valid date as YYYY-MM-DD,
                              such as 2026-12-24"'
                            rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                              || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                      type: object
                      x-kubernetes-validations:
                      - message: set at least one of days, months, daysOfMonth and
                          businessDaysOfMonth
                        rule: has(self.days) || has(self.months) || has(self.daysOfMonth)
                          || has(self.businessDaysOfMonth)
                      - message: set at most one of daysOfMonth, nthOfMonth, businessDaysOfMonth
                          and everyWeeks
                        rule: '[has(self.daysOfMonth), has(self.nthOfMonth), has(self.businessDaysOfMonth),
                          has(self.everyWeeks)].filter(isSet, isSet).size() <= 1'
                      - fieldPath: .days
                        message: 'days is required with nthOfMonth or everyWeeks:
                          list the weekdays, such as tue'
                        rule: has(self.days) || (!has(self.nthOfMonth) && !has(self.everyWeeks))
                      - fieldPath: .startingOn
                        message: set everyWeeks and startingOn together
                        rule: has(self.everyWeeks) == has(self.startingOn)
                      - message: 'no date matches this rule, because the months are
                          too short: use -1 in daysOfMonth for the last day'
                        rule: '!has(self.months) || !has(self.daysOfMonth) || self.months.exists(m,
                          !(m in [''feb'', ''apr'', ''jun'', ''sep'', ''nov''])) ||
                          self.daysOfMonth.exists(d, d >= -29 && d <= 29) || (self.months.exists(m,
                          m != ''feb'') && self.daysOfMonth.exists(d, d == 30 || d
                          == -30))'
                    start:
                      description: |-
                        start is the time on the first day at which the exception begins (inclusive), as HH:MM. Defaults to the
                        beginning of that day.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: must be a time of day as HH:MM, from 00:00 to 23:59
                        rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                    to:
                      description: |-
                        to is the last day of the exception (inclusive), as YYYY-MM-DD. Defaults to from. With repeat, the default is
                        to repeat indefinitely.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                          ? "contains a typographic dash: use an ASCII hyphen, as
                          in 2026-12-24" : "must be a valid date as YYYY-MM-DD, such
                          as 2026-12-24"'
                        rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                          || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                  required:
                  - active
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .from
                    message: set 'from' to the first day of the exception, or set
                      repeat
                    reason: FieldValueRequired
                    rule: has(self.from) || has(self.repeat)
                  - fieldPath: .end
                    message: 'the exception ends before it begins: omit ''end'' to
                      include the rest of the day, or set ''to'' to a later date'
                    rule: 'has(self.to) || has(self.repeat) || !has(self.end) || self.end
                      > (has(self.start) ? self.start : ''00:00'')'
                  - fieldPath: .end
                    message: 'the exception ends before it begins: omit ''end'' to
                      include the rest of the day, or set ''to'' to a later date'
                    rule: '!has(self.end) || !has(self.from) || !has(self.to) || self.from
                      != self.to || self.end > (has(self.start) ? self.start : ''00:00'')
                      || has(self.repeat)'
                  - fieldPath: .to
                    message: '''to'' must not be before ''from'': use the same date
                      or a later one'
                    rule: '!has(self.from) || !has(self.to) || size(self.from) !=
                      10 || size(self.to) != 10 || self.from <= self.to'
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              exceptionsFrom:
                description: |-
                  exceptionsFrom lists SharedSchedules whose exceptions are imported into this schedule. Imports are not
                  transitive. If exceptions overlap, this schedule's own exceptions take precedence, followed by the
                  entries of this list from last to first, followed by the exceptions of ref.
                items:
                  description: ScheduleReference refers to a SharedSchedule.
                  properties:
                    keepTimezone:
                      description: |-
                        keepTimezone selects the time zone of exceptions that are imported with exceptionsFrom. If true, their dates
                        and times are in the time zone of the SharedSchedule that lists them. If false, they are in the time zone of the
                        importing schedule. By default, exceptions with a start or an end keep the SharedSchedule's time zone unless
                        that is UTC, and whole days are dates of the importing schedule. It has no effect in ref, which always
                        uses the SharedSchedule's time zone. Business days and onDayOff: Skip always use the dates as written.
                      type: boolean
                    name:
                      description: name of the SharedSchedule.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be the name of a SharedSchedule: lower case
                          letters, digits, ''-'' or ''.'', beginning and ending with
                          a letter or digit'
                        rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    namespace:
                      description: |-
                        namespace of the SharedSchedule. Defaults to the namespace of the referring object. To refer to another
                        namespace, you need permission to get the SharedSchedule there.
                      maxLength: 63
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be the name of a namespace: lower case letters,
                          digits or ''-'', beginning and ending with a letter or digit'
                        rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                  required:
                  - name
                  type: object
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
              hoursOfDay:
                description: |-
                  hoursOfDay lists the hours in which the schedule is active. Each entry is an hour (0 to 23), a range or
                  a comma-separated list. Ranges include both ends, so 9-17 means 09:00 to 18:00, and can wrap around
                  midnight (22-6). The schedule is active when the current day is in daysOfWeek and the current hour is in
                  hoursOfDay.
                items:
                  maxLength: 128
                  type: string
                  x-kubernetes-validations:
                  - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                      ? "contains a typographic dash: use an ASCII hyphen, as in 9-17"
                      : "must be hours from 0 to 23, ranges such as 9-17 (both ends
                      included), or comma-separated lists such as 0-9,18-23"'
                    rule: self.matches(r'^([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?(,([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)*$')
                maxItems: 50
                nullable: true
                type: array
                x-kubernetes-list-type: atomic
              onDemand:
                description: |-
                  onDemand declares that the schedule has no regular hours. It is inactive unless a Booking, a ScheduleOverride
                  (kubectl 5spot start) or an exception makes it active. It cannot be combined with daysOfWeek, windows or
                  ref. Defaults to false.
                type: boolean
              ref:
                description: |-
                  ref refers to a SharedSchedule that provides the active times and the time zone. Dates and times in the
                  exceptions field are then interpreted in the SharedSchedule's time zone. ref cannot be combined with
                  daysOfWeek, hoursOfDay, windows or a timezone other than UTC.
                properties:
                  keepTimezone:
                    description: |-
                      keepTimezone selects the time zone of exceptions that are imported with exceptionsFrom. If true, their dates
                      and times are in the time zone of the SharedSchedule that lists them. If false, they are in the time zone of the
                      importing schedule. By default, exceptions with a start or an end keep the SharedSchedule's time zone unless
                      that is UTC, and whole days are dates of the importing schedule. It has no effect in ref, which always
                      uses the SharedSchedule's time zone. Business days and onDayOff: Skip always use the dates as written.
                    type: boolean
                  name:
                    description: name of the SharedSchedule.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the name of a SharedSchedule: lower case letters,
                        digits, ''-'' or ''.'', beginning and ending with a letter
                        or digit'
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                  namespace:
                    description: |-
                      namespace of the SharedSchedule. Defaults to the namespace of the referring object. To refer to another
                      namespace, you need permission to get the SharedSchedule there.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the name of a namespace: lower case letters,
                        digits or ''-'', beginning and ending with a letter or digit'
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                required:
                - name
                type: object
              timezone:
                default: UTC
                description: |-
                  timezone is the IANA time zone in which the schedule is evaluated, such as Europe/Berlin. Defaults to
                  UTC.
                maxLength: 64
                type: string
                x-kubernetes-validations:
                - message: must be an IANA time zone, such as UTC or Europe/Berlin
                  rule: self.matches(r'^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$')
                - message: 'this time zone name depends on the host: use an IANA time
                    zone, such as UTC or Europe/Berlin'
                  rule: '!self.matches(r''^(Local|localtime|posixrules|(posix|right)/.*)$'')'
              whenDisabled:
                description: |-
                  whenDisabled determines what happens while enabled is false. With Keep, an existing Machine keeps running,
                  and a pool wakes and does not shrink. With Stop, they shut down as at the end of a
                  window. If both this schedule and the SharedSchedule in ref are disabled, Stop on either takes precedence.
                  Defaults to Keep.
                enum:
                - Keep
                - Stop
                type: string
              windows:
                description: |-
                  windows lists the time ranges in which the schedule is active, with minute precision. It cannot be
                  combined with daysOfWeek or hoursOfDay.
                items:
                  description: Window is a time range, in the schedule's time zone,
                    that repeats on days of the week or on recurring dates.
                  properties:
                    days:
                      description: days lists the days on which the window starts,
                        in the same format as daysOfWeek. Set either days or repeat.
                      items:
                        maxLength: 128
                        type: string
                        x-kubernetes-validations:
                        - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                            ? "contains a typographic dash: use an ASCII hyphen, as
                            in mon-fri" : self.contains(''#'') ? "days have no cron
                            syntax: use repeat.nthOfMonth, such as repeat: {days:
                            [sun], nthOfMonth: [3]} for the third Sunday of each month"
                            : "must be weekdays in lower case (mon, tue, wed, thu,
                            fri, sat, sun), ranges such as mon-fri, or comma-separated
                            lists such as mon-wed,fri"'
                          rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                      maxItems: 7
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    end:
                      description: |-
                        end is the time at which the window closes (exclusive), as HH:MM. If end is not later than start, the
                        window closes on the following day. If a window or the next day starts one minute after end, this
                        window lasts until then.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: must be a time of day as HH:MM, from 00:00 to 23:59;
                          midnight is 00:00
                        rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                    onDayOff:
                      description: |-
                        onDayOff specifies how a day off (an inactive exception without start and end) affects a window that crosses
                        midnight. With Trim, the hours that fall on the day off are removed. With Skip, a window that starts on the
                        day off is skipped entirely, and a window that started the day before runs to its end. Defaults to Trim.
                      enum:
                      - Trim
                      - Skip
                      type: string
                    repeat:
                      description: |-
                        repeat selects the dates on which the window starts, such as the last business day of each month. Set either
                        days or repeat.
                      properties:
                        businessDaysOfMonth:
                          description: |-
                            businessDaysOfMonth selects business days by their position in the month: 1 is the first and -1 is the last.
                            A business day is a weekday in days that no exception of the schedule turns off for the whole day.
                            Exceptions that use businessDaysOfMonth themselves do not affect the count.
                          items:
                            format: int32
                            type: integer
                            x-kubernetes-validations:
                            - message: must be 1 to 31, or -1 to -31 to count from
                                the end of the month
                              rule: self != 0 && self >= -31 && self <= 31
                          maxItems: 31
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        days:
                          description: |-
                            days lists days of the week, in the same format as daysOfWeek. Defaults to every day. With
                            businessDaysOfMonth, it defines the working week and defaults to mon-fri.
                          items:
                            maxLength: 32
                            type: string
                            x-kubernetes-validations:
                            - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                                ? "contains a typographic dash: use an ASCII hyphen,
                                as in mon-fri" : self.contains(''#'') ? "days have
                                no cron syntax: use repeat.nthOfMonth, such as repeat:
                                {days: [sun], nthOfMonth: [3]} for the third Sunday
                                of each month" : "must be weekdays in lower case (mon,
                                tue, wed, thu, fri, sat, sun), ranges such as mon-fri,
                                or comma-separated lists such as mon-wed,fri"'
                              rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                          maxItems: 7
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        daysOfMonth:
                          description: |-
                            daysOfMonth lists days of the month, from 1 to 31. Negative numbers count from the end, so -1 is the last
                            day. A month that has no such day is skipped.
                          items:
                            format: int32
                            type: integer
                            x-kubernetes-validations:
                            - message: must be 1 to 31, or -1 to -31 to count from
                                the end of the month
                              rule: self != 0 && self >= -31 && self <= 31
                          maxItems: 31
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        everyWeeks:
                          description: everyWeeks selects every nth week, so 2 means
                            every other week. It requires days and startingOn.
                          format: int32
                          maximum: 104
                          minimum: 1
                          type: integer
                        months:
                          description: months lists months of the year, one per item,
                            such as [jun, jul, aug]. Ranges are not allowed. Defaults
                            to every month.
                          items:
                            enum:
                            - jan
                            - feb
                            - mar
                            - apr
                            - may
                            - jun
                            - jul
                            - aug
                            - sep
                            - oct
                            - nov
                            - dec
                            maxLength: 16
                            type: string
                          maxItems: 12
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        nthOfMonth:
                          description: |-
                            nthOfMonth selects occurrences of each weekday in days, from 1 to 5. Negative numbers count from the end.
                            With days set to tue, 2 is the second Tuesday of the month and -1 is the last.
                          items:
                            format: int32
                            type: integer
                            x-kubernetes-validations:
                            - message: must be 1 to 5, or -1 to -5 to count from the
                                end of the month
                              rule: self != 0 && self >= -5 && self <= 5
                          maxItems: 5
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        startingOn:
                          description: |-
                            startingOn is the first day of the first week that everyWeeks selects, as YYYY-MM-DD. It can be any day of
                            the week. Earlier dates never match.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                              ? "contains a typographic dash: use an ASCII hyphen,
                              as in 2026-12-24" : "must be a valid date as YYYY-MM-DD,
                              such as 2026-12-24"'
                            rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                              || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                      type: object
                      x-kubernetes-validations:
                      - message: set at least one of days, months, daysOfMonth and
                          businessDaysOfMonth
                        rule: has(self.days) || has(self.months) || has(self.daysOfMonth)
                          || has(self.businessDaysOfMonth)
                      - message: set at most one of daysOfMonth, nthOfMonth, businessDaysOfMonth
                          and everyWeeks
                        rule: '[has(self.daysOfMonth), has(self.nthOfMonth), has(self.businessDaysOfMonth),
                          has(self.everyWeeks)].filter(isSet, isSet).size() <= 1'
                      - fieldPath: .days
                        message: 'days is required with nthOfMonth or everyWeeks:
                          list the weekdays, such as tue'
                        rule: has(self.days) || (!has(self.nthOfMonth) && !has(self.everyWeeks))
                      - fieldPath: .startingOn
                        message: set everyWeeks and startingOn together
                        rule: has(self.everyWeeks) == has(self.startingOn)
                      - message: 'no date matches this rule, because the months are
                          too short: use -1 in daysOfMonth for the last day'
                        rule: '!has(self.months) || !has(self.daysOfMonth) || self.months.exists(m,
                          !(m in [''feb'', ''apr'', ''jun'', ''sep'', ''nov''])) ||
                          self.daysOfMonth.exists(d, d >= -29 && d <= 29) || (self.months.exists(m,
                          m != ''feb'') && self.daysOfMonth.exists(d, d == 30 || d
                          == -30))'
                    start:
                      description: start is the time at which the window opens (inclusive),
                        as HH:MM.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: must be a time of day as HH:MM, from 00:00 to 23:59;
                          midnight is 00:00
                        rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                  required:
                  - end
                  - start
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .days
                    message: list the days on which the window starts, such as mon-fri,
                      or set repeat
                    reason: FieldValueRequired
                    rule: has(self.days) || has(self.repeat)
                  - fieldPath: .days
                    message: 'days cannot be combined with repeat: move the days to
                      repeat.days'
                    rule: '!has(self.repeat) || !has(self.days)'
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
            type: object
            x-kubernetes-validations:
            - fieldPath: .ref
              message: 'a SharedSchedule cannot use ref: set daysOfWeek with hoursOfDay,
                or windows; to import the exceptions of another SharedSchedule, use
                exceptionsFrom'
              rule: '!has(self.ref)'
            - fieldPath: .hoursOfDay
              message: 'hoursOfDay is required when daysOfWeek is set: use 0-23 for
                the whole day'
              rule: '!(has(self.daysOfWeek) && size(self.daysOfWeek) > 0) || (has(self.hoursOfDay)
                && size(self.hoursOfDay) > 0)'
            - fieldPath: .daysOfWeek
              message: 'daysOfWeek is required when hoursOfDay is set: use mon-sun
                for every day'
              rule: '!(has(self.hoursOfDay) && size(self.hoursOfDay) > 0) || (has(self.daysOfWeek)
                && size(self.daysOfWeek) > 0)'
            - fieldPath: .windows
              message: set either windows or daysOfWeek with hoursOfDay, not both
              rule: (!has(self.windows) || size(self.windows) == 0) || ((!has(self.daysOfWeek)
                || size(self.daysOfWeek) == 0) && (!has(self.hoursOfDay) || size(self.hoursOfDay)
                == 0))
            - message: 'this schedule is never active: set daysOfWeek with hoursOfDay,
                or windows, or exceptions, or ref; or set onDemand to true to run
                only when started'
              rule: (has(self.enabled) && !self.enabled) || has(self.ref) || (has(self.daysOfWeek)
                && size(self.daysOfWeek) > 0) || (has(self.hoursOfDay) && size(self.hoursOfDay)
                > 0) || (has(self.windows) && size(self.windows) > 0) || (has(self.exceptions)
                && size(self.exceptions) > 0) || (has(self.exceptionsFrom) && size(self.exceptionsFrom)
                > 0) || (has(self.onDemand) && self.onDemand)
            - fieldPath: .onDemand
              message: 'onDemand cannot be combined with daysOfWeek, windows or ref:
                remove either onDemand or those fields'
              rule: '!has(self.onDemand) || !self.onDemand || (!has(self.ref) && (!has(self.daysOfWeek)
                || size(self.daysOfWeek) == 0) && (!has(self.windows) || size(self.windows)
                == 0))'
            - fieldPath: .ref
              message: 'ref cannot be combined with daysOfWeek, hoursOfDay or windows:
                remove either ref or those fields'
              rule: '!has(self.ref) || ((!has(self.daysOfWeek) || size(self.daysOfWeek)
                == 0) && (!has(self.hoursOfDay) || size(self.hoursOfDay) == 0) &&
                (!has(self.windows) || size(self.windows) == 0))'
            - fieldPath: .timezone
              message: 'the time zone comes from the SharedSchedule in ref: remove
                the timezone field'
              rule: '!has(self.ref) || !has(self.timezone) || self.timezone == ''UTC'''
          status:
            default:
              observedGeneration: -1
            description: status reports the current state of the schedule.
            properties:
              active:
                description: |-
                  active reports whether the schedule is active now. It is absent if the schedule is not evaluated, for
                  example because it is disabled or invalid.
                type: boolean
              conditions:
                description: |-
                  conditions contains Ready and Stalled. Ready is False if the spec is invalid (reason InvalidSpec) or
                  refers to a SharedSchedule that does not exist (reason ScheduleNotFound). Otherwise Ready is True, and
                  its reason explains why the schedule is active or inactive, such as InWindow or OutOfWindow. Stalled is
                  True if the problem reported by Ready needs user action. A list of exceptions also has ExceptionsCurrent.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      maxItems: 0
                      minItems: 1
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              coversUntil:
                description: |-
                  coversUntil is the last day that the exceptions cover, as YYYY-MM-DD. It is spec.coversUntil or its default,
                  and is absent if there is neither.
                maxLength: 32
                type: string
              nextActivation:
                description: nextActivation is the next time at which the schedule
                  becomes active.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              nextCleanup:
                description: nextCleanup is the next time at which the schedule becomes
                  inactive.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              nextTransitionTime:
                description: nextTransitionTime is the earlier of nextActivation and
                  nextCleanup.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              observedGeneration:
                description: |-
                  observedGeneration is the generation of the spec that this status describes. It is -1 until the
                  controller has reconciled the object.
                format: int64
                minimum: -1
                type: integer
              users:
                description: |-
                  users is the number of ScheduledMachines, ScheduledPools and other SharedSchedules that name this
                  SharedSchedule in ref or exceptionsFrom.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              verdict:
                description: verdict is the most important fact about the SharedSchedule.
                properties:
                  basis:
                    description: |-
                      basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, all
                      verdicts of the object are outdated. It is the 32-bit FNV-1a hash
                      of the type, status and reason of each condition, as 8 hexadecimal digits.
                    maxLength: 8
                    type: string
                  message:
                    description: message explains the reason. In an entry of poolStatuses,
                      it is absent if the entry has the same message.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason names the fact, such as NodeMissing.
                    maxLength: 1024
                    type: string
                  severity:
                    description: severity is OK, Progressing, Warning, Unknown or
                      Problem, from best to worst.
                    enum:
                    - OK
                    - Progressing
                    - Warning
                    - Unknown
                    - Problem
                    type: string
                required:
                - severity
                type: object
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
