# CI runners that run on weekdays until 20:00. Only CI jobs use them, and no job starts too late to finish.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: ci
spec:
  clusterName: my-cluster
  machineDeployment: runners
  schedule:
    timezone: Europe/Berlin
    windows: [{days: [mon-fri], start: "07:00", end: "20:00"}]
  inside: {replicas: 6}
  outside: {replicas: 0}
  nodeDrainTimeout: 5m
  nodeTaints:
  - {key: workload, value: ci, effect: NoSchedule}
  shutdownNotice: [2h, 15m]
