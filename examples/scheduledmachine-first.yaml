# The ScheduledMachine used in docs/quick-start.md. Its schedule is always active, so it starts immediately.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: first
spec:
  clusterName: workload-1
  schedule:
    daysOfWeek: [mon-sun]
    hoursOfDay: ["0-23"]
  bootstrapSpec:                         # HostConfig and HostMachine exist only in the demo and in tests.
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    spec: {}
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    spec: {}
  version: v1.36.4
  nodeTaints:
  - {key: workload, value: batch, effect: NoSchedule}
