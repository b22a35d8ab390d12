# A ScheduledMachine for make demo. Its schedule is always active, so it starts immediately.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: first
spec:
  clusterName: workload-1
  templatesFrom: {machineDeployment: gpu, labelsAndTaints: true}
  schedule:
    daysOfWeek: [mon-sun]
    hoursOfDay: ["0-23"]
  # kubectl 5spot preview -f names the DaemonSets that this taint keeps off the host, such as the GPU's device plugin.
  nodeTaints:
  - {key: workload, value: batch, effect: NoSchedule}
