# A ScheduledMachine for make demo, used in docs/quick-start.md. Its schedule is always active, so it starts immediately.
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
    spec:
      # holdUntilTainted needs the Node to register with this taint. A KubeadmConfig gets it automatically.
      nodeTaints:
      - {key: startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending, effect: NoSchedule}
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    spec: {}
  # Keep Pods off the new Node until its taints are applied.
  holdUntilTainted: true
  nodeTaints:
  - {key: workload, value: batch, effect: NoSchedule}
