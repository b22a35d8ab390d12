# The transitions in 2027 of schedules that v0.1.0 stored, as that release computed them. Times are in UTC. A week has a line only if it differs from the week before.
- object: scheduledmachine.yaml
  weeks:
  - 2026-12-28
  - 2027-12-20 off Thu 23:00:00 on Sun 23:00:00
  - 2027-12-27
- object: shutting-down.yaml
  weeks:
  - 2026-12-28
  - 2027-01-25 on Sun 23:00:00
  - 2027-02-01
  - 2027-12-20 off Thu 23:00:00 on Sun 23:00:00
  - 2027-12-27
- schedule: {timezone: Europe/London, windows: [{days: [mon-thu], start: "07:30", end: "19:00"}, {days: [fri], start: "07:30", end: "16:00"}]}
  weeks:
  - 2026-12-28 on Mon 07:30:00 off Mon 19:00:00 on Tue 07:30:00 off Tue 19:00:00 on Wed 07:30:00 off Wed 19:00:00 on Thu 07:30:00 off Thu 19:00:00 on Fri 07:30:00 off Fri 16:00:00
  - 2027-03-29 on Mon 06:30:00 off Mon 18:00:00 on Tue 06:30:00 off Tue 18:00:00 on Wed 06:30:00 off Wed 18:00:00 on Thu 06:30:00 off Thu 18:00:00 on Fri 06:30:00 off Fri 15:00:00
  - 2027-11-01 on Mon 07:30:00 off Mon 19:00:00 on Tue 07:30:00 off Tue 19:00:00 on Wed 07:30:00 off Wed 19:00:00 on Thu 07:30:00 off Thu 19:00:00 on Fri 07:30:00 off Fri 16:00:00
- schedule: {timezone: America/New_York, windows: [{days: [mon-fri], start: "22:00", end: "06:00"}]}
  weeks:
  - 2026-12-28 on Tue 03:00:00 off Tue 11:00:00 on Wed 03:00:00 off Wed 11:00:00 on Thu 03:00:00 off Thu 11:00:00 on Fri 03:00:00 off Fri 11:00:00 on Sat 03:00:00 off Sat 11:00:00
  - 2027-03-15 on Tue 02:00:00 off Tue 10:00:00 on Wed 02:00:00 off Wed 10:00:00 on Thu 02:00:00 off Thu 10:00:00 on Fri 02:00:00 off Fri 10:00:00 on Sat 02:00:00 off Sat 10:00:00
  - 2027-11-08 on Tue 03:00:00 off Tue 11:00:00 on Wed 03:00:00 off Wed 11:00:00 on Thu 03:00:00 off Thu 11:00:00 on Fri 03:00:00 off Fri 11:00:00 on Sat 03:00:00 off Sat 11:00:00
- schedule: {timezone: Europe/Berlin, daysOfWeek: [mon-fri], hoursOfDay: ["9-17"], exceptions: [{from: "2026-12-24", to: "2027-01-01", active: false}, {from: "2026-12-30", to: "2026-12-30", active: true}]}
  weeks:
  - 2026-12-28 on Tue 23:00:00 off Wed 23:00:00
  - 2027-01-04 on Mon 08:00:00 off Mon 17:00:00 on Tue 08:00:00 off Tue 17:00:00 on Wed 08:00:00 off Wed 17:00:00 on Thu 08:00:00 off Thu 17:00:00 on Fri 08:00:00 off Fri 17:00:00
  - 2027-03-29 on Mon 07:00:00 off Mon 16:00:00 on Tue 07:00:00 off Tue 16:00:00 on Wed 07:00:00 off Wed 16:00:00 on Thu 07:00:00 off Thu 16:00:00 on Fri 07:00:00 off Fri 16:00:00
  - 2027-11-01 on Mon 08:00:00 off Mon 17:00:00 on Tue 08:00:00 off Tue 17:00:00 on Wed 08:00:00 off Wed 17:00:00 on Thu 08:00:00 off Thu 17:00:00 on Fri 08:00:00 off Fri 17:00:00
- schedule: {timezone: Australia/Lord_Howe, daysOfWeek: [fri-mon], hoursOfDay: ["22-1,12"]}
  weeks:
  - 2026-12-28 on Mon 01:00:00 off Mon 02:00:00 on Mon 11:00:00 off Mon 13:00:00 on Thu 13:00:00 off Thu 15:00:00 on Fri 01:00:00 off Fri 02:00:00 on Fri 11:00:00 off Fri 15:00:00 on Sat 01:00:00 off Sat 02:00:00 on Sat 11:00:00 off Sat 15:00:00 on Sun 01:00:00 off Sun 02:00:00 on Sun 11:00:00 off Sun 15:00:00
  - 2027-03-29 on Mon 01:00:00 off Mon 02:00:00 on Mon 11:00:00 off Mon 13:00:00 on Thu 13:00:00 off Thu 15:00:00 on Fri 01:00:00 off Fri 02:00:00 on Fri 11:00:00 off Fri 15:00:00 on Sat 01:00:00 off Sat 02:00:00 on Sat 11:00:00 off Sat 15:30:00 on Sun 01:30:00 off Sun 02:30:00 on Sun 11:30:00 off Sun 15:30:00
  - 2027-04-05 on Mon 01:30:00 off Mon 02:30:00 on Mon 11:30:00 off Mon 13:30:00 on Thu 13:30:00 off Thu 15:30:00 on Fri 01:30:00 off Fri 02:30:00 on Fri 11:30:00 off Fri 15:30:00 on Sat 01:30:00 off Sat 02:30:00 on Sat 11:30:00 off Sat 15:30:00 on Sun 01:30:00 off Sun 02:30:00 on Sun 11:30:00 off Sun 15:30:00
  - 2027-09-27 on Mon 01:30:00 off Mon 02:30:00 on Mon 11:30:00 off Mon 13:30:00 on Thu 13:30:00 off Thu 15:30:00 on Fri 01:30:00 off Fri 02:30:00 on Fri 11:30:00 off Fri 15:30:00 on Sat 01:30:00 off Sat 02:30:00 on Sat 11:30:00 off Sat 15:30:00 on Sun 01:00:00 off Sun 02:00:00 on Sun 11:00:00 off Sun 15:00:00
  - 2027-10-04 on Mon 01:00:00 off Mon 02:00:00 on Mon 11:00:00 off Mon 13:00:00 on Thu 13:00:00 off Thu 15:00:00 on Fri 01:00:00 off Fri 02:00:00 on Fri 11:00:00 off Fri 15:00:00 on Sat 01:00:00 off Sat 02:00:00 on Sat 11:00:00 off Sat 15:00:00 on Sun 01:00:00 off Sun 02:00:00 on Sun 11:00:00 off Sun 15:00:00
