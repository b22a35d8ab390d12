# A Machine that runs during office hours. See docs/api/schedules.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: office
spec:
  clusterName: my-cluster
  schedule:
    timezone: Europe/London
    windows:
    - {days: [mon-thu], start: "08:00", end: "19:00"}
    - {days: [fri], start: "08:00", end: "16:00"}
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: my-cluster-worker}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: my-cluster-worker}
  startEarly: 10m                          # Or "auto", which uses the duration of recent starts.
  gracefulShutdownTimeout: 15m
