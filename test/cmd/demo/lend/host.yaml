# The file host.yaml of docs/how-to/lend-hosts.md, for the simulated hosts of make demo.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: "host-name"
  labels: {fleet: lent}
spec:
  clusterName: workload-1
  schedule:
    ref: {name: nights}
  gracefulShutdownTimeout: 0s   # Start the drain as soon as the window closes.
  nodeDrainTimeout: 5m          # Then delete the remaining Pods, and return the host a minute later.
  nodeTaints:
  - {key: lent, value: "true", effect: NoSchedule}
  holdUntilTainted: true        # A reused host can be Ready before the manager sees it.
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: HostConfigTemplate, name: lent-hosts}
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    metadata:
      annotations: {example.com/address: "host-address"}   # A simulated host does not use its address.
    spec: {}
