# Turns the pool "workers" of `make demo` off at night and on weekends.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: workers
spec:
  clusterName: workload-1
  machineDeployment: workers
  schedule:
    timezone: UTC
    windows: [{days: [mon-fri], start: "08:00", end: "18:00"}]
  inside: {replicas: 2}
  outside: {replicas: 0}
  nodeDrainTimeout: 10m
