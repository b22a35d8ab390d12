# Shows every field of a ScheduledPool, with its default. See docs/api/scheduledpool.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: office
spec:
  # Which pools. Use one of machineDeployment, machinePool, selector and clusterSelector.
  clusterName: my-cluster
  machineDeployment: md-0
  # machinePool: mp-0
  # selector: {matchLabels: {team: ci}}           # pools by their labels; clusterName is optional
  # clusterSelector: {matchLabels: {env: dev}}    # Clusters by their labels; omit clusterName
  # poolSelector: {matchLabels: {team: ci}}       # with clusterSelector; default: all pools

  # When they run.
  schedule:
    timezone: Europe/Berlin                       # default: UTC
    windows: [{days: [mon-fri], start: "08:00", end: "18:00"}]
    # daysOfWeek: [mon-fri]                       # with hoursOfDay, instead of windows
    # hoursOfDay: ["8-17"]
    # ref: {name: office-hours}                   # a SharedSchedule, instead of timezone and windows
    # onDemand: true                              # no regular hours, instead of windows
    exceptions: [{from: "2027-12-24", active: false}]   # default: none
    # exceptionsFrom: [{name: holidays}]          # the exceptions of SharedSchedules
    # coversUntil: "2027-12-31"                   # for a list of holidays: warn before it runs out
    enabled: true                                 # default: true
    whenDisabled: Keep                            # or Stop; default: Keep
  startEarly: 10m                                 # or auto; default: no early start

  # How large they are. For Cluster Autoscaler, write {min: 1, max: 20}.
  inside: {replicas: 5}                           # default: the size before the last scale-down
  outside: {replicas: 0}                          # default: the size without this schedule
  takeOver: true                                  # even if a tool writes their size; default: false

  # How they shut down.
  shutdownNotice: [2h]                            # default: none
  gracefulShutdownTimeout: 30m                    # default: 0s
  shutdownWhenIdle: true                          # default: false
  nodeDrainTimeout: 10m                           # default: no limit; required if outside is 0

  # Which Pods may use them.
  nodeTaints: [{key: team, value: ci, effect: NoSchedule}]   # default: none
