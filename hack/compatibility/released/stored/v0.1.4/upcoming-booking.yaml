apiVersion: 5spot.finos.org/v1alpha1
kind: Booking
metadata:
  creationTimestamp: "2026-12-30T03:52:14Z"
  generation: 1
  name: upcoming
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: c2d1b6e9-5bf9-4ff4-9069-92f8516c0148
  resourceVersion: "1134"
  uid: f5e4b27f-1576-47d0-9a50-8cae15e843fb
spec:
  by: anna
  clusterName: shop
  from: "2026-12-30T08:00:00Z"
  until: "2026-12-30T10:00:00Z"
status:
  conditions:
  - lastTransitionTime: "2026-12-30T03:52:15Z"
    message: The Booking starts at 2026-12-30T08:00:00Z for MachineDeployment booked,
      MachineDeployment closing, MachineDeployment draining, MachineDeployment notified
    observedGeneration: 1
    reason: Upcoming
    status: "False"
    type: Ready
  observedGeneration: 1
