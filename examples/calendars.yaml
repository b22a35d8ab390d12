# Schedules that do not follow office hours. See docs/api/schedules.md.
#
# Runs overnight from the last business day of each month. Monday 31 May 2027 is a holiday, so that batch starts on
# the Friday before. Holidays from exceptionsFrom have the same effect.
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata: {name: month-end}
spec:
  timezone: America/New_York
  windows:
  - repeat: {businessDaysOfMonth: [-1]}
    start: "18:00"
    end: "06:00"
    onDayOff: Skip               # finish the night even if the next day is a holiday
  exceptions:
  - {name: Memorial Day, repeat: {months: [may], days: [mon], nthOfMonth: [-1]}, active: false}
---
# Runs on the second Tuesday of each month. To turn a Machine off at these times instead, move the item to exceptions,
# and add active: false.
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata: {name: patch-day}
spec:
  timezone: Europe/Berlin
  windows:
  - {repeat: {days: [tue], nthOfMonth: [2]}, start: "19:00", end: "23:00"}
---
# The night before a holiday runs to its end, and the night that starts on the holiday does not run.
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata: {name: night-shift}
spec:
  timezone: America/New_York
  windows:
  - {days: [mon-fri], start: "22:00", end: "06:00", onDayOff: Skip}
  exceptions:
  - {name: Thanksgiving, repeat: {months: [nov], days: [thu], nthOfMonth: [4]}, active: false}
---
# Runs from Sunday 18:00 to Friday 19:00. A window lasts at most one day, but Machines keep running across adjacent windows.
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata: {name: trading-week}
spec:
  windows:
  - {days: [sun-thu], start: "18:00", end: "18:00"}   # until Friday 18:00
  - {days: [fri], start: "18:00", end: "19:00"}
