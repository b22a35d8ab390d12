# A Machine that is reserved for nightly batch jobs. See docs/api/schedules.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: nightly
spec:
  clusterName: my-cluster
  schedule:
    timezone: America/New_York
    windows:
    - {days: [mon-fri], start: "22:00", end: "06:00"}   # Friday's window ends on Saturday morning.
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: my-cluster-worker}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: my-cluster-worker}
  machineTemplate:
    labels: {node-role.kubernetes.io/batch: ""}          # Cluster API copies this label to the Node.
  nodeTaints:
  - {key: workload, value: batch, effect: NoSchedule}
  shutdownWhenIdle: true                                 # After the window ends, wait for running jobs to finish.
  gracefulShutdownTimeout: 4h                            # Stop waiting at 10:00.
  nodeDrainTimeout: 10m
