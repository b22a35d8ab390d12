apiVersion: 5spot.finos.org/v1alpha1
kind: Booking
metadata:
  creationTimestamp: "2026-12-30T03:52:14Z"
  generation: 1
  name: running
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: c2d1b6e9-5bf9-4ff4-9069-92f8516c0148
  resourceVersion: "1301"
  uid: 1a35036e-936e-4256-901c-eeaeaaad2338
spec:
  by: anna
  clusterName: shop
  reason: load test
  scheduledPool: booked
  until: "2026-12-30T06:00:00Z"
status:
  conditions:
  - lastTransitionTime: "2026-12-30T03:52:23Z"
    message: The booked Nodes of MachineDeployment booked are usable
    observedGeneration: 1
    reason: NodesReady
    status: "True"
    type: Ready
  observedGeneration: 1
