# Adds a tainted host to the Cluster of make demo each weeknight. See docs/quick-start.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: gpu-nights
spec:
  clusterName: workload-1
  templatesFrom:
    machineDeployment: gpu    # It can belong to a ClusterClass, or have 0 replicas.
    labelsAndTaints: true     # The host runs the pool's Pods.
  schedule:
    timezone: Europe/Berlin
    windows: [{days: [mon-fri], start: "20:00", end: "06:00"}]
  nodeTaints: [{key: example.com/nights-only, effect: PreferNoSchedule}]
