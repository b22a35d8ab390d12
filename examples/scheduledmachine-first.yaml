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
  # Not held: the pool's taint keeps other Pods off the new Node. See holdUntilTainted in docs/api/node-taints.md.
  nodeTaints:
  - {key: workload, value: batch, effect: NoSchedule}
