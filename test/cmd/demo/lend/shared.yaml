# The file shared.yaml of docs/how-to/lend-hosts.md, for the simulated hosts of make demo.
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata:
  name: nights
spec:
  timezone: Europe/Berlin
  windows:
  - {days: [mon-sun], start: "19:00", end: "07:00"}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: HostConfigTemplate
metadata:
  name: lent-hosts
spec:
  template:
    spec:
      # holdUntilTainted needs each Node to register with this taint.
      nodeTaints: [{key: startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending, effect: NoSchedule}]
      # Aether does not gate a virtual node. No agent could start on a simulated host of make demo NODES=kubelet.
      nodeLabels: {type: virtual-kubelet}
