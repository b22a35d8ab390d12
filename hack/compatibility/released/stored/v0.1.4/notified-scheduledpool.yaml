apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-30T03:51:36Z"
  generation: 1
  name: notified
  namespace: default
  resourceVersion: "1010"
  uid: d1da9df4-5498-4848-93a9-d0e855dc81ee
spec:
  clusterName: shop
  inside:
    max: 5
    min: 1
  machineDeployment: notified
  nodeDrainTimeout: 10m
  outside:
    replicas: 0
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "05:00"
      start: "01:00"
  shutdownNotice:
  - 3h
status:
  conditions:
  - lastTransitionTime: "2026-12-30T03:52:03Z"
    message: '2 of 2 Nodes are Ready. Active until Wed 2026-12-30 05:00 UTC: in windows[0],
      mon-sun 01:00 to 05:00.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T03:51:46Z"
    message: 'Active until Wed 2026-12-30 05:00 UTC: in windows[0], mon-sun 01:00
      to 05:00.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-30T03:51:44Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 2
  inSchedule: true
  lastMatchedCluster: shop
  nextActivation: "2026-12-31T01:00:00Z"
  nextChange: "2026-12-30T05:00:00Z"
  nextCleanup: "2026-12-30T05:00:00Z"
  observedGeneration: 1
  outcome:
    wantedNodes: 1
  poolStatuses:
  - clusterName: shop
    kind: MachineDeployment
    name: notified
    nextChange: "2026-12-30T05:00:00Z"
    outcome:
      wantedNodes: 1
    ready: "True"
    readyNodes: 2
    reason: AtDesiredSize
    wantedNodes: 1
  pools: 1
  readyNodes: 2
