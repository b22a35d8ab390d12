# Holidays that the plugin has imported from an iCalendar file. See docs/api/schedules.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata:
  name: public-holidays
spec:
  timezone: "Europe/London"
  exceptions:
  - {from: "2026-12-25", to: "2026-12-25", active: false, name: "Christmas Day"}
  - {from: "2026-12-26", to: "2026-12-26", active: false, name: "Boxing Day"}
  - {from: "2027-01-01", to: "2027-01-01", active: false, name: "New Year's Day"}
  - {from: "2027-03-26", to: "2027-03-29", active: false, name: "Easter"}
  - {from: "2027-05-03", to: "2027-05-03", active: false, name: "Early May bank holiday"}
  - {from: "2027-05-31", to: "2027-05-31", active: false, name: "Spring bank holiday"}
  - {from: "2027-08-02", to: "2027-08-13", active: false, name: "Works holiday"}
  - {from: "2027-08-30", to: "2027-08-30", active: false, name: "Summer bank holiday"}
  - {from: "2027-12-25", to: "2027-12-25", active: false, name: "Christmas Day"}
  - {from: "2027-12-26", to: "2027-12-26", active: false, name: "Boxing Day"}
