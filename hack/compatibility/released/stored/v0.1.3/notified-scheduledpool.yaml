apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-29T06:37:47Z"
  generation: 1
  name: notified
  namespace: default
  resourceVersion: "1002"
  uid: e7f0c304-a813-4713-8eb5-41b8d7eb77eb
spec:
  clusterName: shop
  inside:
    replicas: 2
  machineDeployment: notified
  nodeDrainTimeout: 10m
  nodeTaints:
  - effect: NoSchedule
    key: ci
    value: "yes"
  outside:
    replicas: 1
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "08:00"
      start: "01:00"
  shutdownNotice:
  - 2h
status:
  conditions:
  - lastTransitionTime: "2026-12-29T06:38:24Z"
    message: '2 of 2 Nodes are Ready. Active until Tue 2026-12-29 08:00 UTC: in windows[0],
      mon-sun 01:00 to 08:00.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T06:38:24Z"
    message: ""
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-29T06:37:57Z"
    message: 'Active until Tue 2026-12-29 08:00 UTC: in windows[0], mon-sun 01:00
      to 08:00.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-29T06:37:57Z"
    message: ""
    observedGeneration: 1
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-29T06:37:56Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 2
  inSchedule: true
  lastMatchedCluster: shop
  nextActivation: "2026-12-30T01:00:00Z"
  nextChange: "2026-12-29T08:00:00Z"
  nextCleanup: "2026-12-29T08:00:00Z"
  observedGeneration: 1
  outcome:
    wantedNodes: 2
  pools: 1
  readyNodes: 2
