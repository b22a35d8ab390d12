# A reserved host for each weeknight, and Aether for its Cluster. See docs/night-host.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: night
spec:
  clusterName: workload-1
  templatesFrom: {machineDeployment: workers}
  schedule:
    timezone: Europe/Berlin
    windows: [{days: [mon-fri], start: "20:00", end: "06:00"}]
  nodeTaints: [{key: workload, value: batch, effect: NoSchedule}]
---
apiVersion: 5spot.finos.org/v1alpha1
kind: AetherAddon
metadata:
  name: aether
spec:
  clusterSelector:
    matchLabels: {aether: "yes"}
