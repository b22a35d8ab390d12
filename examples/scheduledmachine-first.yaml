# A ScheduledMachine for make demo, used in docs/quick-start.md. Its schedule is always active, so it starts immediately.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: first
spec:
  clusterName: workload-1
  templatesFrom: {machineDeployment: gpu}
  schedule:
    daysOfWeek: [mon-sun]
    hoursOfDay: ["0-23"]
  # Keep Pods off the new Node until its taints are applied. This needs kubeadm, or a bootstrap template that has the
  # pending taint, as that of the demo's pool does. See docs/api/node-taints.md.
  holdUntilTainted: true
  nodeTaints:
  - {key: workload, value: batch, effect: NoSchedule}
