# Gives the MachineDeployment md-0 ten workers during office hours, three for the rest of each weekday, and none
# on weekends. If several ScheduledPools match a pool, the largest size applies.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: office-hours
spec:
  clusterName: my-cluster
  machineDeployment: md-0
  schedule:
    timezone: Europe/Berlin
    windows: [{days: [mon-fri], start: "08:00", end: "18:00"}]
  inside: {replicas: 10}
  outside: {replicas: 0}
  nodeDrainTimeout: 10m
  startEarly: auto
  gracefulShutdownTimeout: 1h
  shutdownWhenIdle: true
---
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: weekdays
spec:
  clusterName: my-cluster
  machineDeployment: md-0
  schedule:
    timezone: Europe/Berlin
    daysOfWeek: [mon-fri]
    hoursOfDay: ["0-23"]
  inside: {replicas: 3}
  outside: {replicas: 0}
  nodeDrainTimeout: 10m
