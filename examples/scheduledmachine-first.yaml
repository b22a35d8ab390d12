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
  # On a real host, add {key: workload, operator: Exists} to the tolerations of the GPU's driver and device plugin,
  # and of Node Feature Discovery. Otherwise, the host offers no GPU. gates/nvidia.yaml names their Helm values.
  nodeTaints:
  - {key: workload, value: batch, effect: NoSchedule}
