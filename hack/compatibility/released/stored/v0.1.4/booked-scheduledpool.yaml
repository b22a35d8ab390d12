apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-30T03:51:36Z"
  generation: 1
  name: booked
  namespace: default
  resourceVersion: "1299"
  uid: c6d52a3c-a333-435d-ba1b-c4b0c53375ee
spec:
  clusterSelector:
    matchLabels:
      env: dev
  inside:
    replicas: 3
  nodeDrainTimeout: 10m
  outside:
    replicas: 0
  poolSelector:
    matchLabels:
      role: worker
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "21:00"
      start: "13:00"
status:
  conditions:
  - lastTransitionTime: "2026-12-30T03:52:23Z"
    message: '3 of 3 Nodes are Ready. Inactive until Wed 2026-12-30 13:00 UTC: outside
      windows[0], mon-sun 13:00 to 21:00. Booked Clusters: shop.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T03:51:46Z"
    message: 'Inactive until Wed 2026-12-30 13:00 UTC: outside windows[0], mon-sun
      13:00 to 21:00.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-30T03:51:44Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 3
  inSchedule: false
  lastMatchedCluster: shop
  nextActivation: "2026-12-30T13:00:00Z"
  nextChange: "2026-12-30T13:00:00Z"
  nextCleanup: "2026-12-30T21:00:00Z"
  observedGeneration: 1
  outcome:
    wantedNodes: 3
  poolStatuses:
  - clusterName: shop
    kind: MachineDeployment
    name: booked
    nextChange: "2026-12-30T06:00:00Z"
    outcome:
      wantedNodes: 3
    ready: "True"
    readyNodes: 3
    reason: AtDesiredSize
    wantedNodes: 3
  pools: 1
  readyNodes: 3
